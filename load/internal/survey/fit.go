package survey

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"dragg/graph/types"
	"dragg/load/internal/cell"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
	"dragg/schema"
	"dragg/schema/tok"
)

// Sizes of the largest value and index token that servers accept.
const (
	maxValueBytes = 32 << 20
	maxTokenBytes = 64_900
)

// checkLimits returns an error for a statement that a server would refuse whatever it has stored.
func checkLimits(st *record.Statement, u *usage) error {
	size := st.Value.Size()
	if size > maxValueBytes {
		return fmt.Errorf("the value of %s has %d bytes; the limit is %d MiB", u.name, size, maxValueBytes>>20)
	}
	if len(st.Facets) > record.MaxFacets {
		return fmt.Errorf("%s has %d facets; the limit is %d: omit some, or load the rows as nodes", u.name, len(st.Facets), record.MaxFacets)
	}
	for _, n := range [...]nquad.Node{st.Subject, st.Object} {
		if uid, ok := record.UID(n); ok && uid == 0 {
			return errors.New("a uid must be greater than 0: write a name such as _:0 for a new node")
		}
	}
	if schema.IsCompanion(u.name) {
		if _, ok := record.OtherNode(&st.Quad); !ok {
			return fmt.Errorf("an edge of %s needs the facet %s, and a subject with its exported uid, as in <0x1f> or _:x1f",
				u.name, schema.OtherEndFacet(u.name))
		}
	}
	if size < maxTokenBytes/8 || !u.exists || !u.def.Type.IsString() || !st.Value.Type().IsString() {
		return nil
	}
	for _, t := range u.def.Index {
		tokens, err := t.AppendTokens(nil, st.Value, "")
		if errors.Is(err, tok.ErrTooLarge) || slices.ContainsFunc(tokens, func(t string) bool { return len(t)+len(u.name) > maxTokenBytes }) {
			return fmt.Errorf("the value is too large for the index %s of %s: use the index hash", t.Name(), u.name)
		}
	}
	return nil
}

// fit converts the value of a statement to the type of its predicate, as far as a server would do it differently.
func (s *Survey) fit(st *record.Statement, u *usage) error {
	def, from := u.def, st.Value.Type()
	switch {
	case def.IsUID() && st.HasValue():
		return fmt.Errorf("input for predicate %q of type uid is scalar: the predicate has edges, so store the value in another one", u.name)
	case !def.IsUID() && !st.HasValue():
		return fmt.Errorf("input for predicate %q of type scalar is uid: the predicate has values, so store the edge in another one", u.name)
	case st.Lang != "" && !def.Lang:
		return fmt.Errorf("the predicate %s needs @lang for the language tag %q: add it with dragg schema", u.name, st.Lang)
	case def.IsUID() || from == def.Type || from.IsString() && def.Type.IsString():
		return nil
	case def.Type == types.Any && from != types.Password:
		return nil
	case def.Type == types.Password && from.IsString(): // exports contain hashes, which the server keeps
		st.Value = types.OfPassword(st.Value.Str())
		return types.CheckNewPassword(st.Value)
	case def.Type.IsString() && from != types.Password:
		st.Value, st.Digits = types.OfString(cmp.Or(st.Written, st.Value.Text())), ""
		return nil
	case from.IsString() && s.isDecided && !s.hasMisfits:
		return nil
	case from == types.Float && def.Type == types.BigFloat:
		st.Value = types.OfString(cmp.Or(st.Digits, st.Value.Text()))
	}
	v, err := types.Convert(st.Value, def.Type)
	if err != nil && from.IsString() && def.Type == types.DateTime {
		if t, ok := cell.Time(st.Value.Str(), cell.Unknown); ok {
			v, err, s.hasMisfits = t, nil, true
		}
	}
	isChosen := from.IsString() || def.Type == types.DateTime || from != types.Int && def.Type == types.Float // rounding is the user's choice
	if err != nil || !isChosen && !types.IsLossless(st.Value, v) {
		return fmt.Errorf("%.60q does not fit the predicate %s, which has the type %s: correct the value, or change the type with dragg schema",
			cmp.Or(st.Written, st.Value.Text()), u.name, def.Type)
	}
	if from.IsString() && def.Type == types.Int && len(st.Value.Str()) > 1 && st.Value.Str()[0] == '0' && !s.isDecided {
		s.cfg.Notes.Lost("%s has the type int, so its values lose their leading zeros", u.name)
	}
	st.Value, st.Digits = v, ""
	return nil
}

// joinList replaces the elements of a JSON array, which begin at the given index, by one list. It leaves other elements as they are.
func joinList(all []record.Statement, first int) []record.Statement {
	list, n := nquad.JoinList(len(all)-first, func(i int) *nquad.Quad { return &all[first+i].Quad })
	st := &all[first]
	if n == 0 {
		return all
	}
	st.Value, st.Origin, st.Digits, st.Written = list, nquad.FromObject, "", ""
	return slices.Delete(all, first+1, first+n)
}

// joinVector replaces the numbers of an array, which begin at the given index, by the text of one vector.
func joinVector(all []record.Statement, first int) []record.Statement {
	var numbers []string
	for _, st := range all[first:] {
		t := st.Value.Type()
		if st.Subject != all[first].Subject || st.Predicate != all[first].Predicate || st.Origin != nquad.FromArray ||
			t != types.Int && t != types.Float || len(st.Facets) > 0 {
			break
		}
		numbers = append(numbers, st.Value.Text())
	}
	if len(numbers) == 0 {
		return all
	}
	st := &all[first]
	st.Value, st.Digits, st.Written = types.OfString("["+strings.Join(numbers, ",")+"]"), "", ""
	return slices.Delete(all, first+1, first+len(numbers))
}
