package dql

// parseSchemaQuery parses schema(pred: [a, b]) { type index }. It ignores the text after it (docs/dql-facts.md, fact 40).
func (p *parser) parseSchemaQuery() (*Document, error) {
	p.i++
	q := &SchemaQuery{}
	if p.accept("(") {
		if err := p.parseSchemaArgs(q); err != nil {
			return nil, err
		}
	}
	if p.accept("{") {
		for !p.accept("}") {
			if p.accept(",") {
				continue
			}
			t := p.next()
			if t.kind != tName {
				return nil, p.failAt(t, "Expected a field of the schema. Got: %s", t.quoted())
			}
			if err := p.countArg(); err != nil {
				return nil, err
			}
			q.Fields = append(q.Fields, t.text)
		}
	}
	return &Document{Schema: q}, nil
}

func (p *parser) parseSchemaArgs(q *SchemaQuery) error {
	for !p.accept(")") {
		if p.accept(",") {
			continue
		}
		key := p.next()
		if key.kind != tName {
			return p.failAt(key, "Expecting argument name. Got: %s", key.quoted())
		}
		if err := p.expectColon(key); err != nil {
			return err
		}
		names, err := p.parseNameList()
		if err != nil {
			return err
		}
		switch k := key.text; {
		case (k == "pred" || k == "preds" || k == "predicate") && !q.ByPred:
			q.Preds, q.ByPred = names, true
		case k == "type" && !q.ByType:
			q.Types, q.ByType = names, true
		default:
			return p.failAt(key, "Got invalid keyword: %s at schema", key.text)
		}
	}
	return nil
}

// parseNameList parses a or [a, b].
func (p *parser) parseNameList() ([]string, error) {
	if !p.accept("[") {
		t := p.next()
		if t.kind != tName && t.kind != tIRI {
			return nil, p.failAt(t, "Expected a name. Got: %s", t.quoted())
		}
		return []string{t.text}, nil
	}
	var names []string
	for !p.accept("]") {
		if p.accept(",") {
			continue
		}
		t := p.next()
		if t.kind != tName && t.kind != tIRI {
			return nil, p.failAt(t, "Expected a name. Got: %s", t.quoted())
		}
		if err := p.countArg(); err != nil {
			return nil, err
		}
		names = append(names, t.text)
	}
	return names, nil
}
