package faultproxy

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"sync"
)

// malformedLine starts like an event but is invalid JSON.
const malformedLine = `{"type":"MODIFIED","object":{"kind": oops` + "\n"

// errBroken aborts a body instead of ending it cleanly.
var errBroken = errors.New("broken by a fault")

// watchBody forwards a watch response, one event per line, until a fault triggers.
type watchBody struct {
	ctx         context.Context
	upstream    io.ReadCloser
	lines       chan []byte
	upstreamErr error // valid after lines is closed
	faults      chan *Fault
	disconnect  func(Action) // breaks the connection as a cut or a reset does

	fault    *Fault
	seen     int
	pending  bytes.Buffer
	finalErr error // returned after pending is drained
	onClose  func()
	closing  sync.Once
}

func newWatchBody(ctx context.Context, upstream io.ReadCloser, fault *Fault, disconnect func(Action)) *watchBody {
	b := &watchBody{ctx: ctx, upstream: upstream, fault: fault, disconnect: disconnect,
		lines: make(chan []byte), faults: make(chan *Fault, 1), onClose: func() {}}
	go b.readLines()
	return b
}

func (b *watchBody) readLines() {
	defer close(b.lines)
	reader := bufio.NewReader(b.upstream)
	for {
		line, err := reader.ReadBytes('\n')
		if len(line) > 0 {
			select {
			case b.lines <- line:
			case <-b.ctx.Done():
				b.upstreamErr = b.ctx.Err()
				return
			}
		}
		if err != nil {
			b.upstreamErr = err
			return
		}
	}
}

// interrupt queues a fault for an open watch. It returns false if one is already queued.
func (b *watchBody) interrupt(f *Fault) bool {
	select {
	case b.faults <- f:
		return true
	default:
		return false
	}
}

func (b *watchBody) Read(p []byte) (int, error) {
	for b.pending.Len() == 0 && b.finalErr == nil {
		b.next()
	}
	if b.pending.Len() > 0 {
		return b.pending.Read(p)
	}
	return 0, b.finalErr
}

// next waits for a line, a fault or the end.
func (b *watchBody) next() {
	if b.fault != nil && b.seen >= b.fault.AfterEvents && b.fault.Action != Truncate {
		b.inject(nil)
		return
	}
	select {
	case line, ok := <-b.lines:
		switch {
		case !ok:
			b.finalErr = b.upstreamErr
		case b.fault != nil && b.seen >= b.fault.AfterEvents:
			b.inject(line)
		default:
			b.seen++
			b.pending.Write(line)
		}
	case f := <-b.faults:
		b.fault, b.seen = f, 0
	case <-b.ctx.Done():
		b.finalErr = b.ctx.Err()
	}
}

// inject applies the current fault. Only Truncate uses line.
func (b *watchBody) inject(line []byte) {
	f := b.fault
	b.fault = nil
	switch f.Action {
	case GoneEvent, ErrorEvent:
		b.pending.WriteString(errorEvent(f.Code))
		b.finalErr = io.EOF
	case Malformed:
		b.pending.WriteString(malformedLine)
	case Truncate:
		b.pending.Write(line[:len(line)/2])
		b.finalErr = io.EOF
	case Stall:
		select {
		case <-f.released:
		case <-b.ctx.Done():
			b.finalErr = b.ctx.Err()
		}
	default:
		b.disconnect(f.Action)
		b.finalErr = errBroken
	}
}

func (b *watchBody) Close() error {
	b.closing.Do(b.onClose)
	return b.upstream.Close()
}

// truncatedAfter is the number of bytes forwarded from a truncated non-watch response.
const truncatedAfter = 512

// faultyBody corrupts the body of a non-watch response.
func faultyBody(upstream io.ReadCloser, action Action) io.ReadCloser {
	changed := io.Reader(upstream)
	if action == Malformed {
		changed = io.MultiReader(bytes.NewReader([]byte(malformedLine)), upstream)
	} else {
		changed = io.LimitReader(upstream, truncatedAfter)
	}
	return struct {
		io.Reader
		io.Closer
	}{changed, upstream}
}
