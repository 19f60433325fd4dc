package shard

// Stats holds statistics for metrics.
type Stats struct {
	Transactions int   // number of transactions with pending changes
	PendingBytes int   // size of the pending changes
	Retired      int   // copies whose data are not deleted yet
	Building     int   // tablets with an index that is not complete on this replica
	CacheLists   int   // decoded lists in the cache
	CacheBytes   int64 // size of the decoded lists
	StripeBytes  int64 // size of the stripes of scans
	CacheHits    int64 // reads of a cached list
	CacheMisses  int64 // reads of a list that was not cached
}

// Stats returns the current statistics.
func (s *Shard) Stats() Stats {
	var w Stats
	w.CacheLists, w.CacheBytes, w.CacheHits, w.CacheMisses = s.store.CacheStats()
	w.StripeBytes = s.store.StripeBytes()
	for _, t := range s.State().tablets {
		if len(t.localDef.Building) > 0 {
			w.Building++
		}
	}
	w.Transactions, w.PendingBytes = s.pending.size()
	w.Retired = len(s.captures.retiredCopies())
	return w
}
