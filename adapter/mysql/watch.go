package mysql

import (
	"context"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"

	protocol "github.com/go-mysql-org/go-mysql/mysql"
	"github.com/go-mysql-org/go-mysql/replication"

	"dragg/adapter"
)

// watch contains the tables whose changes concern the wanted tables, with their definitions at one position of the log.
type watch struct {
	*catalog
	isMariaDB bool
	end       position // of the log when the catalog was read
	watched   map[tableID]*watchedTable
}

// watchedTable is a wanted table, or one whose foreign keys lead to a wanted table.
type watchedTable struct {
	*table   // nil if it does not exist
	name     string
	isWanted bool
	// redefined is the position after the last statement that has changed the table. The definition is not valid for earlier rows.
	redefined position
	// onDelete and onUpdate are the wanted tables that foreign keys change without a trace in the log, and by a path that the References
	// of the wanted tables do not describe. onUpdate has them by the name of the changed column.
	onDelete []string
	onUpdate map[string][]string
}

func newWatch(c *catalog, wanted []string) *watch {
	w := &watch{catalog: c, watched: map[tableID]*watchedTable{}}
	var ids []tableID
	add := func(id tableID, isWanted bool) {
		if w.watched[id] == nil {
			w.watched[id] = &watchedTable{table: c.tables[id], name: id.name, isWanted: isWanted, onUpdate: map[string][]string{}}
			ids = append(ids, id)
		}
	}
	for _, name := range wanted {
		add(c.id(name), true)
	}
	children := map[tableID][]*foreignKey{}
	for i := 0; i < len(ids); i++ {
		for _, k := range c.foreignKeys {
			if k.child == ids[i] && k.hasAction() {
				add(k.parent, false)
				children[k.parent] = append(children[k.parent], k)
			}
		}
	}
	for id, keys := range children {
		t := w.watched[id]
		t.onDelete = w.hiddenEffects(children, id, nil)
		for _, k := range keys {
			for _, name := range k.targets {
				t.onUpdate[strings.ToLower(name)] = w.hiddenEffects(children, id, []string{name})
			}
		}
	}
	return w
}

// hiddenEffects returns the tables for onUpdate if some columns of a row change, or for onDelete if changed is nil.
func (w *watch) hiddenEffects(children map[tableID][]*foreignKey, id tableID, changed []string) []string {
	type step struct {
		key                  *foreignKey
		isDeletion, isHidden bool
	}
	found, seen := map[string]bool{}, map[step]bool{}
	var follow func(id tableID, changed []string, isHidden bool)
	follow = func(id tableID, changed []string, isHidden bool) {
		for _, k := range children[id] {
			action, child := k.actionAfter(changed), w.watched[k.child]
			s := step{k, changed == nil, isHidden || !k.isReference || !w.watched[id].isWanted || !child.isWanted}
			if action == adapter.NoAction || seen[s] {
				continue
			}
			if seen[s] = true; s.isHidden && child.isWanted {
				found[child.name] = true
			}
			if s.isDeletion && action == adapter.Cascade {
				follow(k.child, nil, s.isHidden)
			} else {
				follow(k.child, k.columns, s.isHidden)
			}
		}
	}
	follow(id, changed, false)
	return slices.Sorted(maps.Keys(found))
}

// actionAfter returns the action of the foreign key if some columns of the parent change, or if the parent is deleted for nil.
func (k *foreignKey) actionAfter(changed []string) adapter.Action {
	if changed == nil {
		return k.onDelete
	}
	for _, name := range changed {
		if slices.ContainsFunc(k.targets, func(target string) bool { return strings.EqualFold(target, name) }) {
			return k.onUpdate
		}
	}
	return adapter.NoAction
}

// find returns the watched table with a name in the log, or nil.
func (w *watch) find(id tableID) *watchedTable {
	if t := w.watched[id]; t != nil || !w.ignoresCase {
		return t
	}
	for other, t := range w.watched {
		if w.isSame(id, other) {
			return t
		}
	}
	return nil
}

// named returns the watched tables that a statement names, in the order of their names.
func (w *watch) named(s statement) (out []*watchedTable) {
	for _, id := range slices.SortedFunc(maps.Keys(w.watched), compareIDs) {
		if slices.ContainsFunc(s.tables, func(other tableID) bool { return w.isSame(other, id) || w.isSame(other, tableID{id.schema, ""}) }) {
			out = append(out, w.watched[id])
		}
	}
	return out
}

// readWatch reads the present definitions together with the end of the log. For this moment, it holds the shared locks that each query
// takes, so that no statement changes a definition.
func (d *Database) readWatch(ctx context.Context, wanted []string) (w *watch, err error) {
	err = d.readers.use(ctx, func(s *session) error {
		if err := s.exec("BEGIN"); err != nil {
			return err
		}
		earlier := *d.catalog.Load()
		earlier.database = s.database
		for _, id := range slices.SortedFunc(maps.Keys(newWatch(&earlier, wanted).watched), compareIDs) {
			if err := s.exec("SELECT 1 FROM " + id.String() + " LIMIT 0"); err != nil && !isMissingTable(err) && !isDenied(err) {
				return err
			}
		}
		c, err := d.readCatalog(s)
		if err != nil {
			return err
		}
		w = newWatch(c, wanted)
		if w.end, err = s.endOfLog(); err != nil {
			return err
		}
		w.isMariaDB = s.isMariaDB
		return s.exec("ROLLBACK")
	})
	return w, err
}

func isMissingTable(err error) bool {
	return codeOf(err) == protocol.ER_NO_SUCH_TABLE || codeOf(err) == protocol.ER_BAD_DB_ERROR
}

func isDenied(err error) bool {
	return slices.Contains([]uint16{
		protocol.ER_TABLEACCESS_DENIED_ERROR, protocol.ER_COLUMNACCESS_DENIED_ERROR, protocol.ER_DBACCESS_DENIED_ERROR,
		protocol.ER_SPECIFIC_ACCESS_DENIED_ERROR, protocol.ER_ACCESS_DENIED_ERROR,
	}, codeOf(err))
}

// findRedefinitions searches the log between a position and w.end for the statements that have changed the watched tables.
func (w *watch) findRedefinitions(ctx context.Context, a *address, from position) error {
	if from.server == w.end.server && from.file == w.end.file && from.offset == w.end.offset {
		return nil
	}
	log, err := a.openDump(ctx, from, false)
	if err != nil {
		return err
	}
	defer log.close()
	for log.at.isBefore(w.end) {
		e, err := log.next(func(typ replication.EventType) bool {
			return typ == replication.QUERY_EVENT || typ == replication.MARIADB_QUERY_COMPRESSED_EVENT
		})
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if q, ok := e.Event.(*replication.QueryEvent); ok && string(q.Query) != "BEGIN" {
			if s := parseStatement(string(q.Query), string(q.Schema)); s.effect == redefines {
				for _, t := range w.named(s) {
					t.redefined = position{file: log.at.file, offset: log.at.offset}
				}
			}
		}
	}
	return nil
}
