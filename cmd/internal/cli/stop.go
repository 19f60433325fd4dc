package cli

import (
	"context"
	"errors"
)

// IsStopped reports whether a signal to stop caused the error of a command.
func IsStopped(ctx context.Context, err error) bool {
	return errors.Is(err, context.Canceled) && ctx.Err() != nil
}

// UntilStopped returns the error of a command that runs until it receives a signal to stop. The signal itself is not an error.
func UntilStopped(ctx context.Context, err error) error {
	if IsStopped(ctx, err) {
		return nil
	}
	return err
}
