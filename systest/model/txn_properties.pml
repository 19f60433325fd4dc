/* The properties of txn.pml. They are checked in every state, for all transactions a and b and each key. */

#define ATOMICITY 1
#define DURABILITY 2
#define STRONG_SNAPSHOTS 4
#define FIRST_COMMIT_WINS 8
#define SERIALIZABILITY 16
#define SEALED_MARKS 32
#define WHOLE_TRANSACTIONS 64
#define ORDERED_MUTATIONS 128

#define commits(t, key) (outcome[t] != 0 && has(txns[t].keys, key))
#define hasSeen(t, key) has(txns[t].read, key)
#define holder ownerOf(placement, k)

inline check_transaction(a) {
	/* A group stores only what the decision covers, at the commit timestamp. */
	check(ATOMICITY, version(0, k, a) == 0 || commits(a, k) && version(0, k, a) == outcome[a]);
	check(ATOMICITY, version(1, k, a) == 0 || commits(a, k) && version(1, k, a) == outcome[a]);
	/* The owner of a tablet has each acknowledged write: stored, or pending until its watermark reaches the commit. */
	check(DURABILITY, txns[a].acknowledgedTs == 0 || outcome[a] == txns[a].acknowledgedTs);
	check(DURABILITY, !commits(a, k) || version(holder, k, a) == outcome[a] ||
		has(groups[holder].pending[a], k) && groups[holder].watermark < outcome[a])
}

inline check_pair(a, b) {
	/* If a has seen one write of b, it sees the other one, or a later version. */
	check(ATOMICITY, !(commits(b, k) && hasSeen(a, k) && txns[a].seenTs[1 - k] == outcome[b]) || txns[a].seenTs[k] >= outcome[b]);
	/* A snapshot contains every commit up to its timestamp, also one that is decided later, and every acknowledged commit. */
	check(STRONG_SNAPSHOTS, !(commits(b, k) && hasSeen(a, k) && (outcome[b] <= txns[a].startTs || has(txns[a].earlier, b))) ||
		txns[a].seenTs[k] >= outcome[b]);
	/* Concurrent transactions do not both write a key. */
	check(FIRST_COMMIT_WINS, !(version(holder, k, a) != 0 && version(holder, k, b) > txns[a].startTs && version(holder, k, b) <= outcome[a]));
	/* What a serializable writer has read is still the newest version at its commit timestamp. */
	check(SERIALIZABILITY, !(has(SERIALIZABLE, a) && hasSeen(a, k) && commits(b, k) && outcome[b] <= outcome[a]) ||
		txns[a].seenTs[k] >= outcome[b]);
	/* A transaction that started before a seal does not write the mark after it. */
	check(SEALED_MARKS, !(has(keysOf(a, SEALS), k) && commits(b, k) && txns[b].startTs < outcome[a] && outcome[a] < outcome[b]))
}

#ifdef FIRST_MUTATION
/* A commit has all acknowledged mutations, and no part of a mutation. Of two acknowledged mutations, one has seen the other. */
inline check_careless() {
	check(WHOLE_TRANSACTIONS, outcome[0] == 0 || (acknowledged & ~careless.keys) == 0 && isWhole(0) && isWhole(1));
	check(ORDERED_MUTATIONS, phase[0] != SENT || phase[1] != SENT || hasSeenOther[0] || hasSeenOther[1]);
	when(outcome[0] != 0 && acknowledged == XY, reached(commit_of_all_mutations));
	when(isIncomplete, reached(incomplete_shares))
}
#endif

proctype properties() {
	do
	:: d_step {
		for (k : 0 .. 1) {
			for (i : 0 .. TXNS - 1) {
				check_transaction(i);
				for (j : 0 .. TXNS - 1) { when(i != j, check_pair(i, j)) }
			}
		}
#ifdef FIRST_MUTATION
		check_careless();
#endif
		skip
	}
	od
}
