// Package remote calls the endpoints of fields with @custom(http:), and the lambda server for @lambda and @lambdaOnMutate.
//
// The user who uploads a schema chooses the addresses, so the calls have limits: the permitted hosts, a deadline, a maximum size
// and number. Redirects are not followed, because they could lead to other hosts. The operator chooses the lambda server, so its host
// needs no permission.
package remote
