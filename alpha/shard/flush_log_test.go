package shard

import (
	"errors"
	"testing"

	"google.golang.org/protobuf/proto"

	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/storage/memkv"
)

// A checkpoint must not contain an entry that a crash can still remove from the log.
func TestCheckpointFlushesLog(t *testing.T) {
	engine, failure := memkv.New(memkv.Config{}), errors.New("the log cannot be written")
	durable := func(flushErr error) uint64 {
		s, err := Open(Config{Group: 1, FlushLog: func() error { return flushErr }}, engine)
		if err != nil {
			t.Fatal(err)
		}
		entry, err := proto.Marshal(&pb.GroupEntry{Stream: &pb.StreamBatch{Watermark: 7}})
		if err == nil {
			_, err = s.Apply([]fsm.Command{{Index: 5, Data: entry}})
		}
		if err == nil {
			_, err = s.Snapshot()
		}
		if !errors.Is(err, flushErr) {
			t.Fatalf("error %v, want %v", err, flushErr)
		}
		if s, err = Open(Config{Group: 1}, engine); err != nil {
			t.Fatal(err)
		}
		return s.Durable()
	}
	if failed, flushed := durable(failure), durable(nil); failed != 0 || flushed != 5 {
		t.Errorf("durable up to entry %d after a failed flush, and to %d after a flush; want 0 and 5", failed, flushed)
	}
}
