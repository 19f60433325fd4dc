// Package model contains Promela models of the transaction protocol and of the lease of a home, and the tests that check them with spin
// (Holzmann, "The model checker SPIN", 1997). docs/models.md describes the models.
//
// Only the quick scenarios run by default. All run with TEST_LONG=1, as in make test-models.
package model
