/* A transaction: its client, and the Alphas that execute its requests. It reads all its keys, and then writes. */

#ifdef NO_LEADER_CONFIRMATION
#define isConfirmed(n) (nodes[n].next != 0)
#else
#define isConfirmed(n) (n == leader)
#endif

inline start(n) {
	d_step {
		me.startTs == 0 && isConfirmed(n) ->
		allocate(n, me.startTs);
#ifdef NO_ALLOCATED_COMMITS
		me.maxCommitTs = decided;
#else
		me.maxCommitTs = nodes[n].maxCommitTs;
#endif
		for (i : 0 .. TXNS - 1) { when(txns[i].acknowledgedTs != 0, me.earlier = me.earlier | 1 << i) }
		skip
	}
}

#ifdef NO_WATERMARK_WAIT
#define hasSnapshot(g) true
#else
#define hasSnapshot(g) (groups[g].watermark >= me.maxCommitTs)
#endif

/* The moved copy serves the snapshots from before the cutover. */
#ifdef NO_OWNER_CHECK
#define serves(g, key) (key == 0 && g == 0 || ownerOf(groups[g].tablet, key) == g)
#else
#define serves(g, key) ((key == 0 && me.startTs < groups[g].tablet.cutoverTs -> 0 : ownerOf(groups[g].tablet, key)) == g)
#endif

/* A request can reach any group, because the Alpha that routes it may have any earlier state. */
inline read_key(g, key) {
	d_step {
		me.startTs != 0 && has(keysOf(t, READS) & ~me.read, key) && hasSnapshot(g) && serves(g, key) ->
		for (i : 0 .. TXNS - 1) { when(version(g, key, i) <= me.startTs, me.seenTs[key] = max(me.seenTs[key], version(g, key, i))) }
		me.read = me.read | 1 << key;
		when(me.read == keysOf(t, READS), me.maxCommitTs = 0); /* no longer used */
		when(me.seenTs[key] != 0, reached(read_of_commit));
		when(key == 0 && g == 1 && me.seenTs[key] != 0, reached(read_at_destination));
		when(key == 0 && g == 0 && groups[g].tablet.owner == 1, reached(read_of_moved_copy))
	}
}

#ifdef NO_CLOSE
#define isOpen(g) true
#else
#define isOpen(g) !has(groups[g].closed, t)
#endif

#define acceptsWrites(g, key) (ownerOf(groups[g].tablet, key) == g && \
	(key == 1 || !groups[g].tablet.isFenced && me.startTs >= groups[g].tablet.cutoverTs))

inline prewrite(g, key) {
	d_step {
		hasRead && has((keysOf(t, WRITES) | keysOf(t, LATE_WRITES)) & ~me.prewritten, key) && isOpen(g) && acceptsWrites(g, key) ->
		groups[g].pending[t] = groups[g].pending[t] | 1 << key;
		me.prewritten = me.prewritten | 1 << key;
		me.groups = me.groups | 1 << g;
		me.maxCommitTs = 0;
		when(key == 0, me.epoch = groups[g].tablet.epoch)
	}
}

#ifdef NO_PREWRITE_WAIT
#define hasWritten (me.prewritten != 0)
#else
#define hasWritten (me.prewritten != 0 && (keysOf(t, WRITES) & ~me.prewritten) == 0)
#endif

/* The groups close the transaction, and return its write set for the commit request. */
inline request_commit() {
	d_step {
		hasWritten && me.keys == 0 ->
		me.keys = keysOf(t, WRITES);
		for (j : 0 .. 1) {
			when(has(me.groups, j), me.keys = me.keys | groups[j].pending[t]; groups[j].closed = groups[j].closed | 1 << t)
		}
		me.isRequested = true
	}
}

proctype client(byte t) {
	do
	:: start(0) :: start(1)
	:: read_key(0, 0) :: read_key(1, 0) :: read_key(GROUP_OF_Y, 1)
	:: keep_reads(0) :: keep_reads(1)
	:: prewrite(0, 0) :: prewrite(1, 0) :: prewrite(GROUP_OF_Y, 1)
	:: request_commit()
	od
}
