package admin

import (
	"net/http"
	"time"

	"dragg/graph"
	"dragg/protos/pb"
)

// Follower is a named reader of the change stream, for which the groups keep the history.
type Follower struct {
	Namespace uint64    `json:"namespace"`
	Name      string    `json:"name"`
	Position  uint64    `json:"position"`  // commit timestamp up to which the follower has all transactions
	Time      time.Time `json:"time"`      // time of the position
	Confirmed time.Time `json:"confirmed"` // time at which the follower last confirmed its position
}

// Followers is the response of GET /v1/followers.
type Followers struct {
	Followers []Follower `json:"followers"`
}

func followersOf(s *pb.ZeroState) Followers {
	out := Followers{Followers: []Follower{}}
	for _, f := range s.Followers {
		out.Followers = append(out.Followers, followerOf(f))
	}
	return out
}

func followerOf(f *pb.Follower) Follower {
	return Follower{f.Namespace, f.Name, f.Position, graph.Timestamp(f.Position).Time(), time.UnixMilli(f.AtMs).UTC()}
}

// removeFollower removes a follower, so that the history is no longer kept for it.
func (v *V1) removeFollower(r *http.Request) (any, error) {
	removed, err := v.remove(r, &pb.Follower{})
	if err != nil {
		return nil, err
	}
	return followerOf(removed), nil
}

// remove removes the follower with the name in the path and the namespace in the query. It must be of the same kind as f.
func (v *V1) remove(r *http.Request, f *pb.Follower) (*pb.Follower, error) {
	f.Name = r.PathValue("name")
	var err error
	if f.Namespace, err = queryNamespace(r); err != nil {
		return nil, err
	}
	return v.zeros.SetFollower(r.Context(), &pb.FollowerChange{Follower: f, Remove: true})
}
