package workload

import (
	"fmt"
	"slices"

	"github.com/dgraph-io/dgo/v250"

	"dragg/systest/depgraph"
	"dragg/systest/history"
)

// isolation is the level of isolation that a workload requests and checks. The zero value is snapshot isolation, which needs no request.
type isolation struct{ isSerializable bool }

// level returns the level for the checker.
func (i isolation) level() depgraph.Isolation {
	if i.isSerializable {
		return depgraph.Serializable
	}
	return depgraph.Snapshot
}

// name returns the name of a workload at this level.
func (i isolation) name(workload string) string {
	if i.isSerializable {
		return workload + "-serializable"
	}
	return workload
}

// prefix returns the start of the predicates of a workload at this level.
func (i isolation) prefix(workload string) string {
	if i.isSerializable {
		return "serial_" + workload
	}
	return workload
}

// begin returns a new transaction. Half of the serializable ones send each request to a random Alpha, and half of them name their level
// only in the first request.
func (i isolation) begin(c *Client) *transaction {
	r := &route{DgraphClient: c.alpha().GetAPIClients()[0], client: c}
	if i.isSerializable {
		r.level, r.isRoaming, r.repeatsLevel = depgraph.Serializable, c.RNG.IntN(2) == 0, c.RNG.IntN(2) == 0
	}
	//lint:ignore SA1019 no other constructor accepts an api.DgraphClient
	return &transaction{Txn: dgo.NewDgraphClient(r).NewTxn(), route: r}
}

// Writers returns the numbers of committed and of failed transactions that tried to write.
func Writers(txns []*depgraph.Txn) (committed, failed int) {
	for _, t := range txns {
		if !slices.ContainsFunc(t.Ops, func(op depgraph.Op) bool { return op.Does == depgraph.Write || op.Does == depgraph.Append }) {
			continue
		}
		switch t.Outcome {
		case history.OK:
			committed++
		case history.Fail:
			failed++
		}
	}
	return committed, failed
}

// checkCommits returns a violation if less than a tenth of at least 100 writers have committed. A database that aborts all writers is
// serializable, too.
func (i isolation) checkCommits(name string, txns []*depgraph.Txn) []string {
	if committed, failed := Writers(txns); i.isSerializable && committed+failed >= 100 && 9*committed < failed {
		return []string{fmt.Sprintf("only %d of %d writers of %s have committed", committed, committed+failed, name)}
	}
	return nil
}

// check runs a checker of package depgraph at this level, and checks that enough writers have committed.
func (i isolation) check(txns []*depgraph.Txn, checker func([]*depgraph.Txn, depgraph.Isolation) (*depgraph.Report, error)) (
	violations []string, summary string,
) {
	violations, summary = convertReport(checker(txns, i.level()))
	committed, failed := Writers(txns)
	summary += fmt.Sprintf("; %d of %d writers committed", committed, committed+failed)
	return append(violations, i.checkCommits("the workload", txns)...), summary
}
