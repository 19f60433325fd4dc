package posting

import (
	"bytes"
	"context"
	"errors"
)

// EachList calls visit for the lists in [from, to) that are not empty, until it returns false. The keys must have the same
// keys.RangePrefix, and are valid only during the call. They are in ascending order, or descending if down is set. The cost does not depend
// on the number of former keys, except for the first reader that passes them.
func (v *View) EachList(ctx context.Context, from, to []byte, down bool, visit func(key []byte, l List) bool) error {
	if bytes.Compare(from, to) >= 0 {
		return nil
	}
	cached, isCached, err := v.Keys(ctx, from, to)
	if err == nil {
		err = v.await()
	}
	if err != nil {
		return err
	}
	w := listWalk{v: v, visit: visit}
	if !isCached && !down {
		return w.scan(ctx, from, to)
	}
	w.gaps = v.newGapCursor(from, to, down)
	for w.isRestarting = true; w.isRestarting && !w.gaps.isDone() && err == nil; {
		if w.isRestarting = false; down {
			to = bytes.Clone(w.gaps.at)
		} else {
			from = bytes.Clone(w.gaps.at)
		}
		if isCached {
			err = w.readAll(ctx, keysIn(cached, from, to), down)
		} else {
			err = v.KeysDescending(from, to, func(key []byte) (bool, error) { return w.read(ctx, key) })
		}
	}
	return errors.Join(err, w.gaps.close(err == nil && !w.isStopped))
}

// listWalk is a call of EachList.
type listWalk struct {
	v     *View
	visit func(key []byte, l List) bool
	gaps  *gapCursor
	steps int
	// isRestarting reports that the walk must continue after a gap, and isStopped that visit has returned false.
	isRestarting, isStopped bool
}

// stepsPerCheck is the number of lists between two checks of the context.
const stepsPerCheck = 256

func (w *listWalk) check(ctx context.Context) error {
	if w.steps++; w.steps%stepsPerCheck == 0 {
		return ctx.Err()
	}
	return nil
}

// scan reads the lists from disk, in ascending order.
func (w *listWalk) scan(ctx context.Context, from, to []byte) (err error) {
	it := w.v.ScanPresent(from, to)
	defer func() { err = errors.Join(err, it.Close()) }()
	for it.Next() {
		if err := w.check(ctx); err != nil {
			return err
		}
		l, err := it.List()
		if err != nil || !w.visit(it.Key(), l) {
			return err
		}
	}
	return nil
}

func (w *listWalk) readAll(ctx context.Context, list []string, down bool) error {
	var key []byte
	for i := range list {
		if down {
			i = len(list) - 1 - i
		}
		key = append(key[:0], list[i]...)
		if more, err := w.read(ctx, key); !more || err != nil {
			return err
		}
	}
	return nil
}

// read visits one key, and reports whether the walk continues with the next one.
func (w *listWalk) read(ctx context.Context, key []byte) (more bool, err error) {
	if err := w.check(ctx); err != nil {
		return false, err
	}
	l, err := w.v.List(key)
	if err != nil {
		return false, err
	}
	isEmpty := l.IsEmpty()
	skips := w.gaps.visit(key, isEmpty)
	w.isStopped = !isEmpty && !w.visit(key, l)
	w.isRestarting = skips && !w.isStopped
	return !skips && !w.isStopped, nil
}
