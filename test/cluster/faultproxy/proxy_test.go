package faultproxy

import (
	"bufio"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"syscall"
	"testing"
	"time"

	"gatehouse.test/cluster/pki"
)

// event is one line of a watch.
type event struct {
	Type   string
	Object struct {
		Code   int
		Reason string
		N      int
	}
}

// upstream fakes an API server with a list, and a watch that sends an event every few
// milliseconds.
func upstream(t *testing.T) *httptest.Server {
	t.Helper()
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("X-Token", r.Header.Get("Authorization"))
		if !isWatch(r) {
			fmt.Fprintf(w, `{"kind":"List","padding":%q}`, strings.Repeat("x", 2*truncatedAfter))
			return
		}
		for n := 0; r.Context().Err() == nil; n++ {
			fmt.Fprintf(w, `{"type":"ADDED","object":{"n":%d}}`+"\n", n)
			w.(http.Flusher).Flush()
			time.Sleep(2 * time.Millisecond)
		}
	}))
	t.Cleanup(server.Close)
	return server
}

// fixture holds a proxy to the fake server, and a client.
type fixture struct {
	t       *testing.T
	proxy   *Proxy
	url     string
	client  *http.Client
	control *httptest.Server
}

func newFixture(t *testing.T, http2 bool) *fixture {
	t.Helper()
	target := upstream(t)
	address, err := url.Parse(target.URL)
	if err != nil {
		t.Fatal(err)
	}
	ca, err := pki.Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	proxy := New(address, target.Client().Transport.(*http.Transport).TLSClientConfig)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go proxy.Serve(listener, ca.ServerTLSForAnyName(net.IPv4(127, 0, 0, 1)))
	control := httptest.NewServer(proxy.Control())
	f := &fixture{t: t, proxy: proxy, url: "https://" + listener.Addr().String(), control: control,
		client: &http.Client{Timeout: 20 * time.Second, Transport: &http.Transport{
			TLSClientConfig: &tls.Config{RootCAs: ca.Pool()}, ForceAttemptHTTP2: http2}}}
	t.Cleanup(func() {
		f.client.CloseIdleConnections()
		control.Close()
		proxy.Close()
	})
	return f
}

