package model

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Settings contains the settings in the comments of a schema.
type Settings struct {
	// Authorization specifies the tokens of users; nil if there are none.
	Authorization *Authorization
	// Origins contains the origins of web pages that may use the API; empty for all.
	Origins []string
	// Secrets contains the values of headers for remote endpoints by name.
	Secrets map[string]string
	// ShowsAdditions reports whether introspection shows the inputs and arguments that Dgraph does not generate.
	ShowsAdditions bool
}

// Authorization specifies where the tokens of users are, how they are signed, and which claims @auth uses.
type Authorization struct {
	VerificationKey string
	JWKURL          string
	JWKURLs         []string
	Header          string
	Namespace       string
	Algo            string
	Audience        []string
	ClosedByDefault bool
}

var algorithms = [...]string{"HS256", "HS384", "HS512", "RS256", "RS384", "RS512"}

const settingPrefix = "Dgraph."

// readSettings reads the lines # Dgraph.NAME VALUE of a schema, and the line # Dragg.ShowAdditions.
func readSettings(text string) (s Settings, err error) {
	for line := range strings.Lines(text) {
		comment, ok := strings.CutPrefix(strings.TrimSpace(line), "#")
		if !ok {
			continue
		}
		s.ShowsAdditions = s.ShowsAdditions || strings.TrimSpace(comment) == "Dragg.ShowAdditions"
		setting, ok := strings.CutPrefix(strings.TrimSpace(comment), settingPrefix)
		if !ok {
			continue
		}
		name, value, _ := strings.Cut(setting, " ")
		value = strings.TrimSpace(value)
		switch name {
		case "Authorization":
			if s.Authorization != nil {
				return s, fmt.Errorf("the schema has several lines Dgraph.Authorization: keep one")
			}
			s.Authorization, err = readAuthorization(value)
		case "Allow-Origin":
			var origin string
			if origin, err = strconv.Unquote(value); err != nil {
				err = fmt.Errorf("Dgraph.Allow-Origin needs an origin in quotes, not %s", value)
			}
			s.Origins = append(s.Origins, origin)
		case "Secret":
			key, quoted, _ := strings.Cut(value, " ")
			var secret string
			if secret, err = strconv.Unquote(strings.TrimSpace(quoted)); err != nil {
				err = fmt.Errorf("Dgraph.Secret %s needs a value in quotes", key)
			}
			if s.Secrets == nil {
				s.Secrets = map[string]string{}
			}
			s.Secrets[strings.Trim(key, `"`)] = secret
		default:
			err = fmt.Errorf("unknown setting %s%s: Authorization, Allow-Origin and Secret exist", settingPrefix, name)
		}
		if err != nil {
			return s, err
		}
	}
	return s, nil
}

func readAuthorization(text string) (*Authorization, error) {
	a := new(Authorization)
	if strings.HasPrefix(text, "{") {
		if err := json.Unmarshal([]byte(text), a); err != nil { // the names of members can have any case
			return nil, fmt.Errorf("Dgraph.Authorization is not valid JSON: %w", err)
		}
	} else if _, err := fmt.Sscanf(text, "%s %s %s %q", &a.Header, &a.Namespace, &a.Algo, &a.VerificationKey); err != nil { // in older schemas
		return nil, fmt.Errorf(`Dgraph.Authorization needs a JSON object such as {"Header": "X-Token", …}, not %.20s`, text)
	}
	if a.JWKURL != "" {
		a.JWKURLs = append(a.JWKURLs, a.JWKURL)
	}
	var missing []string
	for _, f := range []struct {
		name  string
		given bool
	}{
		{"Header", a.Header != ""},
		{"Namespace", a.Namespace != ""},
		{"VerificationKey or JWKUrl", a.VerificationKey != "" || len(a.JWKURLs) > 0},
		{"Algo", a.Algo != "" || len(a.JWKURLs) > 0},
		{"Audience", len(a.Audience) > 0 || len(a.JWKURLs) == 0},
	} {
		if !f.given {
			missing = append(missing, f.name)
		}
	}
	if len(missing) > 0 {
		return nil, fmt.Errorf("Dgraph.Authorization lacks %s", strings.Join(missing, ", "))
	}
	if len(a.JWKURLs) == 0 && !slices.Contains(algorithms[:], a.Algo) {
		return nil, fmt.Errorf("Dgraph.Authorization has the unknown Algo %s: use one of %s", a.Algo, strings.Join(algorithms[:], ", "))
	}
	return a, nil
}
