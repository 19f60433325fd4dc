// Package scale measures Zero with many nodes and tablets. It runs the real Zero, with its log, its event streams and the
// rebalancer. The Alphas are models: they receive their event stream, acknowledge it, report sizes and loads, and take some time to
// copy a tablet.
//
// The test runs in a bubble of package testing/synctest, so that hours of the cluster take seconds. Only the processor time is real.
// docs/benchmarks.md contains the results.
package scale
