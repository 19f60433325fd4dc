package validate

import (
	"container/list"

	"dragg/graph"
	"dragg/graph/mark"
	"dragg/protos/pb"
)

// readSet is what must be validated for a transaction.
type readSet struct {
	startTs        graph.Timestamp
	reads, seals   mark.Set
	isSerializable bool // reads contains all reads of the transaction, and not only the seals
	isIncomplete   bool // a request has asked for serializability, but the first one has not
}

// add adds the reads of a request. r may be nil.
func (s *readSet) add(r *pb.ReadSet) {
	s.isSerializable = s.isSerializable || r.GetIsolation() == pb.Isolation_BEGINS_SERIALIZABLE
	s.isIncomplete = s.isIncomplete || r.GetIsolation() == pb.Isolation_SERIALIZABLE && !s.isSerializable
	if s.isSerializable {
		s.reads.AddAll(r.GetReads())
	}
	s.reads.AddAll(r.GetSeals())
	s.seals.AddAll(r.GetSeals())
}

func (s *readSet) isEmpty() bool {
	return !s.isSerializable && !s.isIncomplete && len(s.reads)+len(s.seals) == 0
}

// entryBytes is the approximate memory of an open transaction without its marks.
const entryBytes = 200

func (s *readSet) bytes() int { return entryBytes + 8*(cap(s.reads)+cap(s.seals)) }

// openTxns contains the read sets of the transactions between their requests. Clients do not report the end of a transaction that has only
// read, so the oldest ones are removed if memory is short.
type openTxns struct {
	byStart map[graph.Timestamp]*list.Element
	order   list.List // of *readSet, in the order of their first requests
	bytes   int
}

// get returns the read set of a transaction, or nil.
func (o *openTxns) get(startTs graph.Timestamp) *readSet {
	if e := o.byStart[startTs]; e != nil {
		return e.Value.(*readSet)
	}
	return nil
}

// add adds the reads of a request.
func (o *openTxns) add(r *pb.ReadSet) {
	s := o.get(graph.Timestamp(r.StartTs))
	if s != nil {
		o.bytes -= s.bytes()
		s.add(r)
		o.bytes += s.bytes()
		return
	}
	s = &readSet{startTs: graph.Timestamp(r.StartTs)}
	if s.add(r); s.isEmpty() {
		return
	}
	if o.byStart == nil {
		o.byStart = map[graph.Timestamp]*list.Element{}
	}
	o.byStart[s.startTs] = o.order.PushBack(s)
	o.bytes += s.bytes()
}

func (o *openTxns) remove(startTs graph.Timestamp) {
	if e := o.byStart[startTs]; e != nil {
		o.bytes -= o.order.Remove(e).(*readSet).bytes()
		delete(o.byStart, startTs)
	}
}

// oldest returns the start timestamp of the transaction that was added first. There must be one.
func (o *openTxns) oldest() graph.Timestamp { return o.order.Front().Value.(*readSet).startTs }
