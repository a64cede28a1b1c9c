// Package webhook is an admission webhook server for tests. It records every AdmissionReview
// and responds according to the request path or a configured response.
package webhook

import (
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	admissionv1 "k8s.io/api/admission/v1"
)

// Bounds memory use if a test never clears the records.
const maxRecords = 10000

// Record is one received request.
type Record struct {
	Time   time.Time                    `json:"time"`
	Path   string                       `json:"path"`
	Host   string                       `json:"host"`
	Review *admissionv1.AdmissionReview `json:"review"`
}

// Recorder handles AdmissionReviews and these control requests:
//
//	GET    /_requests?path=PREFIX  lists recorded requests, oldest first
//	DELETE /_requests              clears them
//	PUT    /_answers?path=PATH     sets the Response for PATH
//	DELETE /_answers               restores the default responses
type Recorder struct {
	mu        sync.Mutex
	records   []Record
	responses map[string]Response
}

func NewRecorder() *Recorder { return &Recorder{responses: map[string]Response{}} }

func (rec *Recorder) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch r.URL.Path {
	case "/_requests":
		rec.serveRequests(w, r)
	case "/_answers":
		rec.serveResponses(w, r)
	default:
		rec.serveReview(w, r)
	}
}

func (rec *Recorder) serveRequests(w http.ResponseWriter, r *http.Request) {
	rec.mu.Lock()
	defer rec.mu.Unlock()
	if r.Method == http.MethodDelete {
		rec.records = nil
		return
	}
	prefix := r.URL.Query().Get("path")
	found := []Record{}
	for _, record := range rec.records {
		if strings.HasPrefix(record.Path, prefix) {
			found = append(found, record)
		}
	}
	writeJSON(w, found)
}

func (rec *Recorder) serveResponses(w http.ResponseWriter, r *http.Request) {
	rec.mu.Lock()
	defer rec.mu.Unlock()
	switch r.Method {
	case http.MethodPut:
		var resp Response
		if err := json.NewDecoder(r.Body).Decode(&resp); err != nil {
			http.Error(w, "not an answer: "+err.Error(), http.StatusBadRequest)
			return
		}
		rec.responses[r.URL.Query().Get("path")] = resp
	case http.MethodDelete:
		rec.responses = map[string]Response{}
	default:
		writeJSON(w, rec.responses)
	}
}

func (rec *Recorder) serveReview(w http.ResponseWriter, r *http.Request) {
	review := &admissionv1.AdmissionReview{}
	if err := json.NewDecoder(r.Body).Decode(review); err != nil || review.Request == nil {
		http.Error(w, "not an AdmissionReview", http.StatusBadRequest)
		return
	}
	resp := rec.record(r, review)
	select {
	case <-r.Context().Done():
		return
	case <-time.After(resp.delay()):
	}
	if resp.HTTPStatus != 0 {
		w.WriteHeader(resp.HTTPStatus)
		_, _ = io.WriteString(w, resp.Body) // the caller is gone if this fails
		return
	}
	writeJSON(w, admissionv1.AdmissionReview{TypeMeta: review.TypeMeta, Response: resp.toAdmissionResponse(review.Request)})
}

func (rec *Recorder) record(r *http.Request, review *admissionv1.AdmissionReview) Response {
	rec.mu.Lock()
	defer rec.mu.Unlock()
	rec.records = append(rec.records, Record{time.Now(), r.URL.Path, r.Host, review})
	if len(rec.records) > maxRecords {
		rec.records = rec.records[len(rec.records)-maxRecords:]
	}
	if resp, ok := rec.responses[r.URL.Path]; ok {
		return resp
	}
	return responseForPath(r.URL.Path, review.Request)
}

func writeJSON(w http.ResponseWriter, value any) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(value) // the caller is gone if this fails
}
