package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/load/internal/datafile"
	"dragg/load/internal/record"
	"dragg/load/internal/survey"
	"dragg/load/internal/table"
	"dragg/mutation/nquad"
)

// Plan contains the choices of a load, after it has read all files.
type Plan struct {
	// Files has a line for each file: its format, and for a table its type, key and edges.
	Files []string
	// New contains the definitions of predicates that the load has chosen, and Existing those of its other predicates, as schema text.
	New, Existing []string
	// Notes begins with the information that the database cannot keep, and the guesses that change the meaning of data. These notes
	// begin with "not kept: " and "guess: ".
	Notes []string
	// Records is the number of the records of all files, and Skipped the number of those that are known not to be loaded.
	Records, Skipped int64
	// Mapping is a mapping file with the choices for the tables; "" if there are no tables.
	Mapping string
}

// maxPrinted is the maximum number of lines of each kind that Print writes, unless it writes all.
const maxPrinted = 40

// Print writes the choices. With all, it writes every line, and also the predicates that exist. It never omits a note
// about a loss or a guess.
func (p *Plan) Print(w io.Writer, all bool) error {
	var b strings.Builder
	list := func(prefix string, lines []string) {
		for i, line := range lines {
			if i == maxPrinted && !all {
				fmt.Fprintf(&b, "and %d more, which --dry-run shows\n", len(lines)-i)
				break
			}
			b.WriteString(prefix + record.Printable(line) + "\n")
		}
	}
	list("file ", p.Files)
	if list("new predicate ", p.New); all {
		list("existing predicate ", p.Existing)
	}
	var others []string
	for _, note := range p.Notes {
		if strings.HasPrefix(note, record.LostPrefix) || strings.HasPrefix(note, record.GuessPrefix) {
			list("note: ", []string{note})
		} else {
			others = append(others, note)
		}
	}
	list("note: ", others)
	_, err := io.WriteString(w, b.String())
	return err
}

// plan reads all files, and chooses the definitions. It changes nothing.
func (l *loader) plan(ctx context.Context) (err error) {
	stop := every(l.cfg.ProgressInterval, func(now time.Time) {
		l.print(fmt.Sprintf("%8s  %d records checked", now.Sub(l.counters.began).Round(time.Second), l.counters.checked.Load()))
	})
	out := &Plan{}
	l.parts, err = l.findParts(ctx)
	for i := 0; i < len(l.parts) && err == nil; i++ {
		err = l.planPart(ctx, l.parts[i], out)
	}
	if stop(); err != nil {
		return err
	}
	if len(l.files.Data) > 0 && out.Records == 0 {
		l.files.Notes.Add("the files have no records")
	}
	out.Notes, l.counters.total = l.files.Notes.Lines(), out.Records
	if l.cfg.OnPlan != nil {
		return l.cfg.OnPlan(out)
	}
	for _, note := range out.Notes {
		l.cfg.Logger.Warn("files checked", "note", note)
	}
	return nil
}

func (l *loader) planPart(ctx context.Context, p *part, out *Plan) (err error) {
	ctx, err = l.contextOf(ctx, p)
	if err != nil {
		return err
	}
	if err := l.planSchema(ctx, p); err != nil {
		return err
	}
	p.reader, err = l.files.NewReader(ctx, table.Config{
		Defaults: l.cfg.Table, HasEarlierNodes: l.cfg.UpsertPredicate != "" || l.cfg.XIDDir != "",
		OnRow: func() error { return l.memory.add(rowBytes) },
		TypeOf: func(name string) (types.ID, bool) {
			if def := p.known.Predicates[name]; def != nil {
				return def.Type, true
			}
			return 0, false
		},
	})
	if err != nil {
		return err
	}
	p.known.KeyPredicate, p.known.IRIPredicate, p.known.Notes = l.cfg.UpsertPredicate, l.cfg.IRIPredicate, &l.files.Notes
	p.known.TempDir, p.known.InMemory = l.cfg.TempDir, l.cfg.ReserveMemory != nil // statementBytes includes the hashes
	p.known.FindsDuplicates = l.cfg.DryRun && l.cfg.UpsertPredicate == ""         // a load leaves them to the server, which names the record
	p.known.ParallelEdges = l.cfg.ParallelEdges
	if l.cfg.ParallelEdges && l.cfg.UpsertPredicate != "" && l.cfg.XIDDir == "" {
		l.files.Notes.Add("--parallel-edges adds every edge, even if an earlier load has added it; --xidmap in both loads prevents that")
	}
	p.survey = survey.New(p.known)
	defer func() { err = errors.Join(err, p.survey.Close()) }()
	blanks := map[string]*datafile.File{}
	for _, f := range l.files.Data {
		if err := l.checkFile(ctx, p, f, blanks, out); err != nil {
			return err
		}
	}
	if p.result, err = p.survey.Decide(p.reader.Tables.Indexes()); err != nil {
		return err
	}
	if err := l.checkDefinitions(p); err != nil {
		return err
	}
	if lost := p.result.Overwritten; len(lost) > 0 && !l.cfg.SkipErrors {
		return fmt.Errorf("the files have several values or edges of %s for one node, but the predicate is no list: "+
			"change it with dragg schema, or keep only the last with --on-error skip", record.Names(lost))
	}
	if names := p.result.Duplicated; len(names) > 0 && !l.cfg.SkipErrors {
		return fmt.Errorf("the files have duplicate values of %s, which has @unique: correct them, "+
			"or merge their nodes with --upsert-predicate", record.Names(names))
	} else if len(names) > 0 {
		l.files.Notes.Lost("the files have duplicate values of %s, which has @unique; the load will skip them", record.Names(names))
	}
	return p.describe(l.files, out)
}

