// Package placement plans moves of tablets between groups, based on their size, their load and their use. It consists of pure functions.
//
// The weight of a tablet is the mean of its share of all bytes and its share of the total load. If the total load is very low,
// only the bytes count. The weight of a group is the sum of its tablets' weights.
//
// A plan has three kinds of moves, in this order:
//
//  1. Moves that an operator has asked for: to the group of a pin, off a draining group, and those that join the parts of a predicate.
//  2. Moves that gather a bundle in one group. A bundle contains predicates that requests often use together, as long as one group can
//     bear them. The limits for a bundle that is in one group already are higher, so that small changes do not dissolve it.
//  3. Moves that balance the groups, from a heavy group to the lightest one. Such a move takes all tablets that a bundle has in the
//     group, so it never reverses a gathering. It must improve the balance by at least a threshold, alone or together with other small
//     moves. It reduces the sum of the squared group weights. So as long as sizes and load do not change, it is never reversed.
package placement
