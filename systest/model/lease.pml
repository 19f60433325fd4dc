/*
 * The lease of a home between sites. docs/models.md describes the model, and maps each step to its function.
 *
 * Every site is a neighbor of all others, and one home writes all predicates. A message is lost if its step never happens. All times
 * count down in ticks, so a run can last for any time.
 */
#include "check.pml"

/* Properties. */
#define SINGLE_HOME 1

/* Scenarios. CHANGES is the number of new topologies, and LEASE the duration of a lease. */
#if defined(HOME_FAILOVER)
#define SITES 3
#define CHANGES 2
#define LEASE 1
#elif defined(FOUR_SITES)
#define SITES 4
#define CHANGES 1
#define LEASE 3
#elif defined(PLANNED_CHANGE)
#define SITES 3
#define CHANGES 2
#define LEASE 1
#define OPERATOR
#else
#error "choose a scenario, such as -DHOME_FAILOVER"
#endif

#define MAJORITY (SITES / 2 + 1)
#define AHEAD 1 /* time by which timestamps can be ahead of the clock */
#ifdef NO_MARGIN
#define HANDOVER LEASE
#else
#define HANDOVER (LEASE + AHEAD)
#endif
#define NONE 255

/* homeOf contains the home of each version of the topology. Site 0 is the home of version 0. */
byte homeOf[CHANGES + 1];
byte versions = 1; /* set of the versions that exist */

typedef Site {
	byte topology;     /* version in the log of the site's Zero */
	byte published;    /* version in the site's state, under which its links and its lease keeper run */
	bit hasHomes;      /* State.Homes is the fingerprint of this version: the handover is complete */
	byte informed;     /* set of the sites whose state, as it has arrived here, has at least this version */
	byte handoverLeft = NONE;
	byte probeLeft;    /* rest of the lease that the probe in flight would give; 0 without a probe */
	bit isConfirmed;   /* a neighbor has confirmed this probe */
	byte leaseLeft;
	bit isWriting;     /* a commit request is in flight */
	byte writeVersion; /* the topology under which it was authorized */
	byte writeLeft     /* rest of its lease */
}
Site sites[SITES];

/* The newest topology under which a site has committed, and this site. Only the property uses them. */
byte lastVersion, lastWriter;

#define me sites[s]
#define isKeeper (homeOf[me.published] == s)
#define countDown(t) when(t > 0 && t != NONE, t--)

inline tick() {
	for (i : 0 .. SITES - 1) {
		countDown(sites[i].handoverLeft); countDown(sites[i].probeLeft); countDown(sites[i].leaseLeft); countDown(sites[i].writeLeft);
		when(sites[i].probeLeft == 0, sites[i].isConfirmed = false)
	}
	skip /* a step must not end with a loop */
}

/* Versions come from clocks that may differ, so a site can create any unused version above its own. */
#define canCreate(v) (v <= CHANGES && v > me.topology && !has(versions, v))

inline create(v, home) {
	versions = versions | 1 << v;
	homeOf[v] = home;
	me.topology = v
}

/* Any site may replace the home at any time. This includes all outcomes of the vote. */
inline replace_home(v) {
	d_step { canCreate(v) && !isKeeper -> create(v, s) }
}

inline apply_topology(v, home) {
	d_step { canCreate(v) -> create(v, home) }
}

inline adopt(other) {
	d_step { other < SITES && sites[other].topology > me.topology -> me.topology = sites[other].topology }
}

/* The links restart under the new topology, with a new lease keeper. */
inline publish() {
	d_step {
		me.published != me.topology ->
#ifdef NO_REPEATED_HANDOVER
		when(homeOf[me.published] != homeOf[me.topology], me.hasHomes = false);
#else
		me.hasHomes = false;
#endif
		me.published = me.topology;
		me.informed = 1 << s; me.handoverLeft = NONE; me.probeLeft = 0; me.isConfirmed = false; me.leaseLeft = 0
	}
}

/* The state of another site arrives with a window. Only a home that waits for the handover uses it. */
inline merge_state(other) {
	d_step {
		other < SITES && isKeeper && !me.hasHomes && !has(me.informed, other) && sites[other].published >= me.published ->
		me.informed = me.informed | 1 << other
	}
}

