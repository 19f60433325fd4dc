/*
 * Transactions: prewrite, decision, event stream and watermark, with failovers of Zero and a move. docs/models.md describes the model,
 * and maps each step to its function.
 *
 * There are two groups and two tablets. Each tablet has one key, x or y. Each step is atomic, and any step that is possible can be the
 * next one. A message is lost if its step never happens.
 */
#include "check.pml"
#include "txn_scenarios.pml"

/* Timestamps that a leader leases in its term. They suffice for every scenario. */
#define TERM_TIMESTAMPS 20

/* Kinds of requests to Zero, and of its events. */
mtype = { COMMIT, ABORT, FENCE, UNFENCE, CUTOVER, DECISION, TABLET };

/* Tablet is the tablet of x. That of y never changes. */
typedef Tablet { bit owner; bit isFenced; byte epoch = 1; byte cutoverTs }

#define copyTablet(to, from) to.owner = from.owner; to.isFenced = from.isFenced; to.epoch = from.epoch; to.cutoverTs = from.cutoverTs
#define ownerOf(tablet, key) (key == 0 -> tablet.owner : GROUP_OF_Y)

typedef Txn {
	byte startTs, maxCommitTs;
	byte read, prewritten; /* sets of the keys for which the client has a response */
	byte groups;           /* set of the groups to which it has written */
	byte keys;             /* conflict keys and marks in its commit request */
	byte epoch;            /* under which it has written x */
	bit isTracked;         /* a Zero has confirmed that it keeps the read set; otherwise, the commit request has it */
	bit isRequested;       /* the commit request is in the network */

	/* Only the properties use these fields. */
	byte acknowledgedTs;   /* commit timestamp that the client may have received */
	byte earlier;          /* set of the transactions that were acknowledged before its start */
	byte seenTs[2]         /* version that it has read, by key */
}
Txn txns[TXNS];

#define me txns[t]
#define hasRead (me.startTs != 0 && me.read == keysOf(t, READS))

/* faults is the number of requests that may still be repeated, dropped by Raft, or aborted. */
byte faults = FAULTS;

#include "txn_zero.pml"
#include "txn_group.pml"
#include "txn_move.pml"
#include "txn_client.pml"
#ifdef FIRST_MUTATION
#include "txn_careless.pml"
#endif
#include "txn_properties.pml"

init {
	atomic {
		begin_term(0);
		run zero(0); run group(0);
#ifdef FIRST_MUTATION
		run careless_client();
#else
		run client(0);
#endif
		when(keysOf(1, READS) | keysOf(1, WRITES), run client(1));
		run properties();
		when(TXNS > 2, run client(2));
		when(GROUP_OF_Y == 1 || FENCES > 0, run group(1));
		when(FAILOVERS > 0, run zero(1));
		when(FENCES > 0, run mover())
	}
}
