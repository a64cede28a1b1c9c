package faultproxy

import (
	"encoding/json"
	"maps"
	"net/http"
	"strconv"
)

// Stats summarizes the proxy's traffic.
type Stats struct {
	Connections struct {
		Open  int `json:"open"`
		Total int `json:"total"`
	} `json:"connections"`
	// Requests counts requests by path, ignoring the query.
	Requests    map[string]int `json:"requests"`
	OpenWatches int            `json:"openWatches"`
	// Watches lists the URLs of open watches.
	Watches []string `json:"watches"`
	Faults  []Fault  `json:"faults"`
}

// Control returns the handler that tests use to control the proxy:
//
//	POST   /faults       adds the Fault in the body and returns {"id": N}
//	GET    /faults       lists active faults and their hit counts
//	DELETE /faults?id=N  removes one fault, or all without an id
//	POST   /cut          closes all open connections
//	POST   /stall        stalls all connections until POST /resume
//	GET    /stats
func (p *Proxy) Control() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /faults", p.serveAddFault)
	mux.HandleFunc("GET /faults", func(w http.ResponseWriter, _ *http.Request) { writeJSON(w, p.rules.list()) })
	mux.HandleFunc("DELETE /faults", func(w http.ResponseWriter, r *http.Request) {
		id := 0
		if text := r.URL.Query().Get("id"); text != "" {
			var err error
			if id, err = strconv.Atoi(text); err != nil {
				http.Error(w, "id is not a number", http.StatusBadRequest)
				return
			}
		}
		p.rules.clear(id)
		writeJSON(w, struct{}{})
	})
	mux.HandleFunc("POST /cut", func(w http.ResponseWriter, _ *http.Request) {
		writeJSON(w, map[string]int{"connections": p.tracker.cut()})
	})
	mux.HandleFunc("POST /stall", func(w http.ResponseWriter, _ *http.Request) {
		p.tracker.stall()
		writeJSON(w, struct{}{})
	})
	mux.HandleFunc("POST /resume", func(w http.ResponseWriter, _ *http.Request) {
		p.tracker.resume()
		writeJSON(w, struct{}{})
	})
	mux.HandleFunc("GET /stats", func(w http.ResponseWriter, _ *http.Request) { writeJSON(w, p.stats()) })
	return mux
}

func (p *Proxy) serveAddFault(w http.ResponseWriter, r *http.Request) {
	fault := &Fault{}
	decoder := json.NewDecoder(r.Body)
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(fault); err != nil {
		http.Error(w, "not a fault: "+err.Error(), http.StatusBadRequest)
		return
	}
	fault.Hits = 0
	if err := fault.prepare(); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	writeJSON(w, map[string]int{"id": p.rules.add(fault)})
}

func (p *Proxy) stats() Stats {
	watches := p.rules.watchPaths()
	s := Stats{OpenWatches: len(watches), Watches: watches, Faults: p.rules.list()}
	s.Connections.Open, s.Connections.Total = p.tracker.counts()
	p.mu.Lock()
	defer p.mu.Unlock()
	s.Requests = maps.Clone(p.requests)
	return s
}

func writeJSON(w http.ResponseWriter, value any) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(value) // the caller may be gone
}
