/* The validation of reads, in the memory of a Zero that leads or has led. Each key is its own mark. */

/* The tracking bound is some seconds ahead, so it extends into the next term. */
#define TRACKING_AHEAD (2 * TERM_TIMESTAMPS)

byte trackingBound; /* replicated */

typedef Validator {
	byte floor;        /* read sets and seals of transactions that started below it may be lost */
	byte bound;        /* the tracking bound, as far as this node knows */
	byte kept;         /* set of the transactions whose read sets it keeps */
	byte writtenTs[2]; /* the tables, by mark */
	byte sealedTs[2]
}
Validator validators[2];

#define validator validators[n]
#define isValidating (SERIALIZABLE != 0)

inline begin_validation(n) {
#ifdef NO_TRACKING_BOUND
	validator.floor = 0;
#else
	validator.floor = (trackingBound < node.firstTs -> trackingBound : node.firstTs);
#endif
	validator.bound = trackingBound; validator.kept = 0;
	validator.writtenTs[0] = 0; validator.writtenTs[1] = 0; validator.sealedTs[0] = 0; validator.sealedTs[1] = 0
}

/* Only the leader can write a higher bound to the log. */
#define canTrack(ts) (ts < validator.bound || n == leader)

inline track(n, needed) {
	when(needed >= validator.bound && n == leader, trackingBound = needed + TRACKING_AHEAD; validator.bound = trackingBound)
}

/* A transaction outside the scenario may have raised the bound before the scenario begins. */
inline track_earlier() {
	d_step { isValidating && FAILOVERS > 0 && n == leader && node.next == 1 && trackingBound == 0 -> track(n, 0) }
}

/* The next timestamp of a former leader follows the clock, but only the part within its lease counts. */
#ifdef NO_LEASE_LIMIT
#define nextOfClock nodes[leader].next
#else
#define nextOfClock node.next
#endif

/* A former leader must not keep the reads of a transaction of a later term, because its successor would not miss them. */
#ifdef NO_TERM_CHECK
#define isOfTerm(ts) true
#else
#define isOfTerm(ts) (ts < nextOfClock)
#endif

/* The Alpha responds to a query only after this step. */
inline keep_reads(n) {
	d_step {
		has(SERIALIZABLE, t) && hasRead && me.prewritten == 0 && !me.isTracked &&
		node.next != 0 && isOfTerm(me.startTs) && canTrack(me.startTs) ->
		track(n, me.startTs);
		when(me.startTs >= validator.floor, validator.kept = validator.kept | 1 << t);
		when(n != leader, reached(reads_at_former_leader));
		me.isTracked = true
	}
}

/* A validator that is short of memory removes a read set. */
inline evict_reads(t) {
	d_step {
		has(validator.kept, t) && faults > 0 ->
		faults--;
		validator.kept = validator.kept & ~(1 << t);
#ifndef NO_EVICTION_FLOOR
		validator.floor = max(validator.floor, txns[t].startTs + 1)
#endif
	}
}

#define knowsReads(t) (has(SERIALIZABLE, t) && (has(validator.kept, t) || !txns[t].isTracked))

#ifdef NO_TABLE_AGE
#define isOlderThanTable(t) false
#else
#define isOlderThanTable(t) (knowsReads(t) && txns[t].startTs < node.firstTs)
#endif

#ifdef NO_VALIDATION
#define isReadChanged(t, key) false
#else
#define isReadChanged(t, key) (knowsReads(t) && has(txns[t].read, key) && validator.writtenTs[key] > txns[t].startTs)
#endif

#ifdef NO_SEALS
#define isSealed(t, key) false
#else
#define isSealed(t, key) (has(txns[t].keys, key) && validator.sealedTs[key] > txns[t].startTs)
#endif

inline validate(t) {
	if
	:: txns[t].startTs < validator.floor || isOlderThanTable(t) -> node.isRefused = true; reached(untracked)
	:: isReadChanged(t, 0) || isReadChanged(t, 1) -> node.isRefused = true; reached(read_conflict)
	:: isSealed(t, 0) || isSealed(t, 1) -> node.isRefused = true; reached(sealed)
	:: else ->
#ifndef NO_SEAL_TRACKING
		when(keysOf(t, SEALS) != 0, track(n, node.ts); node.isRefused = node.ts >= validator.bound)
#else
		skip
#endif
	fi
}

#ifdef NO_MARKS_OF_ALL
#define hasMarks(t) has(SERIALIZABLE, t)
#else
#define hasMarks(t) isValidating
#endif

/* If the decision is unknown, the request counts as committed, and its read set remains for a repeated request. */
inline record(t, isDecided) {
	result = (isDecided -> outcome[t] == node.ts : !node.isRefused);
	for (j : 0 .. 1) {
		when(result && hasMarks(t) && has(txns[t].keys, j), validator.writtenTs[j] = node.ts);
		when(result && has(keysOf(t, SEALS), j), validator.sealedTs[j] = node.ts)
	}
#ifdef NO_READS_FOR_RETRY
	validator.kept = validator.kept & ~(1 << t)
#else
	when(isDecided, validator.kept = validator.kept & ~(1 << t))
#endif
}
