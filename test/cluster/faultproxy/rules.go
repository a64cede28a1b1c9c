package faultproxy

import (
	"net/http"
	"sync"
)

// rules holds the active faults and the open watches.
type rules struct {
	mu      sync.Mutex
	lastID  int
	faults  []*Fault
	watches map[*watchBody]*http.Request
}

func newRules() *rules { return &rules{watches: map[*watchBody]*http.Request{}} }

// add activates a prepared fault. If Open is set, it also applies to open watches.
func (s *rules) add(f *Fault) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lastID++
	f.ID = s.lastID
	s.faults = append(s.faults, f)
	if f.Open {
		for body, request := range s.watches {
			if f.matches(request) && !f.isExhausted() && body.interrupt(f) {
				f.Hits++
			}
		}
	}
	return f.ID
}

// match returns the first fault that matches a request, and counts the hit.
func (s *rules) match(r *http.Request) *Fault {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range s.faults {
		if !f.isExhausted() && f.matches(r) {
			f.Hits++
			return f
		}
	}
	return nil
}

// clear removes one fault, or all if id is 0, and resumes the stalled requests.
func (s *rules) clear(id int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var rest []*Fault
	for _, f := range s.faults {
		if id == 0 || f.ID == id {
			close(f.released)
		} else {
			rest = append(rest, f)
		}
	}
	s.faults = rest
}

// list returns copies, so that they can be read without the lock.
func (s *rules) list() []Fault {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := []Fault{}
	for _, f := range s.faults {
		all = append(all, *f)
	}
	return all
}

func (s *rules) openWatch(body *watchBody, r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.watches[body] = r
}

func (s *rules) closeWatch(body *watchBody) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.watches, body)
}

// watchPaths returns the URLs of the open watches.
func (s *rules) watchPaths() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	paths := []string{}
	for _, request := range s.watches {
		paths = append(paths, request.URL.RequestURI())
	}
	return paths
}
