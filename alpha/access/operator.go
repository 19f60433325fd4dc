package access

import (
	"slices"
	"time"

	"dragg/internal/fault"
	"dragg/internal/tokens"
)

// operatorLifetime is the time for which an operator's token is valid. Zero cannot read users and their groups, so it accepts
// the token until its end, even if the user is no longer a superadmin. The time is therefore short.
const operatorLifetime = 10 * time.Minute

// OperatorTokens returns a token for the administration of the cluster, in exchange for the tokens of a superadmin's login.
func (c *Control) OperatorTokens(login Tokens) (t Tokens, err error) {
	state, now := c.cfg.State(), time.Now()
	in, err := tokens.Parse(state.Keys, login.Access, tokens.UseAccess, now)
	if err != nil {
		return t, err
	}
	if in.Namespace != 0 || in.Groups == nil || !slices.Contains(*in.Groups, Guardians) {
		return t, fault.New(fault.Denied, "Only superadmin is allowed to do this operation")
	}
	in.Use, in.Groups = tokens.UseOperator, nil
	t.Access, err = tokens.Sign(state.Keys, *in, now.Add(operatorLifetime))
	return t, err
}
