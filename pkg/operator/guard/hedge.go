package guard

import (
	"context"
	"time"
)

// hedgeInterval is how long a request for the budget may go unanswered before it is sent once more.
const hedgeInterval = 400 * time.Millisecond

// hedged returns the first answer to a request that it repeats while there is none. The budget must close while a voter is
// cut off (rule R7.2), and an API server goes on sending a share of its requests to that voter, where they hang. An attempt
// is not given up, since the API server may only be slow.
func hedged[T any](ctx context.Context, request func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	type answer struct {
		value T
		err   error
	}
	first := make(chan answer, 1)
	for {
		go func() {
			value, err := request(ctx)
			select {
			case first <- answer{value, err}:
			default:
			}
		}()
		select {
		case a := <-first:
			return a.value, a.err
		case <-ctx.Done():
			a := <-first
			return a.value, a.err
		case <-time.After(hedgeInterval):
		}
	}
}
