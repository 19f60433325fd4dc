package inspect

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/url"
	"strconv"
	"strings"
	"text/tabwriter"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/raftgroup"
	"dragg/raftgroup/raftlog"
	"dragg/storage/keyring"
)

// ParamIndex is the parameter of Log with the index of an entry.
const ParamIndex = "index"

// tableEntries is the number of entries in the table that Log prints.
const tableEntries = 20

// Log prints an entry of the Raft log in dir as JSON. ParamIndex selects the entry. Without this parameter, Log prints a table
// of the last entries. A running node may be using the log. keys is nil if the log is not encrypted.
func Log(ctx context.Context, out io.Writer, params url.Values, dir string, keys *keyring.Keyring) error {
	if !params.Has(ParamIndex) {
		x, err := raftlog.ReadExcerpt(ctx, dir, keys, 0, tableEntries)
		if err != nil {
			return err
		}
		return logTable(out, x)
	}
	index, err := strconv.ParseUint(params.Get(ParamIndex), 10, 64)
	if err != nil || index == 0 {
		return fault.New(fault.Invalid, "index %q is not a number from 1 on", params.Get(ParamIndex))
	}
	x, err := raftlog.ReadExcerpt(ctx, dir, keys, index, 1)
	if err != nil {
		return err
	}
	if len(x.Entries) == 0 {
		return fault.New(fault.NotFound, "the log has no entry %d: it contains the entries %d to %d", index, x.First, x.Last)
	}
	return logEntry(out, x.Entries[0], x.Identity.Group)
}

// logTable prints the range of a log, and one line for each entry in x.
func logTable(out io.Writer, x raftlog.Excerpt) error {
	var b bytes.Buffer
	fmt.Fprintf(&b, "node %d of group %d in cluster %s\n", x.Identity.Node, x.Identity.Group, x.Identity.Cluster)
	fmt.Fprintf(&b, "first %d, last %d, checkpoint %d\n", x.First, x.Last, x.Checkpoint)
	if x.Damage != nil {
		fmt.Fprintf(&b, "unreadable after entry %d: %v\n", x.Last, x.Damage)
	}
	if len(x.Entries) > 0 {
		b.WriteByte('\n')
		w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
		fmt.Fprintln(w, "INDEX\tTERM\tBYTES\tKIND")
		for _, e := range x.Entries {
			fmt.Fprintf(w, "%d\t%d\t%d\t%s\n", e.GetIndex(), e.GetTerm(), len(e.GetData()), kindOf(e, x.Identity.Group))
		}
		if err := w.Flush(); err != nil {
			return err
		}
	}
	_, err := out.Write(b.Bytes())
	return err
}

// kindOf returns the kinds of the commands in a log entry, with the number of each.
func kindOf(e *raftpb.Entry, group uint32) string {
	if e.GetType() != raftpb.EntryNormal {
		return "members"
	}
	if len(e.GetData()) == 0 {
		return "empty, from a new leader"
	}
	commands, err := raftgroup.Commands(e)
	if err != nil {
		return "damaged"
	}
	var kinds []string
	counts := map[string]int{}
	for _, c := range commands {
		kind := "damaged"
		if m, err := decodeCommand(c, group); err == nil {
			kind = commandKind(m)
		}
		if counts[kind]++; counts[kind] == 1 {
			kinds = append(kinds, kind)
		}
	}
	for i, kind := range kinds {
		if n := counts[kind]; n > 1 {
			kinds[i] = fmt.Sprintf("%d × %s", n, kind)
		}
	}
	return strings.Join(kinds, ", ")
}

// commandKind returns the kind of a command: the name of the only field that is set besides the format version.
func commandKind(m protoreflect.ProtoMessage) string {
	kind := "unknown"
	m.ProtoReflect().Range(func(f protoreflect.FieldDescriptor, _ protoreflect.Value) bool {
		if f.Name() == "format" {
			return true
		}
		kind = strings.ReplaceAll(string(f.Name()), "_", " ")
		return false
	})
	return kind
}

// decodeCommand decodes a command from the log of a group. Group 0 is the Zeros, whose commands have another format.
func decodeCommand(b []byte, group uint32) (protoreflect.ProtoMessage, error) {
	if group == 0 {
		m := &pb.ZeroEntry{}
		return m, proto.Unmarshal(b, m)
	}
	m := &pb.GroupEntry{}
	return m, proto.Unmarshal(b, m)
}

// logEntry prints an entry as JSON. It prints no bytes that it cannot decode, because Zero's log contains secrets.
func logEntry(out io.Writer, e *raftpb.Entry, group uint32) error {
	p := messagePrinter{elements: maxElements}
	b := fmt.Appendf(nil, `{"index":%d,"term":%d,"bytes":%d`, e.GetIndex(), e.GetTerm(), len(e.GetData()))
	if e.GetType() != raftpb.EntryNormal {
		change, err := decodeChange(e)
		if err != nil {
			return err
		}
		return printJSON(out, append(p.message(append(b, `,"members":`...), change), '}'))
	}
	commands, err := raftgroup.Commands(e)
	if err != nil {
		b = types.AppendQuoted(append(b, `,"damage":`...), err.Error())
	}
	b = append(b, `,"commands":[`...)
	for i, c := range commands {
		if i > 0 {
			b = append(b, ',')
		}
		m, err := decodeCommand(c, group)
		if err != nil {
			b = types.AppendQuoted(b, fmt.Sprintf("damaged: %v (%d bytes)", err, len(c)))
			continue
		}
		b = p.message(b, m.ProtoReflect())
	}
	return printJSON(out, append(b, "]}"...))
}

// decodeChange returns the membership change in an entry, without the id of its proposal.
func decodeChange(e *raftpb.Entry) (protoreflect.Message, error) {
	if e.GetType() == raftpb.EntryConfChange {
		c := &raftpb.ConfChange{}
		err := proto.Unmarshal(e.GetData(), c)
		c.Context = nil
		return c.ProtoReflect(), err
	}
	c := &raftpb.ConfChangeV2{}
	err := proto.Unmarshal(e.GetData(), c)
	c.Context = nil
	return c.ProtoReflect(), err
}