func (f *fixture) command(method, path, body string) string {
	f.t.Helper()
	request, err := http.NewRequest(method, f.control.URL+path, strings.NewReader(body))
	if err != nil {
		f.t.Fatal(err)
	}
	resp, err := http.DefaultClient.Do(request)
	if err != nil {
		f.t.Fatal(err)
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != http.StatusOK {
		f.t.Fatalf("%s %s: %d %s %v", method, path, resp.StatusCode, text, err)
	}
	return string(text)
}

func (f *fixture) get(path string) (*http.Response, error) { return f.client.Get(f.url + path) }

// stream is an open watch.
type stream struct {
	lines *bufio.Reader
	body  io.Closer
}

func (f *fixture) watch(path string) *stream {
	f.t.Helper()
	resp, err := f.get(path)
	if err != nil {
		f.t.Fatal(err)
	}
	f.t.Cleanup(func() { resp.Body.Close() })
	return &stream{bufio.NewReader(resp.Body), resp.Body}
}

// read counts ADDED events. It stops at any other line or at the end, and returns that line
// and the read error.
func (s *stream) read() (count int, last string, err error) {
	for {
		line, err := s.lines.ReadString('\n')
		var e event
		if err != nil || json.Unmarshal([]byte(line), &e) != nil || e.Type != "ADDED" {
			return count, line, err
		}
		count++
	}
}

func eachProtocol(t *testing.T, test func(t *testing.T, f *fixture)) {
	for _, http2 := range []bool{false, true} {
		t.Run(fmt.Sprintf("http2=%t", http2), func(t *testing.T) { test(t, newFixture(t, http2)) })
	}
}

func TestRequestsAndTokensPass(t *testing.T) {
	eachProtocol(t, func(t *testing.T, f *fixture) {
		request, err := http.NewRequest(http.MethodGet, f.url+"/api/v1/pods?limit=5", nil)
		if err != nil {
			t.Fatal(err)
		}
		request.Header.Set("Authorization", "Bearer viewer-token")
		resp, err := f.client.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		if resp.StatusCode != 200 || resp.Header.Get("X-Token") != "Bearer viewer-token" {
			t.Errorf("%d, token %q", resp.StatusCode, resp.Header.Get("X-Token"))
		}
		if want := map[bool]int{false: 1, true: 2}[f.client.Transport.(*http.Transport).ForceAttemptHTTP2]; resp.ProtoMajor != want {
			t.Errorf("HTTP/%d", resp.ProtoMajor)
		}
	})
}

func TestWatchFaults(t *testing.T) {
	eachProtocol(t, func(t *testing.T, f *fixture) {
		for _, test := range []struct {
			fault string
			count int
			last  string // prefix of the last line read
			code  int
			end   error // nil if the stream continues
		}{
			{`{"action":"gone-event","afterEvents":3}`, 3, `{"type":"ERROR"`, 410, nil},
			{`{"action":"gone-event"}`, 0, `{"type":"ERROR"`, 410, nil},
			{`{"action":"error-event","status":500,"afterEvents":1}`, 1, `{"type":"ERROR"`, 500, nil},
			{`{"action":"error-event"}`, 0, `{"type":"ERROR"`, 500, nil},
			{`{"action":"malformed","afterEvents":2}`, 2, `{"type":"MODIFIED"`, 0, nil},
			{`{"action":"truncate","afterEvents":2}`, 2, `{"type":"ADDED"`, 0, io.EOF},
		} {
			f.command("POST", "/faults", test.fault)
			s := f.watch("/api/v1/pods?watch=true")
			count, last, err := s.read()
			if count != test.count || !strings.HasPrefix(last, test.last) || !errors.Is(err, test.end) {
				t.Errorf("%s: %d events, then %q, %v", test.fault, count, last, err)
			}
			var e event
			if test.code != 0 && (json.Unmarshal([]byte(last), &e) != nil || e.Object.Code != test.code) {
				t.Errorf("%s: the last event is %s", test.fault, last)
			}
			if strings.Contains(test.fault, "malformed") {
				if line, err := s.lines.ReadString('\n'); err != nil || !strings.Contains(line, `"n":2`) {
					t.Errorf("the watch did not continue: %q %v", line, err)
				}
			} else if rest, err := io.ReadAll(s.lines); len(rest) != 0 || err != nil {
				t.Errorf("%s: then %q, %v", test.fault, rest, err)
			}
			s.body.Close()
			f.command("DELETE", "/faults", "")
		}
	})
}

func TestCutAndResetOfWatches(t *testing.T) {
	eachProtocol(t, func(t *testing.T, f *fixture) {
		for _, action := range []string{"cut", "reset"} {
			f.command("POST", "/faults", fmt.Sprintf(`{"action":%q,"afterEvents":2,"count":1}`, action))
			count, _, err := f.watch("/api/v1/pods?watch=1").read()
			if count != 2 || err == nil || err == io.EOF {
				t.Errorf("%s: %d events, %v: a cut must not look like an orderly end", action, count, err)
			}
			if action == "reset" && !errors.Is(err, syscall.ECONNRESET) {
				t.Errorf("reset: %v", err)
			}
		}
	})
}

func TestFaultsBeforeResponse(t *testing.T) {
	eachProtocol(t, func(t *testing.T, f *fixture) {
		for _, code := range []int{401, 403, 404, 410, 429, 500, 503} {
			f.command("POST", "/faults", fmt.Sprintf(`{"action":"status","status":%d,"retryAfterSeconds":2,"count":1,"match":{"watch":false}}`, code))
			resp, err := f.get("/api/v1/pods")
			if err != nil {
				t.Fatal(err)
			}
			var status struct {
				Kind, Reason string
				Code         int
			}
			if err := json.NewDecoder(resp.Body).Decode(&status); err != nil || status.Kind != "Status" || status.Code != code || status.Reason == "" {
				t.Errorf("%d: %+v %v", code, status, err)
			}
			resp.Body.Close()
			if resp.StatusCode != code || resp.Header.Get("Retry-After") != "2" {
				t.Errorf("%d: %d, Retry-After %q", code, resp.StatusCode, resp.Header.Get("Retry-After"))
			}
		}
		for _, action := range []string{"cut", "reset"} {
			// The client would retry a GET if a reused connection broke.
			f.client.CloseIdleConnections()
			f.command("POST", "/faults", fmt.Sprintf(`{"action":%q}`, action))
			if resp, err := f.get("/api/v1/pods"); err == nil {
				resp.Body.Close()
				t.Errorf("%s: answered %d", action, resp.StatusCode)
			}
			f.command("DELETE", "/faults", "")
		}
		f.command("POST", "/faults", `{"action":"delay","delayMs":100,"count":1}`)
		start := time.Now()
		resp, err := f.get("/api/v1/pods")
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		if waited := time.Since(start); waited < 100*time.Millisecond || resp.StatusCode != 200 {
			t.Errorf("delay: %d after %v", resp.StatusCode, waited)
		}
	})
}

func TestFaultsInOtherBodies(t *testing.T) {
	eachProtocol(t, func(t *testing.T, f *fixture) {
		for _, action := range []string{"truncate", "malformed"} {
			f.command("POST", "/faults", fmt.Sprintf(`{"action":%q,"count":1}`, action))
			resp, err := f.get("/api/v1/pods")
			if err != nil {
				t.Fatal(err)
			}
			body, err := io.ReadAll(resp.Body)
			resp.Body.Close()
			if err != nil || json.Valid(body) || len(body) == 0 {
				t.Errorf("%s: %d bytes, %v", action, len(body), err)
			}
		}
	})
}

func TestStalledWatchResumes(t *testing.T) {
	eachProtocol(t, func(t *testing.T, f *fixture) {
		f.command("POST", "/faults", `{"action":"stall","afterEvents":2}`)
		s := f.watch("/api/v1/pods?watch=true")
		next := make(chan string)
		go func() {
			for {
				line, err := s.lines.ReadString('\n')
				if err != nil {
					close(next)
					return
				}
				next <- line
			}
		}()
		<-next
		<-next
		select {
		case line := <-next:
			t.Errorf("got %q", line)
		case <-time.After(100 * time.Millisecond):
		}
		f.command("DELETE", "/faults", "")
		if line := <-next; !strings.Contains(line, `"n":2`) {
			t.Errorf("then %q", line)
		}
		go func() {
			for range next { // let the reader end
			}
		}()
		s.body.Close()
	})
}

func TestFaultAppliesToOpenWatches(t *testing.T) {
	f := newFixture(t, true)
	pods, nodes := f.watch("/api/v1/pods?watch=true"), f.watch("/api/v1/nodes?watch=true")
	for _, s := range []*stream{pods, nodes} {
		if _, err := s.lines.ReadString('\n'); err != nil {
			t.Fatal(err)
		}
	}
	f.command("POST", "/faults", `{"action":"gone-event","open":true,"count":1,"match":{"path":"/pods"}}`)
	if _, last, _ := pods.read(); !strings.Contains(last, "410") {
		t.Errorf("the open watch ended with %q", last)
	}
	if line, err := nodes.lines.ReadString('\n'); err != nil || !strings.Contains(line, "ADDED") {
		t.Errorf("unmatched watch: %q %v", line, err)
	}
	if s := f.watch("/api/v1/pods?watch=true"); s != nil {
		if line, err := s.lines.ReadString('\n'); err != nil || !strings.Contains(line, "ADDED") {
			t.Errorf("the exhausted fault still applied: %q %v", line, err)
		}
	}
}

func TestCutAndStallOfAllConnections(t *testing.T) {
	eachProtocol(t, func(t *testing.T, f *fixture) {
		s := f.watch("/api/v1/pods?watch=true")
		if _, err := s.lines.ReadString('\n'); err != nil {
			t.Fatal(err)
		}
		f.command("POST", "/stall", "")
		f.command("POST", "/stall", "") // stalling twice is allowed
		result := make(chan error, 1)
		go func() {
			resp, err := f.get("/api/v1/nodes")
			if err == nil {
				resp.Body.Close()
			}
			result <- err
		}()
		select {
		case err := <-result:
			t.Errorf("answered while stalled: %v", err)
		case <-time.After(100 * time.Millisecond):
		}
		f.command("POST", "/resume", "")
		if err := <-result; err != nil {
			t.Errorf("after resuming: %v", err)
		}
		if text := f.command("POST", "/cut", ""); strings.Contains(text, `"connections":0`) {
			t.Errorf("cut %s", text)
		}
		if _, _, err := s.read(); err == nil || err == io.EOF {
			t.Errorf("the watch ended with %v", err)
		}
		if resp, err := f.get("/api/v1/nodes"); err != nil {
			t.Errorf("a new connection: %v", err)
		} else {
			resp.Body.Close()
		}
	})
}

func TestStats(t *testing.T) {
	f := newFixture(t, false)
	first := f.watch("/api/v1/pods?watch=true&limit=1")
	f.command("POST", "/faults", `{"action":"status","status":500,"match":{"method":"GET","path":"^/api/v1/nodes"}}`)
	for range 3 {
		resp, err := f.get("/api/v1/nodes?x=y")
		if err != nil {
			t.Fatal(err)
		}
		_, _ = io.Copy(io.Discard, resp.Body)
		resp.Body.Close()
	}
	var stats Stats
	if err := json.Unmarshal([]byte(f.command("GET", "/stats", "")), &stats); err != nil {
		t.Fatal(err)
	}
	if stats.OpenWatches != 1 || stats.Watches[0] != "/api/v1/pods?watch=true&limit=1" {
		t.Errorf("watches %v", stats.Watches)
	}
	if stats.Requests["/api/v1/nodes"] != 3 || stats.Requests["/api/v1/pods"] != 1 {
		t.Errorf("requests %v", stats.Requests)
	}
	if len(stats.Faults) != 1 || stats.Faults[0].Hits != 3 {
		t.Errorf("faults %+v", stats.Faults)
	}
	if stats.Connections.Open < 1 || stats.Connections.Total < stats.Connections.Open {
		t.Errorf("connections %+v", stats.Connections)
	}
	first.body.Close()
	for deadline := time.Now().Add(10 * time.Second); len(f.proxy.rules.watchPaths()) > 0; time.Sleep(5 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("a closed watch counts as open")
		}
	}
}
