package alpha

import (
	"strconv"

	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/internal/metrics"
	"dragg/protos/pb"
	"dragg/storage/badgerkv"
)

// metrics returns the metrics of the node, without those of its Raft group.
func (n *Node) metrics() *metrics.Set {
	s := metrics.NewSet(map[string]string{"group": strconv.Itoa(int(n.group))})
	s.Gauge("dragg_ready", "1 if the node is ready, otherwise 0; /ready returns the reasons.", func() float64 {
		r := n.Readiness()
		return metrics.Bool(r.Ready())
	})
	n.txns.AddMetrics(s)
	n.bolt.AddMetrics(s)
	n.showShard(s)
	n.leader.AddMetrics(s)
	n.feeds.AddMetrics(s)
	n.sites.AddMetrics(s)
	n.showStore(s)
	return s
}

// sample returns the measurements of this Alpha for vitals.Report.
func (n *Node) sample() *pb.NodeSample {
	st := n.raft.Status()
	return &pb.NodeSample{
		ClusterId: n.id.Cluster, Group: uint32(n.group), Id: n.id.Node, Version: n.cfg.Version, MemoryLimitBytes: n.cfg.MemoryBytes,
		LagMs: n.txns.Lag().Milliseconds(), Unapplied: st.Commit - min(st.Commit, st.Applied), Requests: n.txns.RequestCounts(),
		Leader: st.Leader, Term: st.Term,
	}
}

// showShard adds the metrics of the replica.
func (n *Node) showShard(s *metrics.Set) {
	s.Gauge("dragg_stream_watermark_timestamp", "Timestamp up to which this replica has applied every decision.", func() float64 {
		return float64(n.shard.State().Watermark())
	})
	s.Gauge("dragg_stream_staleness_seconds", "Time since this replica was last known to have every commit.", func() float64 {
		return n.txns.Staleness().Seconds()
	})
	s.Gauge("dragg_stream_applied_seq", "Last applied event from Zero.", func() float64 { return float64(n.shard.State().Seq()) })
	s.Gauge("dragg_tablets_served", "Tablets that the group serves.", func() float64 { return float64(len(n.shard.State().Tablets())) })
	read := func() (shard.Stats, error) { return n.shard.Stats(), nil }
	metrics.Gauges(s, read,
		metrics.NewField("dragg_transactions_pending", "Open transactions with pending changes in the group.", func(w shard.Stats) int {
			return w.Transactions
		}),
		metrics.NewField("dragg_transactions_pending_bytes", "Size of the pending changes of open transactions.", func(w shard.Stats) int {
			return w.PendingBytes
		}),
		metrics.NewField("dragg_tablet_copies_retired", "Retired tablet copies that are not yet deleted.", func(w shard.Stats) int {
			return w.Retired
		}),
		metrics.NewField("dragg_tablets_indexing", "Tablets with an incomplete index on this replica.", func(w shard.Stats) int {
			return w.Building
		}),
		metrics.NewField("dragg_posting_cache_lists", "Posting lists in the cache.", func(w shard.Stats) int { return w.CacheLists }),
		metrics.NewField("dragg_posting_cache_bytes", "Memory of the posting lists in the cache.", func(w shard.Stats) int64 {
			return w.CacheBytes
		}),
		metrics.NewField("dragg_posting_stripes_bytes", "Memory of the stripes that scans have read.", func(w shard.Stats) int64 {
			return w.StripeBytes
		}),
	)
	metrics.Counters(s, read,
		metrics.NewField("dragg_posting_cache_hits_total", "Posting lists read from the cache.", func(w shard.Stats) int64 {
			return w.CacheHits
		}),
		metrics.NewField("dragg_posting_cache_misses_total", "Posting lists read from the store.", func(w shard.Stats) int64 {
			return w.CacheMisses
		}),
	)
}

// showStore adds the metrics of the storage engine and the disk.
func (n *Node) showStore(s *metrics.Set) {
	s.Gauge("dragg_disk_reserve_bytes", "Free disk space below which writes are refused.", func() float64 {
		return float64(n.cfg.DiskReserveBytes)
	})
	metrics.Gauges(s, n.storeStats,
		metrics.NewField("dragg_disk_free_bytes", "Free space on the disk of the data directory.", func(st badgerkv.Stats) int64 {
			return st.FreeBytes
		}),
		metrics.NewField("dragg_store_table_bytes", "Size of the store's tables.", func(st badgerkv.Stats) int64 { return st.TableBytes }),
		metrics.NewField("dragg_store_value_log_bytes", "Size of the store's value log.", func(st badgerkv.Stats) int64 {
			return st.ValueLogBytes
		}),
	)
	level := func(name, help string, of func(badgerkv.Level) float64) {
		s.Gauges(name, help, []string{"level"}, func(emit metrics.Emit) {
			st, err := n.storeStats()
			if err != nil {
				return
			}
			for i, l := range st.Levels {
				emit(of(l), strconv.Itoa(i))
			}
		})
	}
	level("dragg_store_level_bytes", "Size of the tables of a level.", func(l badgerkv.Level) float64 { return float64(l.Bytes) })
	level("dragg_store_level_tables", "Number of tables of a level.", func(l badgerkv.Level) float64 { return float64(l.Tables) })
	level("dragg_store_level_score", "Compaction score of a level; a compaction is due above 1.", func(l badgerkv.Level) float64 {
		return l.Score
	})
}

// storeStats returns the statistics of the engine, or an error if the engine is being closed.
func (n *Node) storeStats() (badgerkv.Stats, error) {
	e, ok := n.engine.(interface {
		Stats() (badgerkv.Stats, error)
	})
	if !ok || !n.guard.Enter() {
		return badgerkv.Stats{}, peers.ErrNotReady
	}
	defer n.guard.Leave()
	return e.Stats()
}
