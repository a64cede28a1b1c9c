package faultproxy

import (
	"net"
	"sync"
)

// connTracker tracks client connections so that they can be cut or stalled. It works below
// TLS, so a stall looks like a dead link: even pings get no response.
type connTracker struct {
	mu    sync.Mutex
	open  map[*trackedConn]struct{}
	total int
	// flowing is closed while nothing is stalled.
	flowing chan struct{}
}

func newConnTracker() *connTracker {
	flowing := make(chan struct{})
	close(flowing)
	return &connTracker{open: map[*trackedConn]struct{}{}, flowing: flowing}
}

func (t *connTracker) stall() {
	t.mu.Lock()
	defer t.mu.Unlock()
	select {
	case <-t.flowing:
		t.flowing = make(chan struct{})
	default: // stalled already
	}
}

func (t *connTracker) resume() {
	t.mu.Lock()
	defer t.mu.Unlock()
	select {
	case <-t.flowing:
	default:
		close(t.flowing)
	}
}

// cut closes all open connections and returns their number.
func (t *connTracker) cut() int {
	t.mu.Lock()
	conns := make([]*trackedConn, 0, len(t.open))
	for conn := range t.open {
		conns = append(conns, conn)
	}
	t.mu.Unlock()
	for _, conn := range conns {
		conn.Close()
	}
	return len(conns)
}

func (t *connTracker) counts() (open, total int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return len(t.open), t.total
}

func (t *connTracker) flow() <-chan struct{} {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.flowing
}

// trackedListener registers every accepted connection with the tracker.
type trackedListener struct {
	net.Listener
	tracker *connTracker
}

func (l trackedListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	tracked := &trackedConn{Conn: conn, tracker: l.tracker, closed: make(chan struct{})}
	l.tracker.mu.Lock()
	defer l.tracker.mu.Unlock()
	l.tracker.open[tracked] = struct{}{}
	l.tracker.total++
	return tracked, nil
}

type trackedConn struct {
	net.Conn
	tracker *connTracker
	once    sync.Once
	closed  chan struct{}
}

func (c *trackedConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if err == nil {
		err = c.wait()
	}
	return n, err
}

func (c *trackedConn) Write(b []byte) (int, error) {
	if err := c.wait(); err != nil {
		return 0, err
	}
	return c.Conn.Write(b)
}

func (c *trackedConn) wait() error {
	select {
	case <-c.tracker.flow():
		return nil
	case <-c.closed:
		return net.ErrClosed
	}
}

func (c *trackedConn) Close() error {
	c.once.Do(func() {
		close(c.closed)
		c.tracker.mu.Lock()
		delete(c.tracker.open, c)
		c.tracker.mu.Unlock()
	})
	return c.Conn.Close()
}

// reset closes the connection with a TCP reset.
func (c *trackedConn) reset() {
	if tcp, ok := c.Conn.(*net.TCPConn); ok {
		_ = tcp.SetLinger(0) // fails only on a closed connection
	}
	c.Close()
}
