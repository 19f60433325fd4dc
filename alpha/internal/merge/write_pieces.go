package merge

import (
	"cmp"
	"context"
	"slices"

	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/graph"
)

// maxWriteBytes is the approximate size of the edges in one request to a group. It is far below the limits of a message and of the changes
// of a posting list.
const maxWriteBytes = 16 << 20

// writeInPieces is like Peers.Write for any amount of edges. If it needs several requests, none of them is final.
func writeInPieces(ctx context.Context, p *peers.Peers, w shard.PrewriteRequest) (all peers.WriteSet, err error) {
	pieces := stepPieces(w.Steps, maxWriteBytes)
	if len(pieces) == 1 {
		return p.Write(ctx, w)
	}
	w.Final = false
	for _, w.Steps = range pieces {
		written, err := p.Write(ctx, w)
		if err != nil {
			return all, err
		}
		all.Add(written)
		all.Lost = append(all.Lost, written.Lost...)
	}
	slices.Sort(all.Groups)
	all.Groups = slices.Compact(all.Groups)
	return all, nil
}

// stepPieces divides steps into at least one piece. Only a piece with a single edge exceeds maxBytes. The edges of a posting list stay
// together if they fit into a piece, because only the newest write of an element may count. Otherwise, the newer ones come later.
func stepPieces(steps [][]graph.Edge, maxBytes int) [][][]graph.Edge {
	total := 0
	for _, edges := range steps {
		total += sizeOf(edges)
	}
	if total <= maxBytes {
		return [][][]graph.Edge{steps}
	}
	var pieces [][][]graph.Edge
	var piece [][]graph.Edge
	bytes := 0
	for _, edges := range steps {
		edges = slices.Clone(edges)
		slices.SortStableFunc(edges, func(a, b graph.Edge) int {
			return cmp.Or(compareLists(a, b), cmp.Compare(a.Stamp.Ts, b.Stamp.Ts), cmp.Compare(a.Stamp.Site, b.Stamp.Site))
		})
		from, listEnd := 0, 0
		for i := range edges {
			size := sizeOf(edges[i : i+1])
			needed := size
			if i == listEnd {
				for listEnd < len(edges) && compareLists(edges[i], edges[listEnd]) == 0 {
					listEnd++
				}
				needed = sizeOf(edges[i:listEnd])
			}
			if bytes > 0 && bytes+needed > maxBytes {
				pieces, piece, from, bytes = append(pieces, append(piece, edges[from:i])), nil, i, 0
			}
			bytes += size
		}
		piece = append(piece, edges[from:])
	}
	return append(pieces, piece)
}

// sizeOf returns the approximate size of edges in a request.
func sizeOf(edges []graph.Edge) (bytes int) {
	for i := range edges {
		bytes += 64 + len(edges[i].Predicate.Name) + edges[i].Value.Size()
		for _, f := range edges[i].Facets {
			bytes += 16 + len(f.Key) + f.Value.Size()
		}
	}
	return bytes
}
