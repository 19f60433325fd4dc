// Package vitals keeps the measurements of all nodes for the last hour, and the events that follow from them, for operators.
//
// Each node takes a sample every few seconds (Report), and sends it to all Zeros (Zeros), so that the history survives the loss of one.
// A Zero keeps the samples in memory (Store), and nothing of them is replicated. Reading needs no leader and no quorum. Zeros of version
// 0.1.0 refuse samples, which has no other effect. All types are safe for concurrent use.
package vitals
