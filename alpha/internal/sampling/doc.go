// Package sampling finds the predicates that requests use together, so that Zero can place them in one group.
//
// A Sampler examines a few hundred requests between two reports, whatever their rate. Any other request costs it a random number, or a
// single atomic load while it is off. Its memory is limited, because it ignores requests with very many predicates.
package sampling
