// Package peers connects an Alpha to the other members of its group and to the other groups.
//
// Peers sends writes to the leader of the group that serves a predicate, and reads to any member of that group. A Reader runs the
// tasks of a query on all groups, Forward sends a whole request to one group, and an Inspector examines data before a schema change.
// NewService and NewRequestService return the services for the corresponding requests of other Alphas.
//
// A call is repeated while no member responds or an election is in progress, for at most eight seconds. A call that must not be
// executed twice is repeated only if it was not executed. All types except WriteSet and Reader are safe for concurrent use.
package peers
