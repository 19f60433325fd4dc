// Package analytics implements algorithms on whole graphs in memory. It knows neither queries nor tablets.
//
//	b := analytics.NewBuilder(budget, analytics.Config{})
//	err := b.AddEdges(ctx, edges) // any number of times
//	g, err := b.Build(ctx)
//	ranks, err := g.PageRank(ctx, 20, 0.85)
//
// A [Graph] numbers its nodes in ascending order of their uids, and a result has one element for each node. Results depend only on the
// graph. They are the same bit for bit with any number of cores, because each sum of floats has a fixed order. Conversions to float64
// around products keep compilers from fusing them with additions, which would round differently on some architectures.
//
// Each function reserves its arrays from the [Budget] before it allocates them. The caller releases the remaining reservations when it no
// longer needs the graph and the result. If the context ends, a function returns its cause. No goroutine outlives the call that starts it.
//
// PageRank, label propagation, clustering and distances follow the definitions of the LDBC Graphalytics benchmark (Iosup et al. 2016).
package analytics
