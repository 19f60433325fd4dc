// Package site exchanges changes with other sites. A site is a cluster that takes reads and writes at local speed, and holds the
// same data as the others once it has received the same commits.
//
// The leader of the first group has a link to each neighbor. A link pulls a window: the last write of each value and edge that the
// neighbor has committed in an interval. It merges the window in one transaction, in which the write with the larger stamp wins;
// see posting.LostWrite. The same transaction stores up to which timestamp this site has received the commits of each site (State).
// So a window is merged exactly once, and a reader sees it completely or not at all.
//
// A site also passes on the changes that it has merged. So changes reach every site of a connected topology, in causal order.
//
// Neighbors compare their data regularly (comparer). A home that the others can replace writes only under a lease (leaseKeeper).
package site
