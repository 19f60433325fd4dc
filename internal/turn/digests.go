package turn

import "dragg/graph"

// maxDigests is the number of digests in one generation of commitDigests.
const maxDigests = 1 << 15

// commitDigests remembers the requests that have recently written and committed. A client that repeats such a request must not be told
// that its transaction was aborted, because it would run the transaction a second time.
type commitDigests struct {
	newer, older map[graph.Timestamp]uint64 // by start timestamp
	floor        graph.Timestamp            // the digests of transactions that started below it may be missing
}

func (d *commitDigests) add(startTs graph.Timestamp, digest uint64) {
	if digest == 0 {
		return
	}
	if d.newer == nil || len(d.newer) == maxDigests {
		for ts := range d.older {
			d.floor = max(d.floor, ts+1)
		}
		d.older, d.newer = d.newer, map[graph.Timestamp]uint64{}
	}
	d.newer[startTs] = digest
}

// mayHave reports whether a request with the digest may have committed the transaction.
func (d *commitDigests) mayHave(startTs graph.Timestamp, digest uint64) bool {
	return startTs < d.floor || d.newer[startTs] == digest || d.older[startTs] == digest
}
