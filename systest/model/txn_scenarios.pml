/*
 * The scenarios of txn.pml. READS, WRITES and SEALS list a set of keys for each transaction. SERIALIZABLE is a set of transactions.
 * LATE_WRITES are written by requests whose responses the client does not await. FENCES is the number of attempts to move x from
 * group 0 to group 1. With FIRST_MUTATION and SECOND_MUTATION, which are sets of keys, the first transaction has a careless client.
 */
#define X 1
#define Y 2
#define XY 3

#if defined(LOST_MESSAGES)
#define TXNS 3
#define WRITES XY, Y, 0
#define READS 0, 0, XY
#define FAULTS 1

#elif defined(LATE_WRITE)
#define WRITES X, Y, 0
#define LATE_WRITES Y, 0, 0
#define READS 0, XY, 0
#define GROUP_OF_Y 0
#define FAULTS 2

#elif defined(FAILOVER)
#define TXNS 3
#define WRITES XY, Y, 0
#define READS 0, 0, XY
#define FAILOVERS 1

#elif defined(REELECTION)
#define WRITES XY, 0, 0
#define READS 0, XY, 0
#define FAILOVERS 2
#define FAULTS 1

#elif defined(MOVE)
#define TXNS 3
#define WRITES XY, X, 0
#define READS 0, 0, XY
#define FENCES 1

#elif defined(LIFTED_FENCE)
#define WRITES X, 0, 0
#define READS 0, X, 0
#define FENCES 2

#elif defined(MOVE_AND_FAILOVER)
#define WRITES XY, 0, 0
#define READS 0, XY, 0
#define FENCES 1
#define FAILOVERS 1
#define FAULTS 1

#elif defined(WRITE_SKEW)
#define WRITES Y, X, 0
#define READS X, Y, 0
#define SERIALIZABLE 3
#define FAILOVERS 1
#define FAULTS 1

#elif defined(REPEATED_VALIDATION)
#define WRITES Y, X, 0
#define READS X, Y, 0
#define SERIALIZABLE 3
#define FAULTS 2

#elif defined(MIXED_ISOLATION)
#define WRITES Y, X, 0
#define READS X, 0, 0
#define SERIALIZABLE 1
#define FAILOVERS 2
#define FAULTS 1

#elif defined(VALIDATED_MOVE)
#define WRITES Y, X, 0
#define READS X, 0, 0
#define SERIALIZABLE 1
#define FENCES 1
#define FAILOVERS 1

#elif defined(SEAL)
/* The first transaction deletes the graph node y, and x stands for its incoming edges. The second one adds such an edge. */
#define WRITES Y, X, 0
#define READS X, 0, 0
#define SEALS X, 0, 0
#define SERIALIZABLE 1
#define FAILOVERS 1
#define FAULTS 1

#elif defined(CARELESS_CLIENT)
#define FIRST_MUTATION X
#define SECOND_MUTATION Y
#define WRITES 0, X, 0
#define READS 0, 0, 0

#elif defined(CARELESS_FAILOVER)
#define FIRST_MUTATION X
#define SECOND_MUTATION Y
#define WRITES 0, 0, 0
#define READS 0, 0, 0
#define FAILOVERS 2
#define FAULTS 1

#elif defined(HALF_MUTATION)
#define FIRST_MUTATION XY
#define SECOND_MUTATION 0
#define WRITES 0, 0, 0
#define READS 0, 0, 0
#define FAILOVERS 1
#define FAULTS 1

#else
#error "choose a scenario, such as -DLOST_MESSAGES"
#endif

#ifndef TXNS
#define TXNS 2
#endif
#ifndef LATE_WRITES
#define LATE_WRITES 0, 0, 0
#endif
#ifndef SEALS
#define SEALS 0, 0, 0
#endif
#ifndef SERIALIZABLE
#define SERIALIZABLE 0
#endif
#ifndef GROUP_OF_Y
#define GROUP_OF_Y 1
#endif
#ifndef FAULTS
#define FAULTS 0
#endif
#ifndef FAILOVERS
#define FAILOVERS 0
#endif
#ifndef FENCES
#define FENCES 0
#endif

#define element(t, a, b, c) (t == 0 -> a : (t == 1 -> b : c))
#define keysOf(t, list) element(t, list)
