/* The move of x from group 0 to group 1. It has begun in the first state, and its base is 0. */

byte fences = FENCES;
byte fenceTs, fenceEpoch; /* Zero's last response to a request for a fence */
byte completeTs;          /* the destination has the versions up to this timestamp */
byte cutoverEpoch;        /* epoch in the request for the cutover that is in the network, or 0 */

#ifdef NO_SOURCE_WAIT
#define canExport(ts) true
#else
#define canExport(ts) (groups[0].watermark >= ts)
#endif

inline copy_round(isDue, maxTs) {
	d_step {
		isDue && groups[1].tablet.owner == 0 && completeTs < maxTs && groups[1].watermark >= maxTs && canExport(maxTs) ->
		for (i : 0 .. TXNS - 1) { when(version(0, 0, i) > completeTs && version(0, 0, i) <= maxTs, version(1, 0, i) = version(0, 0, i)) }
		completeTs = maxTs
	}
}

inline request_fence() {
	d_step { isIdle(leader) && fences > 0 && placement.owner == 0 && !placement.isFenced -> fences--; enqueue(leader, FENCE) }
}

/* Zero lifts a fence that lasts too long. */
inline request_unfence() {
	d_step { isIdle(leader) && placement.isFenced && fences > 0 -> enqueue(leader, UNFENCE); nodes[leader].epoch = placement.epoch }
}

#ifdef NO_FINAL_ROUND
#define isCopied true
#else
#define isCopied (completeTs >= fenceTs)
#endif

inline send_cutover() {
	d_step { fenceEpoch != 0 && isCopied -> cutoverEpoch = fenceEpoch; fenceEpoch = 0; fenceTs = 0 }
}

inline receive_cutover() {
	d_step { isIdle(leader) && cutoverEpoch != 0 -> enqueue(leader, CUTOVER); nodes[leader].epoch = cutoverEpoch; cutoverEpoch = 0 }
}

#define step nodes[leader]

#ifdef NO_CUTOVER_EPOCH
#define isOfThisFence placement.isFenced
#else
#define isOfThisFence (placement.isFenced && step.epoch == placement.epoch)
#endif

inline set_tablet(fenced) {
	placement.isFenced = fenced; placement.epoch++;
	emit(0, TABLET, 0, decided); emit(1, TABLET, 0, decided)
}

inline apply_move() {
	d_step {
		step.kind == FENCE || step.kind == UNFENCE || step.kind == CUTOVER ->
		decided = max(decided, step.ts);
		if
		:: step.kind == FENCE && placement.owner == 0 && !placement.isFenced ->
			set_tablet(true); fenceTs = decided; fenceEpoch = placement.epoch
		:: step.kind == UNFENCE && placement.isFenced && step.epoch == placement.epoch ->
			set_tablet(false); reached(lifted_fence)
		:: step.kind == CUTOVER && isOfThisFence ->
			placement.owner = 1; placement.cutoverTs = decided; set_tablet(false);
			reached(cutover);
			when(failovers < FAILOVERS, reached(cutover_after_failover))
		:: else -> when(step.kind == CUTOVER, reached(refused_cutover))
		fi;
		step.kind = 0; step.ts = 0; step.epoch = 0
	}
}

proctype mover() {
	do
	:: copy_round(completeTs == 0 && fences == FENCES, groups[1].watermark) /* one round before the fence */
	:: request_fence()
	:: copy_round(true, fenceTs)
	:: request_unfence()
	:: send_cutover()
	:: receive_cutover()
	:: apply_move()
	od
}
