package record

import (
	"strconv"
	"strings"

	"dragg/mutation/nquad"
	"dragg/schema"
)

// OtherNode returns the graph node that the facets of an edge of a companion name by its uid (decision 29). If the subject has a name that
// ends with its former uid, such as _:x1f, the other node has the same kind of name. It returns false if the node is unknown.
func OtherNode(q *nquad.Quad) (nquad.Node, bool) {
	u := schema.UIDInFacets(q.Facets, schema.OtherEndFacet(q.Predicate))
	if _, isUID := UID(q.Subject); isUID {
		return nquad.Node{Kind: nquad.Named, Name: u.String()}, u != 0
	}
	digits := strings.LastIndexByte(q.Subject.Name, 'x') + 1
	_, err := strconv.ParseUint(q.Subject.Name[digits:], 16, 64)
	return nquad.Node{Kind: q.Subject.Kind, Name: q.Subject.Name[:digits] + strconv.FormatUint(uint64(u), 16)},
		u != 0 && digits > 0 && err == nil
}
