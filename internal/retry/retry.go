// Package retry repeats calls that have failed.
package retry

import (
	"context"
	"slices"
	"time"

	"github.com/cenkalti/backoff/v5"

	"dragg/internal/fault"
	"dragg/internal/sleep"
)

// Policy specifies the retried errors, the delays between attempts, and the limits.
type Policy struct {
	// Delay is the first delay between two attempts. If MaxDelay is set, the delays double up to it. They vary randomly by 20%, so that
	// nodes that have lost the same peer do not all call it at the same time.
	Delay, MaxDelay time.Duration
	// Do gives up when it has made Attempts attempts and Timeout has passed. If both are 0, it never gives up.
	Attempts int
	Timeout  time.Duration
	// If reports whether an error is retried. If it is nil, all are.
	If func(error) bool
}

// Classes returns a function for Policy.If that selects the errors of the given classes.
func Classes(classes ...fault.Class) func(error) bool {
	return func(err error) bool { return slices.Contains(classes, fault.ClassOf(err)) }
}

// Attempt is the state of a call of Policy.Do.
type Attempt struct {
	// Failures is the number of earlier attempts. A function that makes progress can set it to 0; the delays and limits then start again.
	Failures int
}

// Do calls fn until it returns nil or an error that is not retried, or until a limit is reached. It returns the last error of fn, or that
// of ctx if ctx ends during a delay.
func (p Policy) Do(ctx context.Context, fn func(*Attempt) error) error {
	var delays *backoff.ExponentialBackOff
	for a, began := new(Attempt), time.Now(); ; {
		err := fn(a)
		if err == nil || ctx.Err() != nil || p.If != nil && !p.If(err) {
			return err
		}
		if a.Failures++; a.Failures == 1 {
			if delays != nil {
				began = time.Now()
			}
			delays = p.Delays()
		}
		if (p.Attempts != 0 || p.Timeout != 0) && a.Failures >= p.Attempts && time.Since(began) >= p.Timeout {
			return err
		}
		if err := sleep.For(ctx, delays.NextBackOff()); err != nil {
			return err
		}
	}
}

// Delays returns the sequence of the delays.
func (p Policy) Delays() *backoff.ExponentialBackOff {
	return &backoff.ExponentialBackOff{
		InitialInterval: p.Delay, MaxInterval: max(p.Delay, p.MaxDelay), Multiplier: 2, RandomizationFactor: 0.2,
	}
}
