package fault

import (
	"net/http"
)

// HTTPStatus returns the status of a response with the error.
func HTTPStatus(err error) int {
	switch ClassOf(err) {
	case Invalid:
		return http.StatusBadRequest
	case Denied:
		return http.StatusForbidden
	case NotFound:
		return http.StatusNotFound
	case Aborted, Conflict:
		return http.StatusConflict
	case Exhausted:
		return http.StatusTooManyRequests
	case Unavailable:
		return http.StatusServiceUnavailable
	case Unknown:
		return http.StatusGatewayTimeout
	case Disabled:
		return http.StatusNotImplemented
	case Unauthenticated:
		return http.StatusUnauthorized
	case Internal:
	}
	return http.StatusInternalServerError
}
