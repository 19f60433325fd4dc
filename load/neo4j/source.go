package neo4j

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	driver "github.com/neo4j/neo4j-go-driver/v5/neo4j"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j/config"

	"dragg/mutation/nquad"
)

// source is the database that is copied.
type source struct {
	driver   driver.DriverWithContext
	database string
}

// IsURL reports whether an argument is the address of a server, and not the name of a file.
func IsURL(argument string) bool { return strings.Contains(argument, "://") }

func openSource(ctx context.Context, cfg *Config) (*source, error) {
	u, err := url.Parse(cfg.URL)
	switch {
	case err != nil || u.User != nil: // the text may contain a password
		return nil, errors.New("write the source like bolt://localhost:7687, and its login with --from-user and --from-password")
	case strings.Trim(u.Path, "/") != "":
		return nil, fmt.Errorf("%s: remove the path, and name the database with --from-database", cfg.URL)
	}
	auth := driver.NoAuth()
	if cfg.Password != "" {
		auth = driver.BasicAuth(cfg.User, cfg.Password, "")
	}
	d, err := driver.NewDriverWithContext(cfg.URL, auth, func(c *config.Config) { c.TelemetryDisabled = true })
	if err != nil {
		return nil, fmt.Errorf("%s: %w; begin the address with bolt://, or with bolt+s:// for TLS", cfg.URL, err)
	}
	s := &source{d, cfg.Database}
	if err = s.each(ctx, "RETURN 1", func(*driver.Record) error { return nil }); err == nil {
		return s, nil
	}
	advice := "check the address, and use bolt+s:// for TLS"
	if e, ok := errors.AsType[*driver.Neo4jError](err); ok && strings.Contains(e.Code, ".Security.") {
		advice = "give a login with --from-user, and --from-password or DRAGG_FROM_PASSWORD"
	} else if ok {
		advice = "check --from-database"
	}
	return nil, errors.Join(fmt.Errorf("cannot read %s: %w; %s", cfg.URL, err, advice), d.Close(ctx))
}

// each calls fn with the rows of a statement. The driver does not repeat it.
func (s *source) each(ctx context.Context, statement string, fn func(*driver.Record) error) (err error) {
	session := s.driver.NewSession(ctx, driver.SessionConfig{DatabaseName: s.database, AccessMode: driver.AccessModeRead})
	var result driver.ResultWithContext
	ctx, cancel := context.WithCancel(ctx)
	defer func() {
		if err != nil { // otherwise the server would first run the statement to its end
			cancel()
			_ = session.Close(ctx) // it reports the cancellation
			return
		}
		err = session.Close(ctx)
		cancel()
	}()
	if result, err = session.Run(ctx, statement, nil); err != nil {
		return err
	}
	for result.Next(ctx) {
		if err := fn(result.Record()); err != nil {
			return err
		}
	}
	return result.Err()
}

// element is a node or relationship of the source.
type element struct {
	// pattern is the labels or the type as in a statement, such as :`A`:`B`.
	pattern string
	// start is the id of a node. A relationship has the ids of both its nodes.
	start, end int64
	properties json.RawMessage
	// omitted describes the properties that have no equivalent.
	omitted []string
}

// withLocalTimes returns x, and the keys and texts of its local datetimes; see localDateTimesOf. A comparison of different types is null.
// This test works in Neo4j 4.4, which lacks IS ::.
const withLocalTimes = " RETURN x, [k IN keys(x) WHERE ([] + x[k])[0] >= localdatetime({year: -999999999}) | " +
	"[k, [t IN [] + x[k] | toString(t)]]]"

// eachElement calls fn with all nodes, or with all relationships.
func (s *source) eachElement(ctx context.Context, k kind, fn func(*element) error) error {
	return s.each(ctx, "MATCH "+k.pattern+withLocalTimes, func(r *driver.Record) error {
		e := &element{}
		var properties map[string]any
		var name string
		switch x := r.Values[0].(type) {
		case driver.Node:
			//lint:ignore SA1019 the deprecated numbers need less memory than element ids
			e.pattern, e.start, properties = patternOf(x.Labels...), x.Id, x.Props
			name = "node " + x.ElementId
		case driver.Relationship:
			//lint:ignore SA1019 the deprecated numbers need less memory than element ids
			e.pattern, e.start, e.end, properties = patternOf(x.Type), x.StartId, x.EndId, x.Props
			name = "relationship " + x.ElementId
		}
		localTimes, _ := r.Values[1].([]any)
		if err := e.setProperties(name, properties, localTimes, k.maxProperties); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		return fn(e)
	})
}

func (e *element) setProperties(name string, properties map[string]any, localTimes []any, maxProperties int) (err error) {
	for _, entry := range localTimes {
		pair, _ := entry.([]any)
		if len(pair) != 2 {
			return fmt.Errorf("unexpected response %v", entry)
		}
		key := fmt.Sprint(pair[0])
		texts, _ := pair[1].([]any)
		_, isList := properties[key].([]any)
		if properties[key], err = localDateTimesOf(texts, isList); err != nil {
			return err
		}
	}
	converted := make(map[string]any, len(properties))
	for _, key := range slices.Sorted(maps.Keys(properties)) {
		v, err := jsonOf(properties[key])
		if len(converted) == maxProperties {
			err = fmt.Errorf("the limit is %d properties", maxProperties)
		}
		if err != nil {
			e.omitted = append(e.omitted, fmt.Sprintf("property %s of %s: %v", key, name, err))
		} else {
			converted[key] = v
		}
	}
	e.properties, err = json.Marshal(converted)
	return err
}

// kind describes nodes or relationships.
type kind struct {
	name, pattern string
	maxProperties int // negative if there is no limit
}

var (
	nodes         = kind{"nodes", "(x)", -1}
	relationships = kind{"relationships", "()-[x]->()", nquad.MaxFacets - 1}
)

// patternOf returns labels or a type as in a statement, in ascending order.
func patternOf(names ...string) string {
	var b strings.Builder
	for _, name := range slices.Sorted(slices.Values(names)) {
		b.WriteString(":`" + strings.ReplaceAll(name, "`", "``") + "`")
	}
	return b.String()
}
