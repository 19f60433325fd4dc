package alpha

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"dragg/alpha/shard"
	"dragg/alpha/txn"
	"dragg/internal/fault"
	"dragg/storage"
	"dragg/storage/memkv"
)

func TestCloseWaitsForRequests(t *testing.T) {
	n := newNode(t.Context(), Config{Limits: txn.Limits{InFlight: 2}}, nil)
	var err error
	if n.shard, err = shard.Open(shard.Config{Group: 1}, memkv.New(memkv.Config{})); err != nil {
		t.Fatal(err)
	}
	n.build()
	n.peers.SetReady(true)
	if err := n.txns.AcquireSlot(); err != nil {
		t.Fatal(err)
	}
	if n.guard.Close(time.Millisecond) {
		t.Fatal("the store was closed during a request")
	}
	n.txns.ReleaseSlot()
	if !n.guard.Close(drainTimeout) {
		t.Fatal("the store was not closed after the request")
	}
	if err := n.txns.AcquireSlot(); fault.ClassOf(err) != fault.Unavailable {
		t.Errorf("a request after the store was closed: %v", err)
	}
}

// blockedEngine is a store on a failed disk. Close blocks until letGo is closed.
type blockedEngine struct {
	storage.Engine
	letGo chan struct{}
}

func (e blockedEngine) Close() error {
	<-e.letGo
	return errors.New("flush failed")
}

// After a failure, a node stops even if its store cannot be closed. Without a failure, it waits until the store is closed.
func TestCloseAfterAFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, failed := range []bool{true, false} {
			n := newNode(t.Context(), Config{}, nil)
			e := blockedEngine{memkv.New(memkv.Config{}), make(chan struct{})}
			n.engine = e
			const until = time.Minute
			time.AfterFunc(until, func() { close(e.letGo) })
			start := time.Now()
			err := n.close(failed)
			if elapsed := time.Since(start); err == nil || failed && elapsed > closeTimeout || !failed && elapsed < until {
				t.Errorf("after failure %v: closed after %v with error %v", failed, elapsed, err)
			}
			<-e.letGo
		}
	})
}
