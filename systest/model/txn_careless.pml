/*
 * A careless client of transaction 0, and the turns that Zero keeps for it (decision 26).
 *
 * The client sends its mutations and its commit in any order or at the same time, each to another Alpha. The commit names any groups, as
 * an old token or wrong predicates do. It can be repeated. An Alpha fails if its next step never happens.
 */

#define mutationKeys(r) (r == 0 -> FIRST_MUTATION : SECOND_MUTATION)
#define careless txns[0]

mtype = { HAS_TURN, SENT };

mtype phase[3];      /* by request; 0 before it takes the turn */
byte done[2];        /* set of the keys that each mutation has prewritten */
byte toClose;        /* set of the groups that the commit must still close */
bit isInherited;     /* the commit has taken its turn from a later leader than that of the start timestamp */

/* Only the properties use these variables. */
byte acknowledged;   /* set of the keys of the acknowledged mutations */
bit hasSeenOther[2]; /* the other mutation was complete when this one took its turn */

#define groupsOf(keys) (has(keys, 0) | has(keys, 1) << GROUP_OF_Y)

#ifdef NO_TURN_WAIT
#define isFree(r) (turns[n].holders == 0 || r != THE_COMMIT && !has(turns[n].holders, THE_COMMIT))
#else
#define isFree(r) (turns[n].holders == 0)
#endif

#define canTake(r) (careless.startTs != 0 && careless.startTs < node.next && phase[r] == 0 && !has(hasOutcome, 0) && isFree(r))

#ifdef NO_CLOSED_TURNS
#define isWritable true
#else
#define isWritable !turns[n].isClosed
#endif

inline take_turn(n, r) {
	d_step {
		mutationKeys(r) != 0 && canTake(r) && isWritable ->
		turns[n].holders = turns[n].holders | 1 << r;
		phase[r] = HAS_TURN;
		hasSeenOther[r] = done[1 - r] == mutationKeys(1 - r)
	}
}

inline write_in_turn(r, key) {
	d_step {
		phase[r] == HAS_TURN && has(mutationKeys(r) & ~done[r], key) && !has(groups[ownerOf(placement, key)].closed, 0) ->
		i = ownerOf(placement, key);
		groups[i].pending[0] = groups[i].pending[0] | 1 << key;
		done[r] = done[r] | 1 << key;
		careless.epoch = placement.epoch
	}
}

#ifdef NO_TURN_CONFIRMATION
#define confirmsTurn(n) true
#else
#define confirmsTurn(n) (n == leader)
#endif

/* The Alpha acknowledges the mutation after this step. */
inline end_turn(n, r) {
	d_step {
		has(turns[n].holders, r) && done[r] == mutationKeys(r) && confirmsTurn(n) ->
		turns[n].holders = turns[n].holders & ~(1 << r);
		turns[n].groups = turns[n].groups | groupsOf(done[r]);
		phase[r] = SENT;
		acknowledged = acknowledged | done[r]
	}
}

/* named is the set of groups that the client passes. */
inline begin_commit(n, named) {
	d_step {
		canTake(THE_COMMIT) ->
		turns[n].holders = 1 << THE_COMMIT;
		phase[THE_COMMIT] = HAS_TURN;
		isInherited = careless.startTs < node.firstTs;
#ifdef NO_GROUPS_AT_ZERO
		toClose = named
#else
		toClose = named | turns[n].groups;
#ifndef NO_ALL_GROUPS
		when(isInherited, toClose = 3)
#endif
#endif
	}
}

inline close_group(g) {
	d_step {
		has(toClose, g) ->
		toClose = toClose & ~(1 << g);
		groups[g].closed = groups[g].closed | 1;
		when(groups[g].pending[0] != 0, careless.keys = careless.keys | groups[g].pending[0]; careless.groups = careless.groups | 1 << g)
	}
}

/* The shares add up to 0 if the commit has all keys of each mutation, or none. */
#define isWhole(r) ((careless.keys & mutationKeys(r)) == 0 || (careless.keys & mutationKeys(r)) == mutationKeys(r))

inline send_commit() {
	d_step {
		phase[THE_COMMIT] == HAS_TURN && toClose == 0 ->
#ifndef NO_SHARES
		isIncomplete = isInherited && !(isWhole(0) && isWhole(1));
#endif
		isInherited = false;
		phase[THE_COMMIT] = SENT;
		careless.isRequested = true
	}
}

/* An Alpha that waits for the decision in vain ends the turn, although its request may still arrive. */
inline end_commit_turn(n) {
	d_step { phase[THE_COMMIT] == SENT && has(turns[n].holders, THE_COMMIT) -> turns[n].holders = 0 }
}

/* The model has room for one commit request. So the client repeats the commit only after the earlier request has left the system. */
inline repeat_commit() {
	d_step {
		phase[THE_COMMIT] == SENT && !careless.isRequested && !has(hasOutcome, 0) && nodes[0].kind == 0 && nodes[1].kind == 0 &&
		!has(turns[0].holders | turns[1].holders, THE_COMMIT) && faults > 0 ->
		faults--;
		phase[THE_COMMIT] = 0; careless.keys = 0; careless.groups = 0; isIncomplete = false;
		reached(repeated_commit)
	}
}

proctype careless_client() {
	byte t = 0;
	do
	:: start(0)
	:: take_turn(0, 0) :: take_turn(0, 1) :: take_turn(1, 0) :: take_turn(1, 1)
	:: write_in_turn(0, 0) :: write_in_turn(0, 1) :: write_in_turn(1, 1)
	:: end_turn(0, 0) :: end_turn(0, 1) :: end_turn(1, 0) :: end_turn(1, 1)
	:: begin_commit(0, 0) :: begin_commit(0, 1) :: begin_commit(0, 2) :: begin_commit(1, 0) :: begin_commit(1, 1) :: begin_commit(1, 2)
	:: close_group(0) :: close_group(1)
	:: send_commit()
	:: end_commit_turn(0) :: end_commit_turn(1)
	:: repeat_commit()
	od
}