// checkFile passes the records of a file to the survey.
func (l *loader) checkFile(ctx context.Context, p *part, f *datafile.File, blanks map[string]*datafile.File, out *Plan) error {
	omitted, firstLines, refused, hasEdges := map[string]int{}, map[string]int{}, 0, false
	var first error
	err := p.each(ctx, f, func(r *record.Record) error {
		out.Records++
		if l.counters.checked.Add(1); r.Omitted != "" {
			out.Skipped++
			omitted[r.Omitted]++
			firstLines[r.Omitted] = cmp.Or(firstLines[r.Omitted], r.Line)
			return nil
		}
		if err := p.checkNamespace(r.Namespace, &l.files.Notes); err != nil {
			return badLine(f, r, err)
		}
		if r.Err == nil {
			r.Err = l.checkSize(r)
		}
		if r.Err == nil {
			r.Err = p.survey.Add(r)
		}
		switch {
		case r.Err == nil:
			p.addUIDs(r)
			hasEdges = hasEdges || slices.ContainsFunc(r.Statements, func(st record.Statement) bool { return !st.HasValue() })
			l.checkBlanks(f, r, blanks)
			return l.memory.add(len(r.Statements) * statementBytes)
		case !l.cfg.SkipErrors:
			return fmt.Errorf("%w; nothing was loaded, and --on-error skip loads the other records", badLine(f, r, r.Err))
		case refused == 0:
			first = badLine(f, r, r.Err)
		}
		out.Skipped, refused = out.Skipped+1, refused+1
		return nil
	})
	for _, reason := range slices.Sorted(maps.Keys(omitted)) {
		l.files.Notes.Lost("%s: %d records are skipped: %s; the first is in line %d", f.Path, omitted[reason], reason, firstLines[reason])
	}
	if refused > 0 {
		l.files.Notes.Lost("%d records are skipped because of errors; the first is %v", refused, first)
	}
	if !hasEdges && (f.Format == datafile.GraphML || f.Format == datafile.NodeLink || f.Format == datafile.Neo4j) {
		l.files.Notes.Add("%s is a graph, but has no edges", f.Path)
	}
	return err
}

// checkSize returns an error if a statement of a record does not fit into a request.
func (l *loader) checkSize(r *record.Record) error {
	limit := l.cfg.RequestBytes
	for i := 0; i < len(r.Statements) && limit > 0; i++ {
		const escapeBytes = len(`\u0000`)
		if q := &r.Statements[i].Quad; q.Value.Size()*escapeBytes > limit {
			if size := len(q.Append(nil)); size+envelopeBytes > limit {
				return fmt.Errorf("the statement has %d bytes; the limit is %d, which --limit-request-size of the server sets", size, limit)
			}
		}
	}
	return nil
}

// maxComparedBlanks is the number of the blank nodes that checkBlanks remembers.
const maxComparedBlanks = 10_000

// checkBlanks adds a note if two files of published RDF have the same blank node. The standard keeps such nodes apart, but a load does not,
// because the parts of one dump share them.
func (l *loader) checkBlanks(f *datafile.File, r *record.Record, blanks map[string]*datafile.File) {
	if f.Format != datafile.RDF || len(l.files.Data) == 1 {
		return
	}
	st := &r.Statements[0]
	if st.Subject.Kind != nquad.Blank || !record.IsIRI(st.Predicate) {
		return
	}
	if other := blanks[st.Subject.Name]; other == nil && len(blanks) < maxComparedBlanks {
		blanks[strings.Clone(st.Subject.Name)] = f
	} else if other != nil && other != f {
		l.files.Notes.Guess("%s and %s have blank nodes with the same name, which become one node; to keep them apart, load each file alone",
			other.Path, f.Path)
	}
}

// addUIDs adds the uids that a record names.
func (p *part) addUIDs(r *record.Record) {
	for i := range r.Statements {
		for _, n := range [...]nquad.Node{r.Statements[i].Subject, r.Statements[i].Object} {
			if u, ok := record.UID(n); ok && IsReservable(graph.UID(u)) {
				p.used.Add(graph.UID(u))
			}
		}
	}
}

// describe adds the choices for a part to a plan.
func (p *part) describe(files *datafile.Set, out *Plan) (err error) {
	prefix := ""
	if p.to != nil {
		prefix = fmt.Sprintf("[%#x] ", uint64(*p.to))
	}
	for _, def := range p.result.New.Predicates {
		out.New = append(out.New, prefix+string(def.AppendText(nil)))
	}
	for _, def := range p.result.Existing {
		out.Existing = append(out.Existing, prefix+string(def.AppendText(nil)))
	}
	if !p.isFirst {
		return nil
	}
	for _, f := range files.Data {
		out.Files = append(out.Files, f.Path+": "+p.reader.Description(f))
	}
	if len(p.reader.Tables.Files) > 0 {
		out.Mapping, err = p.reader.Tables.Mapping(p.survey.TypeOf).YAML()
	}
	return err
}
