// Package faultproxy injects network faults between a client and an API server: closed and
// stalled connections, errors, expired watches and corrupt bodies.
package faultproxy

import (
	"context"
	"crypto/tls"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"time"
)

type Proxy struct {
	rules   *rules
	tracker *connTracker
	forward *httputil.ReverseProxy
	server  *http.Server

	mu       sync.Mutex
	requests map[string]int
}

type connKey struct{}

type faultKey struct{}

// New returns a proxy to target, which it verifies with tlsConfig. The client's bearer token
// is forwarded.
func New(target *url.URL, tlsConfig *tls.Config) *Proxy {
	p := &Proxy{rules: newRules(), tracker: newConnTracker(), requests: map[string]int{}}
	silent := log.New(io.Discard, "", 0) // broken connections are expected
	p.forward = &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(target) },
		// Each watch gets its own upstream connection, so closing one does not affect the others.
		Transport:      &http.Transport{TLSClientConfig: tlsConfig, MaxIdleConnsPerHost: 64, DisableCompression: true},
		FlushInterval:  -1, // flush each event immediately
		ModifyResponse: p.modifyResponse,
		ErrorLog:       silent,
	}
	p.server = &http.Server{Handler: p, ErrorLog: silent,
		ConnContext: func(ctx context.Context, conn net.Conn) context.Context {
			return context.WithValue(ctx, connKey{}, conn)
		}}
	return p
}

// Serve serves TLS, with HTTP/2 for clients that want it, until Close.
func (p *Proxy) Serve(listener net.Listener, config *tls.Config) error {
	p.server.TLSConfig = config
	return p.server.ServeTLS(trackedListener{listener, p.tracker}, "", "")
}

// Close ends all connections.
func (p *Proxy) Close() error {
	err := p.server.Close()
	p.tracker.resume()
	p.tracker.cut() // the server does not track upgraded connections
	return err
}

func (p *Proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	p.requests[r.URL.Path]++
	p.mu.Unlock()
	f := p.rules.match(r)
	if f == nil || f.affectsBody(isWatch(r)) {
		p.forwardRequest(w, r, f)
		return
	}
	switch f.Action {
	case Status:
		writeStatus(w, f)
	case Delay:
		if wait(r.Context(), time.After(f.delay())) {
			p.forwardRequest(w, r, nil)
		}
	case Stall:
		if wait(r.Context(), f.released) {
			p.forwardRequest(w, r, nil)
		}
	default:
		disconnect(r.Context(), f.Action)
		panic(http.ErrAbortHandler)
	}
}

func wait[T any](ctx context.Context, until <-chan T) bool {
	select {
	case <-until:
		return true
	case <-ctx.Done():
		return false
	}
}

func writeStatus(w http.ResponseWriter, f *Fault) {
	w.Header().Set("Content-Type", "application/json")
	if f.RetryAfterSeconds > 0 {
		w.Header().Set("Retry-After", strconv.Itoa(f.RetryAfterSeconds))
	}
	w.WriteHeader(f.Code)
	_, _ = io.WriteString(w, toJSON(statusObject(f.Code, f.RetryAfterSeconds))) // the client may be gone
}

func (p *Proxy) forwardRequest(w http.ResponseWriter, r *http.Request, f *Fault) {
	r = r.WithContext(context.WithValue(r.Context(), faultKey{}, f))
	if f != nil || isWatch(r) {
		// A compressed body has no lines.
		r.Header.Set("Accept-Encoding", "identity")
	}
	p.forward.ServeHTTP(w, r)
}

// modifyResponse injects the fault into the body. Watches are always wrapped, because a fault
// may be added while they are open.
func (p *Proxy) modifyResponse(response *http.Response) error {
	request := response.Request
	ctx := request.Context()
	f, _ := ctx.Value(faultKey{}).(*Fault)
	isJSON := strings.HasPrefix(response.Header.Get("Content-Type"), "application/json")
	switch {
	case response.StatusCode != http.StatusOK:
	case isWatch(request) && isJSON:
		body := newWatchBody(ctx, response.Body, f, func(action Action) { disconnect(ctx, action) })
		body.onClose = func() { p.rules.closeWatch(body) }
		p.rules.openWatch(body, request)
		response.Body = body
	case f != nil:
		response.Body = faultyBody(response.Body, f.Action)
		response.ContentLength = -1
		response.Header.Del("Content-Length")
	}
	return nil
}

// disconnect closes the request's connection.
func disconnect(ctx context.Context, action Action) {
	conn, _ := ctx.Value(connKey{}).(net.Conn)
	if secure, ok := conn.(*tls.Conn); ok {
		conn = secure.NetConn()
	}
	tracked, ok := conn.(*trackedConn)
	switch {
	case !ok:
	case action == Reset:
		tracked.reset()
	default:
		tracked.Close()
	}
}