#define informedCount (has(me.informed, 0) + has(me.informed, 1) + has(me.informed, 2) + has(me.informed, 3))
#ifdef NO_MAJORITY
#define hasMajority true
#else
#define hasMajority (informedCount >= MAJORITY)
#endif

inline see_majority() {
	d_step { isKeeper && !me.hasHomes && me.handoverLeft == NONE && hasMajority -> me.handoverLeft = HANDOVER }
}

#ifdef NO_HANDOVER_DELAY
#define hasWaited (me.handoverLeft != NONE)
#else
#define hasWaited (me.handoverLeft == 0)
#endif

inline hand_over() {
	d_step {
		isKeeper && !me.hasHomes && (hasWaited || informedCount == SITES) ->
		if
		:: informedCount == SITES -> when(!hasWaited, reached(early_handover))
		:: else -> reached(handover_after_delay)
		fi;
		me.hasHomes = true; me.informed = 0; me.handoverLeft = NONE
	}
}

inline begin_probe(ahead) {
	d_step { isKeeper && me.probeLeft == 0 -> me.probeLeft = LEASE + ahead }
}

#ifdef NO_VERSION_CHECK
#define confirms(other) true
#else
#define confirms(other) (sites[other].topology <= me.published)
#endif

inline greet(other) {
	d_step { other < SITES && other != s && me.probeLeft > 0 && !me.isConfirmed && confirms(other) -> me.isConfirmed = true }
}

/* With three or four sites, one confirmation leaves no majority without one. */
inline end_probe() {
	d_step {
		me.isConfirmed ->
#ifdef NO_EARLY_TIMESTAMP
		me.probeLeft = LEASE + AHEAD;
#endif
		me.leaseLeft = max(me.leaseLeft, me.probeLeft); me.probeLeft = 0; me.isConfirmed = false
	}
}

#ifdef NO_LEASE
#define leaseOfWrite LEASE
#else
#define leaseOfWrite me.leaseLeft
#endif

inline authorize() {
	d_step {
		isKeeper && me.published == me.topology && me.hasHomes && leaseOfWrite > 0 && !me.isWriting ->
		me.isWriting = true; me.writeVersion = me.topology; me.writeLeft = leaseOfWrite
	}
}

#ifdef NO_LEASE_END
#define isInLease true
#else
#define isInLease (me.writeLeft > 0)
#endif

#ifdef NO_TOPOLOGY_CHECK
#define isOfTopology true
#else
#define isOfTopology (me.writeVersion == me.topology)
#endif

inline commit_at_home() {
	d_step {
		me.isWriting ->
		if
		:: isInLease && isOfTopology ->
			check(SINGLE_HOME, me.writeVersion >= lastVersion || lastWriter == s);
			when(me.writeVersion == 0, reached(commit));
			when(lastWriter != s, reached(commit_at_new_home));
			when(me.writeVersion >= lastVersion, lastVersion = me.writeVersion; lastWriter = s)
		:: else -> when(!isInLease, reached(lease_ended))
		fi;
		me.isWriting = false; me.writeVersion = 0; me.writeLeft = 0
	}
}

proctype site(byte s) {
	do
#ifdef OPERATOR
	:: apply_topology(1, 0) :: apply_topology(1, 1) :: apply_topology(2, 0) :: apply_topology(2, 1) :: apply_topology(2, 2)
#endif
	:: replace_home(1) :: replace_home(2)
	:: adopt(0) :: adopt(1) :: adopt(2) :: adopt(3)
	:: publish()
	:: merge_state(0) :: merge_state(1) :: merge_state(2) :: merge_state(3)
	:: see_majority()
	:: hand_over()
	:: begin_probe(0) :: begin_probe(AHEAD)
	:: greet(0) :: greet(1) :: greet(2) :: greet(3)
	:: end_probe()
	:: authorize()
	:: commit_at_home()
	od
}

init {
	atomic {
		sites[0].hasHomes = true;
		run site(0); run site(1); run site(2);
		when(SITES > 3, run site(3))
	}
	do
	:: d_step { tick() }
	od
}
