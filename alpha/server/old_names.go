package server

import "dragg/alpha/txn"

// oldParams contains the earlier names of URL parameters and gRPC metadata by their current name.
var oldParams = map[string]string{
	"query-recurse-depth": "query-recurse",
	"response-size":       "query-answer",
}

// readQueryLimits is like txn.ReadQueryLimits, but also reads the earlier names of parameters. It logs the first use of each.
func (s *Server) readQueryLimits(param func(name string) string) (txn.QueryLimits, error) {
	return txn.ReadQueryLimits(func(name string) string {
		value := param(name)
		old, ok := oldParams[name]
		if !ok || value != "" {
			return value
		}
		if value = param(old); value != "" {
			if _, isWarned := s.warnedParams.LoadOrStore(old, true); !isWarned {
				s.cfg.Logger.Warn("deprecated name; use its successor", "name", old, "successor", name)
			}
		}
		return value
	})
}
