// Package placement plans moves of tablets between groups, based on their size and load. It consists of pure functions.
//
// The weight of a tablet is the mean of its share of all bytes and its share of the total load. If the total load is very low,
// only the bytes count. The weight of a group is the sum of its tablets' weights.
//
// Tablets of draining groups move first, to the lightest group. Every other move goes from the heaviest to the lightest group. It must
// improve the balance by at least a threshold, alone or together with other small moves. It reduces the sum of the squared group
// weights. So as long as sizes and load do not change, it is never reversed.
package placement
