package fsm

import (
	"fmt"
	"slices"

	"google.golang.org/protobuf/reflect/protoreflect"

	"dragg/protos/pb"
	"dragg/schema"
)

// LogFormat is the newest format of log entries that this program can apply. A kind of entry that older programs cannot apply,
// or would apply differently, needs the next number. It must not be written before every member of the group supports it; see
// raftgroup.Group.LogFormat.
//
// An entry of an older format can nevertheless contain new fields, because a leader that runs an older program passes on fields
// that it does not know. Apply must ignore them, because the members with an older program do.
const LogFormat = 10

// UnreportedFormat is the newest log format of the programs that do not report their format to the other members.
const UnreportedFormat = SiteFormat

// AccessFormat is the format of entries about access control. Such entries are written only after an operator enables it.
const AccessFormat = 2

// FollowerFormat is the format of entries about named followers of the change stream. Such entries are written only after a
// client uses such a follower.
const FollowerFormat = 3

// NodeRuleFormat is the format of entries about rules for graph nodes, and about the limits of user groups. Such entries are
// written only after an operator sets one.
const NodeRuleFormat = 4

// RestoreFormat is the format of entries that begin and end the restore of a backup.
const RestoreFormat = 5

// SiteFormat is the format of entries about sites, and of changes that were merged from another site. Such entries are written
// only after an operator connects sites.
const SiteFormat = 6

// SplitFormat is the format of entries about split predicates. Such entries are written only after a predicate was split, and Zero
// splits none before every node supports it.
const SplitFormat = 7

// UIDRangeFormat is the format of Zero's entries that reserve uids in the ranges of other sites. Such entries are written only by restores,
// loads and sites, and only if every Zero supports them.
const UIDRangeFormat = 8

// JoinFormat is the format of entries about pins and about joined parts of predicates, and of cutovers of splits that Zero refuses if they
// are late. Zero writes them only if every node supports them.
const JoinFormat = 8

// PreciseIndexFormat is the format of entries that define a predicate with a precise index of floats. Such entries are written only if
// every node supports them.
const PreciseIndexFormat = 8

// TrackingFormat is the format of Zero's entries that raise the tracking bound. Such entries are written only for transactions whose reads
// are validated, and only if every Zero supports them.
const TrackingFormat = 8

// RecheckFormat is the format of Zero's entries about removals, pins and joins whose preconditions are checked again when they are
// applied. The removal of a group then also aborts the older transactions. Such entries are written only if every Zero supports them.
const RecheckFormat = 9

// HasPreciseIndex reports whether the stored definition of a predicate needs PreciseIndexFormat.
func HasPreciseIndex(definition []byte) bool {
	if len(definition) == 0 {
		return false
	}
	def, err := schema.DecodePredicate(definition)
	return err == nil && def.HasPreciseIndex()
}

// IntegrityFormat is the format of entries that define a predicate with @owns or a type with @unique. Such entries are written only if
// every node supports them.
const IntegrityFormat = 8

// HasOwns reports whether the stored definition of a predicate needs IntegrityFormat.
func HasOwns(definition []byte) bool {
	if len(definition) == 0 {
		return false
	}
	def, err := schema.DecodePredicate(definition)
	return err == nil && def.Owns
}

// HasUniqueRule reports whether the change of a type needs IntegrityFormat. c may be nil.
func HasUniqueRule(c *pb.TypeChange) bool {
	if len(c.GetDefinition()) == 0 {
		return false
	}
	t, err := schema.DecodeType(c.Definition)
	return err == nil && len(t.Unique) > 0
}

// CypherFormat is the format of entries that define one of the stored forms of Cypher (decision 29). Such entries
// are written only if every node and every site supports them.
const CypherFormat = 10

// IsCypherTablet reports whether the definition of a tablet needs CypherFormat. t may be nil.
func IsCypherTablet(t *pb.Tablet) bool { return isCypherPredicate(t.GetPredicate(), t.GetSchema()) }

func isCypherPredicate(name string, definition []byte) bool {
	if len(definition) == 0 {
		return false
	}
	def, err := schema.DecodePredicate(definition)
	if err != nil {
		return false
	}
	def.Name.Name = name
	return def.IsCypherForm()
}

// IsCypherType reports whether the change of a type needs CypherFormat. c may be nil.
func IsCypherType(c *pb.TypeChange) bool {
	if len(c.GetDefinition()) == 0 {
		return false
	}
	t, err := schema.DecodeType(c.Definition)
	return err == nil && t.IsCypherForm()
}

// DefinesCypherForms reports whether a schema change needs CypherFormat.
func DefinesCypherForms(r *pb.AlterRequest) bool {
	return slices.ContainsFunc(r.Types, IsCypherType) ||
		slices.ContainsFunc(r.Predicates, func(ch *pb.PredicateChange) bool { return isCypherPredicate(ch.Predicate, ch.Schema) })
}

// IsJoined reports whether a tablet has former parts, or is being joined with another part.
func IsJoined(t *pb.Tablet) bool { return len(t.GetFormerParts()) > 0 || t.GetMove().GetJoinAt() != 0 }

// IsSplit reports whether a tablet is a part of a split predicate, or is being split.
func IsSplit(t *pb.Tablet) bool { return t.GetSince() != 0 || t.GetMove().GetSplitAt() != 0 }

// AccessFormatOf returns the format of entries that contain the given state of access control, or 0 if access control was never
// enabled.
func AccessFormatOf(a *pb.Access) uint32 {
	switch {
	case a == nil:
		return 0
	case len(a.NodeRules) > 0 || len(a.GroupLimits) > 0:
		return NodeRuleFormat
	}
	return AccessFormat
}

// CheckFormat returns an error if this program cannot apply an entry: the entry has a newer format or an unknown field. The
// program must then stop. If it skipped the entry, its replica would differ from the others.
func CheckFormat(e interface {
	protoreflect.ProtoMessage
	GetFormat() uint32
},
) error {
	if f := e.GetFormat(); f > LogFormat {
		return fmt.Errorf("it needs log format %d, and this program applies formats up to %d: "+
			"install the version that the other members of the group run", f, LogFormat)
	}
	if len(e.ProtoReflect().GetUnknown()) > 0 {
		return fmt.Errorf("it was written by a newer version of this program, which applies log formats up to %d: "+
			"install the version that the other members of the group run", LogFormat)
	}
	return nil
}
