/* A group: the state that its log replicates. A replica that lags behind has an earlier state of the group. */

typedef Group {
	byte applied; /* number of the last event */
	byte watermark;
	Tablet tablet;
	byte pending[TXNS];    /* sets of keys */
	byte closed;           /* set of the transactions that may not write: they are closed, or have ended */
	byte stored[2 * TXNS]  /* commit timestamps, or 0 */
}
Group groups[2];

#define version(g, key, t) groups[g].stored[2 * (t) + (key)]
#define event(number) streams[g].events[number - 1]

inline apply_decision(t, commitTs) {
	for (j : 0 .. 1) { when(commitTs != 0 && has(groups[g].pending[t], j), version(g, j, t) = commitTs) }
	groups[g].pending[t] = 0;
	groups[g].closed = groups[g].closed | 1 << t
}

/* watermark_before sets result to the watermark of a batch that ends with an event. */
inline watermark_before(last) {
	result = decided;
#ifndef NO_WATERMARK_LIMIT
	j = streams[g].length;
	do
	:: j > last -> when(event(j).ts != 0, result = event(j).ts - 1); j--
	:: else -> break
	od;
	skip
#endif
}

#ifdef NO_SEQUENCE_CHECK
#define follows(number) true
#else
#define follows(number) (number <= groups[g].applied + 1)
#endif

/* Any batch can arrive at any time: again, or after a lost one. It has one event, or none if number is 0. */
inline apply_events(number) {
	d_step {
		number <= streams[g].length && follows(number) ->
		if
		:: number <= groups[g].applied
		:: else ->
			if
			:: event(number).kind == DECISION -> i = event(number).txn; result = event(number).ts; apply_decision(i, result)
			:: else -> copyTablet(groups[g].tablet, event(number).tablet)
			fi;
			groups[g].applied = number
		fi;
		watermark_before(number);
		groups[g].watermark = max(groups[g].watermark, result)
	}
}

proctype group(bit g) {
	assert(MAX_EVENTS <= 6);
	do
	:: apply_events(0) :: apply_events(1) :: apply_events(2) :: apply_events(3) :: apply_events(4) :: apply_events(5) :: apply_events(6)
	od
}
