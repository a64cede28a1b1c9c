package main

import (
	"bufio"
	"context"
	"io"
	"os"
	"sync/atomic"
	"time"
)

// withLifetime cancels the context when standard input closes or the parent process exits, so
// that a crashed test leaves no cluster behind.
//
// A "keep" or "discard" line on standard input sets whether the state survives the exit. A
// test can then keep the state for a restart without leaking it after a later crash.
func withLifetime(ctx context.Context, untilInputCloses bool, parent int, keep *atomic.Bool) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	if untilInputCloses {
		go func() {
			readCommands(os.Stdin, keep)
			cancel()
		}()
	}
	if parent != 0 {
		go func() {
			for processExists(parent) {
				select {
				case <-ctx.Done():
					return
				case <-time.After(500 * time.Millisecond):
				}
			}
			cancel()
		}()
	}
	return ctx, cancel
}

// readCommands returns when the input closes or fails.
func readCommands(input io.Reader, keep *atomic.Bool) {
	lines := bufio.NewScanner(input)
	for lines.Scan() {
		switch lines.Text() {
		case "keep":
			keep.Store(true)
		case "discard":
			keep.Store(false)
		}
	}
}
