// Package shapes sums up the queries of an Alpha by their shape, which is their text without values.
//
// Finding a shape costs about as much as parsing the query. So a Table counts only the first queries of each second exactly. Of further
// ones it takes a random sample, with weights that keep the sums unbiased. A Table is safe for concurrent use.
package shapes
