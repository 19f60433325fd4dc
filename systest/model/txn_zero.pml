/* Zero: its replicated state, and the memory of two nodes that can lead. */

#define MAX_EVENTS (TXNS + FAULTS + 2 * FENCES)

typedef Event { mtype kind; byte txn; byte ts; Tablet tablet }
typedef Stream { byte length; Event events[MAX_EVENTS] }

/* The replicated state. An entry is durable and applied in one step. */
byte tsBound = 1;
byte decided;
byte hasOutcome;      /* set of transactions */
byte outcome[TXNS];   /* commit timestamp, or 0 */
byte lastCommitTs[2]; /* by conflict key */
Tablet placement;
Stream streams[2];

/* The state of Raft. A node that has lost the leadership never notices it; if it did, it would only refuse requests. */
bit leader;
byte failovers = FAILOVERS;

typedef Node {
	byte firstTs, next, maxCommitTs; /* next is 0 before its first term */

	/* The entry that the commit queue is proposing. */
	mtype kind;
	byte txn, ts, epoch;
	bit isRefused
}
Node nodes[2];

#define node nodes[n]

#include "txn_validation.pml"

/* The turns of a careless transaction, in the memory of each node. Its requests 0 and 1 are mutations. */
#ifdef FIRST_MUTATION
#define THE_COMMIT 2

typedef Turns { byte holders; byte groups; bit isClosed }
Turns turns[2];
bit isIncomplete; /* the commit request has an invalid epoch, because the shares do not add up */

#define reset_turns(n) turns[n].holders = 0; turns[n].groups = 0; turns[n].isClosed = false

#ifdef NO_TURN_CHECK
#define holdsTurn true
#else
#define holdsTurn has(turns[n].holders, THE_COMMIT)
#endif

#define check_turn(t) when(t == 0, when(holdsTurn, turns[n].isClosed = true); node.isRefused = !holdsTurn || isIncomplete)
#else
#define reset_turns(n) skip
#define check_turn(t) skip
#endif

inline begin_term(n) {
	leader = n;
#ifdef NO_TIMESTAMP_LEASE
	tsBound = decided + 1;
#endif
	nodes[n].firstTs = tsBound; nodes[n].next = tsBound; nodes[n].maxCommitTs = tsBound - 1;
	decided = max(decided, tsBound - 1);
	tsBound = tsBound + TERM_TIMESTAMPS;
	reset_turns(n);
	begin_validation(n)
}

inline allocate(n, timestamp) {
	assert(nodes[n].next < nodes[n].firstTs + TERM_TIMESTAMPS);
	timestamp = nodes[n].next;
	nodes[n].next++
}

#define isIdle(n) (nodes[n].next != 0 && nodes[n].kind == 0)

/* enqueue gives a request its commit timestamp. The node may have lost the leadership. */
inline enqueue(n, request) {
	allocate(n, nodes[n].ts);
	nodes[n].kind = request; nodes[n].maxCommitTs = nodes[n].ts
}

inline clear_proposal() {
	node.kind = 0; node.txn = 0; node.ts = 0; node.epoch = 0; node.isRefused = false
}

/* If isRepeated is set, the request remains in the network and can arrive again. */
inline receive_commit(t, isRepeated) {
	d_step {
		t < TXNS && isIdle(n) && txns[t].isRequested && txns[t].startTs < node.next && faults >= isRepeated ->
		faults = faults - isRepeated;
		txns[t].isRequested = isRepeated;
		enqueue(n, COMMIT);
		node.txn = t;
		check_turn(t);
		validate(t);
#ifdef NO_LOG_BEFORE_RESPONSE
		when(txns[t].acknowledgedTs == 0 && !has(hasOutcome, t), txns[t].acknowledgedTs = node.ts)
#endif
	}
}

/* A client that has lost a response, or a group that finds the transaction idle, can request an abort at any time. */
inline receive_abort(t) {
	d_step {
		t < TXNS && n == leader && isIdle(n) && txns[t].groups != 0 && faults > 0 ->
		faults--;
		enqueue(n, ABORT);
		node.txn = t
	}
}

inline emit(g, eventKind, eventTxn, eventTs) {
	k = streams[g].length;
	streams[g].events[k].kind = eventKind; streams[g].events[k].txn = eventTxn; streams[g].events[k].ts = eventTs;
	when(eventKind == TABLET, copyTablet(streams[g].events[k].tablet, placement));
	streams[g].length++
}

inline emit_decision(t, commitTs) {
	for (j : 0 .. 1) { when(has(txns[t].groups, j), emit(j, DECISION, t, commitTs)) }
	skip
}

#ifdef NO_OUTCOMES
#define isKnown(t) false
#else
#define isKnown(t) has(hasOutcome, t)
#endif

#ifdef NO_COMMIT_ORDER
#define isInOrder true
#else
#define isInOrder (node.ts > decided)
#endif

#ifdef NO_EPOCH_CHECK
#define hasValidEpoch(t) true
#else
#define hasValidEpoch(t) (!has(txns[t].keys, 0) || txns[t].epoch == placement.epoch && !placement.isFenced)
#endif

#ifdef NO_CONFLICT_KEYS
#define conflicts(t, key) false
#else
#define conflicts(t, key) (has(txns[t].keys, key) && lastCommitTs[key] > txns[t].startTs)
#endif

inline decide(t) {
	if
	:: isKnown(t) ->
		reached(repeated_request);
		when(outcome[t] == 0 || node.kind == ABORT, emit_decision(t, 0))
	:: else ->
		hasOutcome = hasOutcome | 1 << t;
		outcome[t] = 0;
		if /* within a step, the first true condition counts */
		:: node.kind == ABORT -> reached(abort)
		:: !isInOrder -> reached(late_proposal)
		:: node.isRefused -> reached(refusal)
		:: !hasValidEpoch(t) -> reached(stale_epoch)
		:: conflicts(t, 0) || conflicts(t, 1) -> reached(conflict)
		:: else ->
			outcome[t] = node.ts;
			for (j : 0 .. 1) { when(has(txns[t].keys, j), lastCommitTs[j] = node.ts) }
			/* The earliest moment of the response is the worst case. */
			when(txns[t].acknowledgedTs == 0, txns[t].acknowledgedTs = node.ts);
			reached(commit);
			when(txns[t].startTs < node.firstTs, reached(commit_across_failover));
			when(placement.owner == 1 && has(txns[t].keys, 0), reached(commit_after_cutover));
			when(has(SERIALIZABLE, t), reached(serializable_commit))
		fi;
		emit_decision(t, outcome[t])
	fi;
	decided = max(decided, node.ts)
}

/* Raft does not forward proposals. But a node that is elected again can still propose an entry of its earlier term. */
inline apply_commit() {
	d_step {
		n == leader && (node.kind == COMMIT || node.kind == ABORT) ->
		i = node.txn;
		decide(i);
		record(i, true);
		clear_proposal()
	}
}

inline drop_proposal() {
	d_step {
		node.kind != 0 && (n != leader || faults > 0) ->
		when(n == leader, faults--);
		when(node.kind == COMMIT, i = node.txn; record(i, false));
		clear_proposal()
	}
}

inline fail_over() {
	d_step { n != leader && failovers > 0 -> failovers--; begin_term(n) }
}

proctype zero(bit n) {
	do
	:: receive_commit(0, false) :: receive_commit(1, false) :: receive_commit(0, true) :: receive_commit(1, true)
	:: receive_abort(0) :: receive_abort(1)
	:: track_earlier()
	:: evict_reads(0) :: evict_reads(1)
	:: apply_commit()
	:: drop_proposal()
	:: fail_over()
	od
}
