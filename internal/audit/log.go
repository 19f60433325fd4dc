package audit

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// Options are the options of a Log. Zero values select the defaults.
type Options struct {
	Node     string        // name of the node, which is part of each line
	MaxBytes int64         // size at which a new file begins; default 64 MiB
	MaxAge   time.Duration // age at which files are deleted; 0 keeps them forever
	Logger   *slog.Logger
	Failed   func() // called each time that lines cannot be written
}

const (
	fileMode      = 0o600
	flushInterval = time.Second
	reportEvery   = time.Minute      // interval at which the newest line is reported to the ordinary log
	repeatWindow  = 10 * time.Second // time for which equal refusals are counted before a line with their number is added
	maxRepeats    = 1000             // number of different refusals that are counted separately; further ones are counted by action
	maxPending    = 8 << 20          // maximum size of the lines that wait while the disk fails
)

// Log is an audit log that is open for writing. A nil Log discards all events.
type Log struct {
	dir  string
	opts Options
	stop chan struct{}
	done chan struct{}

	mu           sync.Mutex // guards the following fields
	file         *os.File
	size         int64  // length of file in bytes
	pending      []byte // lines that are not written yet
	seq          uint64 // number of the newest line
	previous     string // hash of the newest line
	discarded    int    // number of events that were discarded because pending was full
	repeats      map[Event]int
	repeatsSince time.Time // time at which the counting of repeats began
	reportedSeq  uint64    // newest line that was reported to the ordinary log
}

// Open opens the log in dir, and creates it if it does not exist. It removes an incomplete last line, which a power loss can
// leave.
func Open(dir string, opts Options) (*Log, error) {
	if opts.MaxBytes == 0 {
		opts.MaxBytes = 64 << 20
	}
	l := &Log{dir: dir, opts: opts, stop: make(chan struct{}), done: make(chan struct{}), repeats: map[Event]int{}}
	l.repeatsSince = time.Now()
	if err := l.open(); err != nil {
		return nil, fmt.Errorf("cannot open the audit log: %w", err)
	}
	go l.run()
	return l, nil
}

func (l *Log) open() error {
	if err := os.MkdirAll(l.dir, 0o700); err != nil {
		return err
	}
	files, err := list(l.dir)
	if err != nil {
		return err
	}
	for len(files) > 0 {
		last := files[len(files)-1]
		if l.file, err = os.OpenFile(last.path, os.O_RDWR, fileMode); err != nil {
			return err
		}
		count := uint64(0)
		err := eachLine(l.file, func(line []byte) error {
			count, l.size, l.previous = count+1, l.size+int64(len(line))+1, hashOf(line)
			return nil
		})
		if err != nil {
			return errors.Join(err, l.file.Close())
		}
		if count > 0 {
			l.seq = last.first + count - 1
			return l.file.Truncate(l.size)
		}
		// The file has no complete line, because of a power loss when it was created. So the newest line is in the previous
		// file.
		if err := errors.Join(l.file.Close(), os.Remove(last.path)); err != nil {
			return err
		}
		l.file, files = nil, files[:len(files)-1]
	}
	return l.create()
}

// eachLine calls visit with each complete line of a file.
func eachLine(f *os.File, visit func(line []byte) error) error {
	in := bufio.NewReaderSize(f, 64<<10)
	for {
		line, err := in.ReadBytes('\n')
		if err == io.EOF {
			return nil
		}
		if err == nil {
			err = visit(line[:len(line)-1])
		}
		if err != nil {
			return err
		}
	}
}

// create begins a new file, which is named after its first line.
func (l *Log) create() error {
	f, err := os.OpenFile(filepath.Join(l.dir, fileName(l.seq+1)), os.O_CREATE|os.O_EXCL|os.O_RDWR, fileMode)
	if err != nil {
		return err
	}
	if l.file != nil {
		err = l.file.Close()
	}
	l.file, l.size = f, 0
	return err
}

