package operator

import (
	"context"
	"net/http"
	"slices"
	"time"

	"dragg/cluster/admin"
)

// showEvents prints the recent events, the newest last, as in a log.
func showEvents(ctx context.Context, o *Operation) error {
	var a admin.ClusterEvents
	if show, err := o.call(ctx, http.MethodGet, "/v1/events", nil, &a); !show {
		return err
	}
	var rows [][]any
	for _, e := range slices.Backward(a.Events) {
		rows = append(rows, []any{e.Time.Format(time.RFC3339), e.Text})
	}
	return o.printTable("TIME EVENT", rows)
}
