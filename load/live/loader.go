package live

import (
	"context"
	"errors"
	"fmt"
	"hash/maphash"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"dragg/load/internal/datafile"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// loader is one load.
type loader struct {
	cfg      Config
	client   Client
	files    *datafile.Set
	parts    []*part
	counters counters
	memory   memory

	tracker    *tracker
	xids       *xids
	resumeFrom map[string]int // last loaded record of each file that an earlier run has loaded in part
	seed       maphash.Seed
	workers    []*worker
	batches    []batch    // current batch of each worker
	subject    nquad.Node // of the last statement, as in the file
	subjectUID nquad.Node
	pending    []pendingRecord // unused

	mu      sync.Mutex
	skipped *os.File // guarded by mu; nil until a record is skipped
}

// pendingRecord is a record whose statements are being sent.
type pendingRecord struct {
	file         *datafile.File
	key          string // of the file in the progress
	number, line int
	text         string
	edges        int          // see statementID
	statements   atomic.Int32 // not yet loaded or refused
	hasFailed    atomic.Bool
}

// Run executes a load and returns its statistics. If it fails, the data that was already loaded remains.
func Run(ctx context.Context, cfg Config, client Client) (_ Summary, err error) {
	if err := cfg.setDefaults(); err != nil {
		return Summary{}, err
	}
	l := &loader{cfg: cfg, client: client, seed: maphash.MakeSeed()}
	l.counters.began, l.memory.reserve = time.Now(), cfg.ReserveMemory
	defer func() { err = record.PrintableError(err) }()
	l.files, err = datafile.Find(datafile.Config{
		Files: cfg.Files, Paths: cfg.Paths, Schema: cfg.Schema, Mapping: cfg.Mapping, Format: datafile.Format(cfg.Format),
		Input: cfg.Input, Encoding: cfg.Encoding, MaxBytes: cfg.MaxFileBytes,
		Options: datafile.Options{
			Sheets: cfg.Sheets, UIDField: cfg.UIDField, EdgeColumn: cfg.Table.EdgeColumn, IRIPredicate: l.cfg.IRIPredicate,
			Reserve: l.memory.add, ReserveRecord: l.memory.fitRecord,
		},
	})
	if err != nil {
		return Summary{}, err
	}
	defer func() { err = errors.Join(err, l.files.Close()) }()
	if err := l.plan(ctx); err != nil || cfg.DryRun {
		return Summary{}, err
	}
	if l.xids, err = openXIDs(cfg.XIDDir, l.lease); err != nil {
		return Summary{}, err
	}
	l.xids.made = &l.counters.nodes
	if _, isNewDatabase := client.(QuadWriter); cfg.XIDDir != "" && !isNewDatabase {
		l.tracker, l.resumeFrom = newTracker(), l.earlierLines()
	}
	err = l.write(ctx)
	err = errors.Join(err, l.finish(err == nil))
	s := l.counters.summary()
	if _, werr := fmt.Fprintln(cfg.Progress, s); werr != nil {
		err = errors.Join(err, werr)
	}
	return s, err
}

// write changes the database, while it prints and saves the progress.
func (l *loader) write(ctx context.Context) error {
	l.counters.writing = time.Now()
	last, at := int64(0), l.counters.writing
	defer every(l.cfg.ProgressInterval, func(now time.Time) {
		l.print(l.counters.line(now, last, now.Sub(at)))
		if last, at = l.counters.quads.Load(), now; l.cfg.OnProgress != nil {
			l.cfg.OnProgress(l.counters.summary())
		}
		if err := l.saveProgress(false); err != nil {
			l.cfg.Logger.Warn("cannot save the progress of the load", "err", err)
		}
	})()
	for _, p := range l.parts {
		ctx, err := l.contextOf(ctx, p)
		if err != nil {
			return err
		}
		l.subject = nquad.Node{}
		for _, step := range []func(context.Context, *part) error{l.applySchema, l.define, l.identify, l.findPairs, l.load} {
			if err := step(ctx, p); err != nil {
				return err
			}
		}
	}
	return nil
}

func (l *loader) note(format string, args ...any) {
	if text := record.Printable(fmt.Sprintf(format, args...)); l.cfg.OnNote != nil {
		l.cfg.OnNote(text)
	} else {
		l.print("note: " + text)
	}
}

func (l *loader) print(line string) {
	if _, err := fmt.Fprintln(l.cfg.Progress, line); err != nil {
		l.cfg.Logger.Debug("cannot print progress", "err", err)
	}
}

// earlierLines returns the last record that an earlier run has loaded of each file.
func (l *loader) earlierLines() map[string]int {
	out := map[string]int{}
	for _, p := range l.parts {
		for _, f := range l.files.Data {
			if was := l.xids.progress[p.keyOf(f)]; was == l.position(f, was.Line) {
				out[p.keyOf(f)] = was.Line
			}
		}
	}
	return out
}

func (l *loader) position(f *datafile.File, line int) position {
	return position{Cluster: l.cfg.Cluster, Size: f.Size, Modified: f.Modified.UTC(), Line: line}
}

// saveProgress stores the positions in all files, or removes them if the load is complete.
func (l *loader) saveProgress(isComplete bool) error {
	if l.tracker == nil {
		return nil
	}
	lines := l.tracker.loadedLines(l.resumeFrom)
	for _, p := range l.parts {
		for _, f := range l.files.Data {
			if key := p.keyOf(f); isComplete {
				delete(l.xids.progress, key)
			} else {
				l.xids.progress[key] = l.position(f, lines[key])
			}
		}
	}
	return l.xids.saveProgress()
}

func (l *loader) finish(isComplete bool) error {
	err := errors.Join(l.saveProgress(isComplete), l.xids.close())
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.skipped != nil {
		err = errors.Join(err, l.skipped.Close())
	}
	return err
}

// withWorkers runs the workers until they have sent all statements that produce adds, or an error occurs.
func (l *loader) withWorkers(ctx context.Context, produce func(context.Context) error) error {
	eg, ctx := errgroup.WithContext(ctx)
	l.workers, l.batches = nil, make([]batch, l.cfg.Concurrency)
	for range l.cfg.Concurrency {
		n := &worker{l: l, in: make(chan batch, 1)}
		l.workers = append(l.workers, n)
		eg.Go(func() error { return n.run(ctx) })
	}
	eg.Go(func() error {
		err := produce(ctx)
		for i, n := range l.workers {
			if err == nil {
				err = l.flush(ctx, i)
			}
			close(n.in)
		}
		return err
	})
	return eg.Wait()
}

// load sends the records of a part.
func (l *loader) load(ctx context.Context, p *part) error {
	return l.withWorkers(ctx, func(ctx context.Context) error {
		for _, f := range l.files.Data {
			key := p.keyOf(f)
			from := l.resumeFrom[key]
			err := p.each(ctx, f, func(r *record.Record) error {
				if l.counters.records.Add(1); r.Number <= from {
					l.counters.resumed.Add(1)
					return nil
				}
				return l.addRecord(ctx, p, f, key, r)
			})
			if err != nil {
				return err
			}
		}
		return nil
	})
}

func (l *loader) addRecord(ctx context.Context, p *part, f *datafile.File, key string, r *record.Record) error {
	if r.Omitted != "" {
		l.counters.skipped.Add(1)
		return nil
	}
	if r.Err == nil {
		r.Err = p.survey.Fit(r)
	}
	if r.Err != nil {
		return l.skipOrFail(badLine(f, r, r.Err))
	}
	if len(r.Statements) == 0 {
		l.counters.loaded.Add(1)
		return nil
	}
	if len(l.pending) == 0 {
		l.pending = make([]pendingRecord, 256)
	}
	pending := &l.pending[0]
	l.pending, pending.file, pending.key = l.pending[1:], f, key
	pending.number, pending.line, pending.text = r.Number, r.Line, r.Source()
	pending.statements.Store(int32(len(r.Statements)))
	l.tracker.begin(key, r.Number, 1)
	for i := range r.Statements {
		if err := l.add(ctx, p, &r.Statements[i].Quad, pending); err != nil {
			return err
		}
	}
	return nil
}

// finishStatement records that a statement of a record was loaded or refused.
func (l *loader) finishStatement(of *pendingRecord) {
	if of.statements.Add(-1) > 0 {
		return
	}
	if !of.hasFailed.Load() {
		l.counters.loaded.Add(1)
	}
	l.tracker.end(of.key, of.number)
}

// add resolves the nodes of a statement and adds it to the batch of its worker.
func (l *loader) add(ctx context.Context, p *part, q *nquad.Quad, of *pendingRecord) (err error) {
	if q.Subject != l.subject { // consecutive statements often have the same subject
		if l.subjectUID, err = l.resolve(ctx, p, q.Subject); err != nil {
			return err
		}
		l.subject = q.Subject
	}
	object := q.Object
	if object.Kind != nquad.Absent {
		if object, err = l.resolve(ctx, p, object); err != nil {
			return err
		}
	}
	at := maphash.String(l.seed, l.subjectUID.Name) % uint64(len(l.workers))
	b := &l.batches[at]
	b.quads, b.of = append(b.quads, *q), append(b.of, of)
	added := &b.quads[len(b.quads)-1]
	added.Subject, added.Object = l.subjectUID, object
	if object.Kind != nquad.Absent && schema.IsCompanion(q.Predicate) {
		if added.Facets, err = l.renumber(ctx, p, q); err != nil {
			return err
		}
	} else if known := p.pairs[q.Predicate]; known != nil && schema.IsStandIn(q.Facets) {
		if isRepeated := known.add(parseUID(added.Subject.Name), parseUID(object.Name)); isRepeated { // it would replace the edge of its pair
			b.quads, b.of = b.quads[:len(b.quads)-1], b.of[:len(b.of)-1]
			l.finishStatement(of)
		}
	} else if known != nil {
		both, err := l.keepEdge(ctx, known, added, of)
		if err != nil {
			return err
		}
		if both != nil { // one transaction writes them
			of.statements.Add(1)
			b.quads, b.of = append(b.quads[:len(b.quads)-1], both...), append(b.of, of)
		}
	}
	if len(b.quads) < l.cfg.Batch {
		return nil
	}
	return l.flush(ctx, int(at))
}

// resolve replaces an external id with its uid. Numbers are uids already.
func (l *loader) resolve(ctx context.Context, p *part, n nquad.Node) (nquad.Node, error) {
	if _, isUID := record.UID(n); isUID {
		return n, nil
	}
	var buf [64]byte // avoids an allocation for each id
	u, err := l.xids.uid(ctx, p.appendID(buf[:0], n))
	if err != nil {
		return n, err
	}
	return nquad.Node{Kind: nquad.Named, Name: string(strconv.AppendUint(append(buf[:0], "0x"...), u, 16))}, nil
}

// flush writes the new ids to disk and passes the batch to its worker.
func (l *loader) flush(ctx context.Context, worker int) error {
	n := len(l.batches[worker].quads)
	if n == 0 {
		return nil
	}
	if err := l.xids.flush(); err != nil {
		return err
	}
	select {
	case l.workers[worker].in <- l.batches[worker]:
		l.batches[worker] = batch{make([]nquad.Quad, 0, n), make([]*pendingRecord, 0, n)}
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func badLine(f *datafile.File, r *record.Record, err error) *BadLine {
	return &BadLine{File: f.Path, Line: r.Line, Text: r.Source(), Err: err}
}

// skipOrFail handles a record that cannot be loaded. It returns the error, or with SkipErrors saves the record and returns nil.
func (l *loader) skipOrFail(b *BadLine) error {
	if !l.cfg.SkipErrors {
		return b
	}
	l.counters.skipped.Add(1)
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.cfg.OnSkip != nil {
		l.cfg.OnSkip(b)
		return nil
	}
	l.cfg.Logger.Warn("record skipped", "file", b.File, "line", b.Line, "err", b.Err)
	if l.skipped == nil {
		f, err := os.OpenFile(l.cfg.SkippedTo, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o644)
		if err != nil {
			return fmt.Errorf("cannot save skipped records: %w", err)
		}
		l.skipped = f
	}
	_, err := fmt.Fprintf(l.skipped, "# %s\n%s\n", strings.ReplaceAll(b.Error(), "\n", " "), b.Text)
	return err
}
