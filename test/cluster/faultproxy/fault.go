package faultproxy

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"
)

// Action is what a fault does to a request.
type Action string

const (
	// Cut closes the connection, including all its HTTP/2 streams.
	Cut Action = "cut"
	// Reset closes the connection with a TCP reset.
	Reset Action = "reset"
	// Stall keeps the connection open but sends nothing until it is resumed or cleared.
	Stall Action = "stall"
	// Delay waits before the request is forwarded.
	Delay Action = "delay"
	// Status responds with an HTTP error and its Status object.
	Status Action = "status"
	// GoneEvent ends a watch with the error event of an expired version (410).
	GoneEvent Action = "gone-event"
	// ErrorEvent ends a watch with an error event of another code.
	ErrorEvent Action = "error-event"
	// Truncate ends the body cleanly in the middle of a line.
	Truncate Action = "truncate"
	// Malformed inserts a line of invalid JSON and continues.
	Malformed Action = "malformed"
)

var actions = []Action{Cut, Reset, Stall, Delay, Status, GoneEvent, ErrorEvent, Truncate, Malformed}

// Match selects the requests that a fault applies to.
type Match struct {
	// Path is a regular expression for the path and query. Empty matches all.
	Path string `json:"path,omitempty"`
	// Method is an HTTP method. Empty matches all.
	Method string `json:"method,omitempty"`
	// Watch matches only watches (true), only other requests (false), or both (nil).
	Watch *bool `json:"watch,omitempty"`
}

// Fault is one rule. For a watch, actions other than Delay and Status trigger after
// AfterEvents events. For other requests, they trigger before the response or in its body.
type Fault struct {
	ID     int    `json:"id"`
	Match  Match  `json:"match"`
	Action Action `json:"action"`
	// Code is the HTTP status, or the code of an error event.
	Code              int `json:"status,omitempty"`
	RetryAfterSeconds int `json:"retryAfterSeconds,omitempty"`
	DelayMs           int `json:"delayMs,omitempty"`
	AfterEvents       int `json:"afterEvents,omitempty"`
	// Count limits the number of affected requests. Zero means no limit.
	Count int `json:"count,omitempty"`
	// Open also applies the fault to watches that are already open.
	Open bool `json:"open,omitempty"`
	Hits int  `json:"hits"`

	path     *regexp.Regexp
	released chan struct{} // closed when it is cleared or resumed
}

// prepare validates a decoded fault and sets its defaults.
func (f *Fault) prepare() error {
	if !slices.Contains(actions, f.Action) {
		return fmt.Errorf("unknown action %q: use one of %v", f.Action, actions)
	}
	path, err := regexp.Compile(f.Match.Path)
	if err != nil {
		return fmt.Errorf("match.path: %w", err)
	}
	f.path, f.released = path, make(chan struct{})
	switch {
	case f.Action == Status && (f.Code < 400 || f.Code > 599):
		return fmt.Errorf("action status requires a status from 400 to 599, not %d", f.Code)
	case f.Action == Delay && f.DelayMs <= 0:
		return fmt.Errorf("action delay requires delayMs")
	case f.Action == GoneEvent:
		f.Code = http.StatusGone
	case f.Action == ErrorEvent && f.Code == 0:
		f.Code = http.StatusInternalServerError
	}
	return nil
}

func (f *Fault) matches(r *http.Request) bool {
	watch := isWatch(r)
	if (f.Action == GoneEvent || f.Action == ErrorEvent) && !watch {
		return false
	}
	if f.Match.Watch != nil && *f.Match.Watch != watch {
		return false
	}
	if f.Match.Method != "" && f.Match.Method != r.Method {
		return false
	}
	return f.path.MatchString(r.URL.RequestURI())
}

func (f *Fault) isExhausted() bool { return f.Count > 0 && f.Hits >= f.Count }

// affectsBody reports whether the fault forwards the request and alters the response.
func (f *Fault) affectsBody(watch bool) bool {
	switch f.Action {
	case Delay, Status:
		return false
	case Truncate, Malformed:
		return true
	}
	return watch
}

func (f *Fault) delay() time.Duration { return time.Duration(f.DelayMs) * time.Millisecond }

// isWatch recognizes both the query parameter and the deprecated /watch/ path.
func isWatch(r *http.Request) bool {
	value := r.URL.Query().Get("watch")
	return value == "true" || value == "1" || strings.Contains(r.URL.Path, "/watch/")
}
