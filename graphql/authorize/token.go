package authorize

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/golang-jwt/jwt/v5"

	"dragg/graphql/model"
)

// Claims contains the claims in the token of a user: those in the namespace of the schema, and those of the whole token.
type Claims struct {
	values map[string]any
	// err is the reason why the token is not valid, or that a required token is missing. It is nil if the user may continue.
	err error
	// expires is the end of the token in seconds since 1970; 0 if it has none.
	expires int64
}

// Expires returns the end of the token in seconds since 1970; 0 if it does not end.
func (c *Claims) Expires() int64 { return c.expires }

// Values returns the claims by name. Numbers are of type json.Number.
func (c *Claims) Values() map[string]any { return c.values }

// Err returns the reason why the token is not valid.
func (c *Claims) Err() error { return c.err }

var (
	errNoToken = errors.New("a token is required, but the request has none")
	errExpired = errors.New("token has invalid claims: token is expired") // clients look for this text
)

// ReadToken verifies the token of a request. keys finds the keys of tokens if the schema has no key.
func ReadToken(a *model.Authorization, text string, keys jwt.Keyfunc) *Claims {
	if a == nil {
		return &Claims{}
	}
	text = strings.TrimSpace(strings.TrimPrefix(text, "Bearer "))
	if text == "" {
		if a.ClosedByDefault {
			return &Claims{err: errNoToken}
		}
		return &Claims{}
	}
	methods := []string{a.Algo}
	if len(a.JWKURLs) > 0 {
		methods = []string{"RS256", "RS384", "RS512"}
	} else {
		keys = func(*jwt.Token) (any, error) { return verificationKey(a) }
	}
	all := jwt.MapClaims{}
	_, err := jwt.ParseWithClaims(text, all, keys, jwt.WithValidMethods(methods), jwt.WithJSONNumber())
	if errors.Is(err, jwt.ErrTokenExpired) {
		err = errExpired // without the time, so that the text is always the same
	}
	if err != nil {
		return &Claims{err: fmt.Errorf("unable to parse jwt token:%w", err)}
	}
	switch audience, err := all.GetAudience(); {
	case len(a.Audience) == 0:
	case err == nil && len(audience) == 0:
		return &Claims{err: fmt.Errorf("the token in %s names no audience: add the claim aud, or remove Audience from the schema", a.Header)}
	case err != nil || !containsAny(audience, a.Audience):
		return &Claims{err: fmt.Errorf("the token in %s is for another audience", a.Header)}
	}
	c := &Claims{values: all}
	if end, err := all.GetExpirationTime(); err == nil && end != nil {
		c.expires = end.Unix()
	}
	for _, name := range []string{"exp", "iat", "nbf", "jti"} { // they differ between the tokens of a user, who could share no subscription
		delete(c.values, name)
	}
	own := all[a.Namespace]
	if text, ok := own.(string); ok { // some identity providers permit only texts as claims
		d := json.NewDecoder(strings.NewReader(text))
		d.UseNumber()
		if !json.Valid([]byte(text)) || d.Decode(&own) != nil {
			c.err = fmt.Errorf("the claim %s of the token must be a JSON object", a.Namespace)
		}
	}
	if own, ok := own.(map[string]any); ok {
		maps.Copy(c.values, own) // they take precedence over those of the whole token
	}
	return c
}

func verificationKey(a *model.Authorization) (any, error) {
	if strings.HasPrefix(a.Algo, "HS") {
		return []byte(a.VerificationKey), nil
	}
	return jwt.ParseRSAPublicKeyFromPEM([]byte(strings.ReplaceAll(a.VerificationKey, `\n`, "\n")))
}

func containsAny(list, wanted []string) bool {
	return slices.ContainsFunc(list, func(s string) bool { return slices.Contains(wanted, s) })
}
