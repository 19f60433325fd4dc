// Package vectorcode estimates distances between vectors from codes of one bit per component.
//
// A [Coder] subtracts a common center from a vector, rotates the difference at random, and keeps only the signs, the length and one
// factor. A code of 384 components has 56 bytes instead of 1,536. The estimates have no bias and a known error, so a search reads only
// the vectors that may be among the nearest. The method is RaBitQ (Gao and Long, "RaBitQ: Quantizing High-Dimensional Vectors with a
// Theoretical Error Bound for Approximate Nearest Neighbor Search", SIGMOD 2024).
//
// [Coder.Train] finds the [Centers] of clusters. Codes that are relative to the center of their cluster are more precise, and a search can
// skip the clusters that are far from the query.
//
// Comparisons with centers use AVX2 if the processor has it. The results differ from those of other processors only by rounding.
//
// A Coder, Centers and a [Query] may be used concurrently. Codes are never stored: they depend on the Coder.
package vectorcode
