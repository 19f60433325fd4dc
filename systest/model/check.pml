/* Definitions that both models use. */

/* CHECK is the set of properties that a run checks. */
#ifndef CHECK
#define CHECK 255
#endif

bool violated;

/* check fails the run if the condition of a property is false. */
#define check(property, condition) violated = (CHECK & (property)) && !(condition); assert(!violated)

/* reached prints a goal when the search first arrives there. It does not change the state. */
#define reached(goal) c_code { static int seen; if (!seen) { seen = 1; puts("reached " #goal); } }

/* when executes statements if a condition is true, and never blocks. */
#define when(condition, ...) if :: (condition) -> __VA_ARGS__ :: else fi

#define max(a, b) ((a) > (b) -> (a) : (b))
#define has(set, element) (((set) >> (element)) & 1)

/* Loop variables and intermediate results. They have no meaning outside a step. */
hidden byte i, j, k, result;
