package sitesim

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
)

// This file has the steps in which each site changes a definition at its own time, while clients write and links fail.

// drift is a period in which the definitions of a predicate differ between the sites. The exchange stops and continues with them, so the
// model does not know which site has seen which write. It has bounds instead, which are equal for the values that only one site writes.
// The drift ends before the next step of another kind. Then all sites must have the same values, within the bounds.
type drift struct {
	predicate string
	least     facts // values that no later write of any site may have replaced or deleted
	most      facts // values that no site has replaced or deleted after it had seen them
	// A list cannot have translations, so a drift tries only one of both.
	hadList, hadLang bool
	// repeated has the values that were written while another write of them was not yet deleted. A site that deletes such a value may have
	// seen only one of the writes, and the other one may keep it.
	repeated facts
}

// remove records that a site has replaced or deleted a value that it had.
func (d *drift) remove(f fact) {
	if !d.repeated.has(f) {
		delete(d.most, f)
	}
}

// beginDrift begins a drift of a predicate, with two sites or, for an odd number, three. No list becomes a single value again, so
// for a number above 3, a predicate that has become a list is dropped first. The first graph node gets a value that all sites know.
func (l *life) beginDrift(a arguments) error {
	predicate := a[0]
	if d := firstDefinitions[predicate]; d.crdt != "" || !d.isPlain() && d.typ != "uid" {
		return nil
	}
	if err := l.growTo(2 + a.number(1)%2); err != nil {
		return err
	}
	if len(l.homes) > 0 {
		clear(l.homes)
		l.applyHomes()
	}
	if a.number(1) > 3 && l.model.definitions[predicate].list && !firstDefinitions[predicate].list {
		if err := l.dropPredicate(arguments{"0", predicate}); err != nil {
			return err
		}
	}
	if err := l.set(arguments{"0", "n0", predicate, "1", "0"}); err != nil {
		return err
	}
	if err := l.check(); err != nil {
		return err
	}
	d, values := l.model.definitions[predicate], l.model.facts.of(predicate)
	l.drift = &drift{predicate, values, maps.Clone(values), d.list, d.lang, facts{}}
	return nil
}

// definitionAt returns the definition that the predicate of the drift has at a site.
func (l *life) definitionAt(s *site) (definition, error) {
	blocks, _, err := l.ask(l.as(s, root), s, fmt.Sprintf("schema(pred: %s) { type list lang }", l.drift.predicate))
	if err != nil {
		return definition{}, err
	}
	p := blocks["schema"][0]
	return definition{typ: textOf(p["type"]), list: p["list"] == true, lang: p["lang"] == true}, nil
}

// inDrift returns a step that does nothing outside a drift. Its first argument is a site, whose definition it receives.
func inDrift(run func(*life, *site, definition, arguments) error) func(*life, arguments) error {
	return func(l *life, a arguments) error {
		if l.drift == nil {
			return nil
		}
		d, err := l.definitionAt(l.site(a))
		if err != nil {
			return err
		}
		return run(l, l.site(a), d, a)
	}
}

// redefineAt changes a definition at one site, which may refuse it.
func (l *life) redefineAt(s *site, d definition) error {
	hadList, hadLang := l.drift.hadList || d.list, l.drift.hadLang || d.lang
	if hadList && hadLang || d.lang && d.typ != "string" {
		return nil
	}
	l.drift.hadList, l.drift.hadLang = hadList, hadLang
	if err := l.alter(s, &api.Operation{Schema: d.text(l.drift.predicate)}); !isRefusal(err) {
		return err
	}
	return nil
}

func (l *life) changeTypeAt(s *site, d definition, a arguments) error {
	if d.isPlain() {
		d.typ = plainTypes[a.number(1)%len(plainTypes)]
	}
	return l.redefineAt(s, d)
}

func (l *life) makeListAt(s *site, d definition, _ arguments) error {
	d.list = true
	return l.redefineAt(s, d)
}

func (l *life) toggleLangAt(s *site, d definition, _ arguments) error {
	d.lang = !d.lang
	return l.redefineAt(s, d)
}

// seenAt returns the uid of the first or the second graph node, and its values at a site.
func (l *life) seenAt(s *site, d definition, k int) (uid string, seen []fact, err error) {
	uid = l.model.find(fmt.Sprint("n", k/7))
	all, err := l.read(l.as(s, root), s, l.drift.predicate, d)
	return uid, all.sortedOf(uid), err
}

