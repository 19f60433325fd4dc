package syntax

import (
	"fmt"
	"strings"

	"dragg/alpha/internal/cypher/value"
)

// String returns the expression as text, for plans and errors.
func (e *Expr) String() string {
	switch e.Op {
	case Literal:
		return e.Value.String()
	case Parameter:
		return "$" + value.QuoteName(e.Name)
	case Variable:
		if e.Name == "" {
			return fmt.Sprint("anon_", e.Slot)
		}
		if e.Name[0] == localMark {
			return "it"
		}
		return value.QuoteName(e.Name)
	case Property:
		return e.Args[0].operand() + "." + value.QuoteName(e.Name)
	case Index:
		return fmt.Sprintf("%s[%s]", e.Args[0].operand(), e.Args[1])
	case Slice:
		return fmt.Sprintf("%s[%s..%s]", e.Args[0].operand(), e.Args[1], e.Args[2])
	case List:
		return "[" + Join(e.Args, ", ") + "]"
	case Map:
		return entries(e.Keys, e.Args, "")
	case MapProjection:
		return e.Args[0].operand() + entries(e.Keys, e.Args[1:], textIf(e.Flag, ".*"))
	case Function:
		return e.Name + "(" + textIf(e.Flag, "DISTINCT ") + textIf(e.Name == "count" && len(e.Args) == 0, "*") + Join(e.Args, ", ") + ")"
	case HasLabels:
		return e.Args[0].operand() + ":" + e.Labels.String()
	case Not:
		return "NOT " + e.Args[0].operand()
	case Negate:
		return "-" + e.Args[0].operand()
	case IsNull:
		return e.Args[0].operand() + " IS NULL"
	case IsType:
		return e.Args[0].operand() + " IS :: " + e.Type.Kinds.String()
	case Case:
		text := "CASE"
		for i := 0; i+1 < len(e.Args); i += 2 {
			text += fmt.Sprintf(" WHEN %s THEN %s", e.Args[i], e.Args[i+1])
		}
		return fmt.Sprintf("%s ELSE %s END", text, e.Args[len(e.Args)-1])
	case Let:
		return fmt.Sprintf("%s with %s = %s", e.Args[1], e.Locals[0], e.Args[0])
	case Comprehension:
		return fmt.Sprintf("[%s IN %s WHERE %s | %s]", e.Locals[0], e.Args[0], e.Args[1], e.Args[2])
	case Quantifier:
		return fmt.Sprintf("%s(%s IN %s WHERE %s)", e.Name, e.Locals[0], e.Args[0], e.Args[1])
	case Reduce:
		return fmt.Sprintf("reduce(%s = %s, %s IN %s | %s)", e.Locals[1], e.Args[1], e.Locals[0], e.Args[0], e.Args[2])
	case Exists, Count, Collect:
		return strings.Join(strings.Fields(e.Text), " ")
	}
	operands := make([]string, len(e.Args))
	for i, arg := range e.Args {
		operands[i] = arg.operand()
	}
	return strings.Join(operands, " "+e.Op.String()+" ")
}

// operand returns the text of e as the operand of an operator.
func (e *Expr) operand() string {
	if e.Op >= And && e.Op <= IsType {
		return "(" + e.String() + ")"
	}
	return e.String()
}

// Join returns the texts of expressions with a separator between them.
func Join(list []*Expr, separator string) string {
	texts := make([]string, len(list))
	for i, e := range list {
		texts[i] = e.String()
	}
	return strings.Join(texts, separator)
}

func entries(keys []string, values []*Expr, first string) string {
	var texts []string
	if first != "" {
		texts = append(texts, first)
	}
	for i, key := range keys {
		texts = append(texts, value.QuoteName(key)+": "+values[i].String())
	}
	return "{" + strings.Join(texts, ", ") + "}"
}

func textIf(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}

// String returns the label expression as text, without the first colon.
func (l *Labels) String() string {
	switch l.Op {
	case LabelName:
		return value.QuoteName(l.Name)
	case LabelWildcard:
		return "%"
	case LabelAllOf:
		return "$(" + l.List.String() + ")"
	case LabelAnyOf:
		return "$any(" + l.List.String() + ")"
	}
	texts := make([]string, len(l.Args))
	for i, arg := range l.Args {
		texts[i] = arg.String()
		if len(arg.Args) > 1 {
			texts[i] = "(" + texts[i] + ")"
		}
	}
	switch l.Op {
	case LabelNot:
		return "!" + texts[0]
	case LabelAnd:
		return strings.Join(texts, "&")
	}
	return strings.Join(texts, "|")
}

// Shape returns a statement without its comments, numbers and strings, so that statements which differ only in these have the same shape.
// It returns "" if the text has an invalid token.
func Shape(text string) string {
	tokens, err := tokenize(text)
	if err != nil {
		return ""
	}
	var b strings.Builder
	for i, t := range tokens[:len(tokens)-1] {
		if i > 0 && tokens[i-1].end < t.pos {
			b.WriteByte(' ')
		}
		if t.kind == number || t.kind == quoted {
			b.WriteByte('?')
		} else {
			b.WriteString(text[t.pos:t.end])
		}
	}
	return b.String()
}
