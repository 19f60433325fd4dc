package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/changes"
	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// changeService is the change stream over gRPC.
type changeService struct {
	pb.UnimplementedChangeStreamServer
	server *Server
}

// Follow implements pb.ChangeStreamServer.
func (c *changeService) Follow(r *pb.FollowRequest, out pb.ChangeStream_FollowServer) error {
	send := out.Send
	if r.Pieces {
		send = func(t *pb.Transaction) error { return wire.SendTransaction(t, out.Send) }
	}
	return fault.ToGRPC(c.server.follow(out.Context(), senderOf(out.Context()), r, send))
}

// recheckInterval is the interval at which a long stream checks again whether its user may still receive it.
const recheckInterval = 10 * time.Second

// follow sends the transactions of the change stream. The user must be a guardian.
func (s *Server) follow(ctx context.Context, identity access.Identity, r *pb.FollowRequest, send func(*pb.Transaction) error) error {
	user, err := s.require(ctx, identity, guardians)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(s.cfg.Context, cancel)() // ends the stream when the node stops
	f := changes.Filter{Namespace: namespaceOf(user), Predicates: r.Predicates, Types: r.Types}
	in := changes.Interval{After: graph.Timestamp(r.After), Once: r.Once, Upto: graph.Timestamp(r.Upto)}
	if r.Follower != "" {
		known, err := s.registerFollower(ctx, &pb.Follower{Namespace: uint64(f.Namespace), Name: r.Follower, Position: r.After})
		if err != nil {
			return err
		}
		in.After = cmp.Or(in.After, graph.Timestamp(known.Position))
	}
	if in.Once && in.Upto == 0 { // the stream must contain every commit that was acknowledged before the request
		if err := s.txns.CatchUp(ctx); err != nil {
			return err
		}
	}
	memory := s.txns.StreamMemory.NewReservation(identity.Host())
	defer memory.Release()
	source := *s.cfg.Changes
	source.Memory = memory
	checked := time.Now()
	err = source.Follow(ctx, in, f, func(t *pb.Transaction) error {
		if time.Since(checked) > recheckInterval {
			if _, err := s.require(ctx, identity, guardians); err != nil {
				return err
			}
			checked = time.Now()
		}
		return send(t)
	})
	if s.cfg.Context.Err() != nil {
		return fault.New(fault.Unavailable, "this Alpha is stopping; continue the stream at another one")
	}
	return err
}

func namespaceOf(u *access.User) graph.Namespace {
	if u == nil {
		return 0
	}
	return u.Namespace
}

// Confirm implements pb.ChangeStreamServer.
func (c *changeService) Confirm(ctx context.Context, r *pb.ConfirmRequest) (*pb.ConfirmReply, error) {
	user, err := c.server.require(ctx, senderOf(ctx), guardians)
	if err == nil && r.Remove && !strings.HasPrefix(r.Follower, "adapter-") {
		err = fault.New(fault.Invalid, "follower %s belongs to no adapter: remove it with dragg changes remove-follower", r.Follower)
	}
	if err == nil {
		_, err = c.server.cfg.Zero.SetFollower(ctx, &pb.FollowerChange{
			Follower: &pb.Follower{Namespace: uint64(namespaceOf(user)), Name: r.Follower, Position: r.Position}, Remove: r.Remove,
		})
	}
	return &pb.ConfirmReply{}, fault.ToGRPC(err)
}

// registerFollower adds or moves the follower of a client. It refuses the name of a schedule of backups, which would lose its history.
func (s *Server) registerFollower(ctx context.Context, f *pb.Follower) (*pb.Follower, error) {
	st, err := s.cfg.Zero.State(ctx)
	if err != nil {
		return nil, err
	}
	for _, o := range st.Followers {
		if o.Backup != nil && o.Namespace == f.Namespace && o.Name == f.Name {
			return nil, fault.New(fault.Invalid, "the name %s is in use by a backup schedule: choose another one", f.Name)
		}
	}
	return s.cfg.Zero.SetFollower(ctx, &pb.FollowerChange{Follower: f})
}

// httpChanges sends the change stream as server-sent events, or as lines of JSON if the client does not accept events. The id
// of an event is its commit timestamp. A browser that connects again sends the last id, and the stream continues there.
func (s *Server) httpChanges(w http.ResponseWriter, r *http.Request) {
	p := &urlParams{r: r}
	in := &pb.FollowRequest{Once: p.flag("once"), Follower: p.text("follower")}
	if names := p.text("predicates"); names != "" {
		in.Predicates = strings.Split(names, ",")
	}
	if names := p.text("types"); names != "" {
		in.Types = strings.Split(names, ",")
	}
	after := r.Header.Get("Last-Event-ID")
	if after == "" {
		after = p.text("after")
	}
	if after != "" {
		ts, err := graph.ParseTimestamp(after, time.Now())
		p.err = errors.Join(p.err, err)
		in.After = uint64(ts)
	}
	if in.Follower != "" && r.Header.Get("Sec-Fetch-Site") == "cross-site" && r.Header.Get("Origin") == "" {
		// Browsers let every page open a URL, for example in a frame, and this one would change the cluster.
		p.err = errors.Join(p.err, errors.New("a web page of another site may not use a named follower; add it with --allow-origin"))
	}
	if p.err != nil {
		refuse(w, p.err)
		return
	}
	events := strings.Contains(r.Header.Get("Accept"), "text/event-stream")
	control, begun := http.NewResponseController(w), false
	begin := func() error {
		if begun {
			return nil
		}
		begun = true
		w.Header().Set("Content-Type", map[bool]string{true: "text/event-stream", false: "application/x-ndjson"}[events])
		w.Header().Set("Cache-Control", "no-store")
		return control.Flush()
	}
	err := s.follow(r.Context(), identityOf(r), in, func(t *pb.Transaction) error {
		line, err := changes.JSON(t)
		if err != nil {
			return err
		}
		if err := begin(); err != nil {
			return err
		}
		if events {
			_, err = fmt.Fprintf(w, "id: %d\ndata: %s\n\n", t.CommitTs, line)
		} else {
			_, err = fmt.Fprintf(w, "%s\n", line)
		}
		return errors.Join(err, control.Flush())
	})
	switch {
	case err == nil || r.Context().Err() != nil:
	case !begun:
		sendError(w, codeError, err, false)
	case events:
		_, _ = fmt.Fprintf(w, "event: error\ndata: %q\n\n", err.Error()) // Fprintf fails only if the client has disconnected
	default:
		panic(http.ErrAbortHandler) // closes the connection, so that the client does not regard the stream as complete
	}
}