// Record adds an event. outcome is the error with which the action ended, or nil. When Record returns nil, the event is
// durable, except for refusals, which are added with Note.
func (l *Log) Record(e Event, outcome error) error {
	if l == nil {
		return nil
	}
	if IsRefusal(outcome) {
		l.Note(e, outcome)
		return nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	e.Outcome = outcomeOf(outcome)
	l.append(e)
	if err := l.flush(); err != nil {
		return err
	}
	return l.file.Sync()
}

// Note adds an event, which is written to the disk within a second. A client can cause any number of refusals. So of equal
// refusals within some seconds, the log contains the first, and then a line with the number of others.
func (l *Log) Note(e Event, outcome error) {
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if e.Outcome = outcomeOf(outcome); !IsRefusal(outcome) {
		l.append(e)
		return
	}
	if _, known := l.repeats[e]; !known && len(l.repeats) >= maxRepeats {
		e = Event{What: e.What, Outcome: e.Outcome}
	}
	if n, known := l.repeats[e]; known {
		l.repeats[e] = n + 1
		return
	}
	l.repeats[e] = 0
	l.append(e)
}

// Check returns an error if the log cannot be written. In this case, administrative actions must be refused.
func (l *Log) Check() error {
	if l == nil {
		return nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.flush()
}

// append adds the line of an event to the pending lines.
func (l *Log) append(e Event) {
	if len(l.pending) > maxPending {
		l.discarded++
		return
	}
	if lost := l.discarded; lost > 0 {
		l.discarded = 0
		l.append(Event{What: "lose events", Outcome: "the log could not be written", Times: lost})
	}
	e.Time, e.Seq, e.Node, e.Previous = time.Now().UTC(), l.seq+1, l.opts.Node, l.previous
	line, err := json.Marshal(e)
	if err != nil { // impossible, because an Event has only strings and numbers
		panic(err)
	}
	l.pending = append(append(l.pending, line...), '\n')
	l.seq, l.previous = e.Seq, hashOf(line)
}

// flush writes the pending lines to the file. After an error, it can be called again.
func (l *Log) flush() error {
	if len(l.pending) == 0 {
		return nil
	}
	if _, err := l.file.WriteAt(l.pending, l.size); err != nil {
		if l.opts.Failed != nil {
			l.opts.Failed()
		}
		return fmt.Errorf("cannot write the audit log: %w", err)
	}
	l.size += int64(len(l.pending))
	l.pending = l.pending[:0]
	if l.size < l.opts.MaxBytes {
		return nil
	}
	if err := errors.Join(l.file.Sync(), l.create()); err != nil {
		return fmt.Errorf("cannot start a new file of the audit log: %w", err)
	}
	return nil
}

// run works in the background until Close. It writes pending lines, ends the counting of repeated refusals, reports the newest
// line and deletes old files.
func (l *Log) run() {
	defer close(l.done)
	tick := time.NewTicker(flushInterval)
	defer tick.Stop()
	for last := time.Now(); ; {
		select {
		case <-l.stop:
			return
		case now := <-tick.C:
			l.mu.Lock()
			if now.Sub(l.repeatsSince) > repeatWindow {
				l.endRepeats()
				l.repeatsSince = now
			}
			err := l.flush()
			l.mu.Unlock()
			if now.Sub(last) >= reportEvery {
				last = now
				l.report(err)
				l.deleteOld(now)
			}
		}
	}
}

// endRepeats adds a line for each refusal that was repeated, and starts to count again.
func (l *Log) endRepeats() {
	for e, n := range l.repeats {
		delete(l.repeats, e)
		if n > 0 {
			e.Times = n
			l.append(e)
		}
	}
}

// report writes the number and hash of the newest line to the ordinary log. err is the error of writing the audit log, or nil.
func (l *Log) report(err error) {
	l.mu.Lock()
	seq, hash, old := l.seq, l.previous, l.reportedSeq
	l.reportedSeq = seq
	l.mu.Unlock()
	switch {
	case err != nil:
		l.opts.Logger.Error("the audit log cannot be written; administrative requests are refused", "err", err)
	case seq != old:
		l.opts.Logger.Info("the audit log has grown", "newest", seq, "hash", hash)
	}
}

func (l *Log) deleteOld(now time.Time) {
	if l.opts.MaxAge == 0 {
		return
	}
	files, err := list(l.dir)
	for i := 0; err == nil && i < len(files)-1; i++ {
		var info os.FileInfo
		if info, err = os.Stat(files[i].path); err == nil && now.Sub(info.ModTime()) > l.opts.MaxAge {
			err = os.Remove(files[i].path)
		}
	}
	if err != nil {
		l.opts.Logger.Warn("cannot delete old files of the audit log", "err", err)
	}
}

// Close writes all events and closes the log.
func (l *Log) Close() error {
	if l == nil {
		return nil
	}
	close(l.stop)
	<-l.done
	l.mu.Lock()
	l.endRepeats()
	err := errors.Join(l.flush(), l.file.Sync())
	l.mu.Unlock()
	l.report(err)
	return errors.Join(err, l.file.Close())
}

// logFile is a file of a log.
type logFile struct {
	path  string
	first uint64 // number of its first line
}

// fileName returns the name of the file whose first line has the given number.
func fileName(first uint64) string { return fmt.Sprintf("audit-%012d.jsonl", first) }

// list returns the files of a log, oldest first.
func list(dir string) ([]logFile, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	var files []logFile
	for _, e := range entries {
		number, ok := strings.CutPrefix(strings.TrimSuffix(e.Name(), ".jsonl"), "audit-")
		if !ok || !strings.HasSuffix(e.Name(), ".jsonl") {
			continue
		}
		if first, err := strconv.ParseUint(number, 10, 64); err == nil && e.Name() == fileName(first) {
			files = append(files, logFile{filepath.Join(dir, e.Name()), first})
		}
	}
	slices.SortFunc(files, func(a, b logFile) int { return int(int64(a.first) - int64(b.first)) })
	return files, nil
}