// setAt writes a value. The arguments after the site are the graph node, the value and the language.
func (l *life) setAt(s *site, d definition, a arguments) error {
	uid, seen, err := l.seenAt(s, d, a.number(1))
	f := fact{uid: uid, predicate: l.drift.predicate, value: d.value(a.number(2) % 9)}
	if d.typ == "uid" {
		f.value = l.model.find(fmt.Sprint("n", a.number(2)%labels))
	}
	if d.lang {
		f.lang = languages[a.number(3)%len(languages)]
	}
	if err != nil || uid == "" || f.value == "" {
		return err
	}
	if _, err := l.mutate(s, statement(f, d)+" .", ""); err != nil {
		return err
	}
	for _, old := range seen {
		if !d.list && old.lang == f.lang {
			l.drift.remove(old)
		}
	}
	if l.drift.most.has(f) {
		l.drift.repeated[f] = ""
	}
	l.drift.least.unset(f, d)
	l.drift.least[f], l.drift.most[f] = "", ""
	return nil
}

// deleteAt deletes a value that the site has or, for a number above 6, all values of the graph node.
func (l *life) deleteAt(s *site, d definition, a arguments) error {
	uid, seen, err := l.seenAt(s, d, a.number(1))
	if err != nil || len(seen) == 0 {
		return err
	}
	text := fmt.Sprintf("<%s> <%s> *", uid, l.drift.predicate)
	k := a.number(2)
	if k <= 6 {
		seen = seen[k%len(seen):][:1]
		text = statement(seen[0], d)
	}
	if _, err := l.mutate(s, "", text+" ."); err != nil {
		return err
	}
	if k <= 6 && !d.list { // if a merge has replaced the value since it was read, its deletion has no effect
		_, left, err := l.seenAt(s, d, a.number(1))
		if err != nil || slices.ContainsFunc(left, func(f fact) bool { return f.lang == seen[0].lang && f.value != seen[0].value }) {
			return err
		}
	}
	if k > 6 { // it is also a later write of the value without a language, even if the site has only translations
		l.drift.least.unset(fact{uid: uid, predicate: l.drift.predicate}, d)
	}
	for _, f := range seen {
		l.drift.least.unset(f, d)
		l.drift.remove(f)
	}
	return nil
}

// setLink cuts the link between a site and the next one or, for a number above 5, restores it.
func (l *life) setLink(s *site, _ definition, a arguments) error {
	l.net.setCut(s.id, l.sites[(a.number(0)+1)%len(l.sites)].id, a.number(1) <= 5)
	return nil
}

// pause gives the sites time for a part of their exchange.
func (l *life) pause(a arguments) error {
	time.Sleep(time.Duration(a.number(0)*a.number(0)) * 30 * time.Millisecond)
	return nil
}

// endDrift gives all sites the same definition, as an operator would, and takes their common values into the model.
func (l *life) endDrift() error {
	if l.drift == nil {
		return nil
	}
	predicate, bounds := l.drift.predicate, l.drift
	l.net.heal()
	d, err := l.agreeOnKind()
	if err != nil {
		return err
	}
	if err := l.awaitExchange(); err != nil {
		return err
	}
	if d.lang = bounds.hadLang && d.typ == "string"; d.lang { // the sites that have received translations have @lang already
		if err := l.alterAll(d.text(predicate)); err != nil {
			return err
		}
	}
	if d.list {
		l.awaitEqual() // the comparisons may still have to repair the list
	}
	got, err := l.read(l.as(l.sites[0], root), l.sites[0], predicate, d)
	if err != nil {
		return err
	}
	want := maps.Clone(bounds.least)
	for f, facet := range got {
		if _, may := bounds.most[f]; d.list && may && !want.has(f) { // a single value is the last one that was written
			want[f] = facet
		}
	}
	l.drift, l.model.definitions[predicate], l.redefined[predicate] = nil, d, l.step
	l.model.facts.remove("", predicate)
	maps.Copy(l.model.facts, want)
	return l.check()
}

// agreeOnKind gives all sites the type of the last one or, if one refuses that, the type string. If one has a list, all get one.
func (l *life) agreeOnKind() (d definition, err error) {
	for _, s := range l.sites {
		own, err := l.definitionAt(s)
		if err != nil {
			return d, err
		}
		d.typ, d.list = own.typ, d.list || own.list
	}
	if err = l.imposeKind(d); isRefusal(err) {
		d.typ = "string"
		err = l.imposeKind(d)
	}
	return d, err
}

// imposeKind changes the definition at the sites that have another type than d, or no list.
func (l *life) imposeKind(d definition) error {
	for _, s := range l.sites {
		own, err := l.definitionAt(s)
		if err == nil && (own.typ != d.typ || own.list != d.list) {
			err = l.alter(s, &api.Operation{Schema: d.text(l.drift.predicate)})
		}
		if err != nil {
			return err
		}
	}
	return nil
}
