package webhook

import (
	"crypto/tls"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"time"

	"gatehouse.test/cluster/pki"
	"gatehouse.test/cluster/ports"
)

// Server listens on loopback for URL webhooks, and on an external address for Service
// webhooks, because EndpointSlices reject loopback addresses.
type Server struct {
	Recorder *Recorder
	// URL is the loopback address.
	URL  string
	Port int
	// ServiceIP and ServicePort are unset on a machine that has only loopback.
	ServiceIP   string
	ServicePort int

	server *http.Server
}

// Start serves on the given ports; 0 takes any free one.
func Start(ca *pki.CA, port, servicePort int) (*Server, error) {
	const timeout = 5 * time.Second
	loopback, err := ports.ListenStable("127.0.0.1", port, timeout)
	if err != nil {
		return nil, err
	}
	s := &Server{Recorder: NewRecorder(), Port: ports.Number(loopback), ServiceIP: ports.ExternalAddress()}
	s.URL = fmt.Sprintf("https://127.0.0.1:%d", s.Port)
	addresses := []net.IP{net.IPv4(127, 0, 0, 1)}
	listeners := []net.Listener{loopback}
	if s.ServiceIP != "" {
		external, err := ports.ListenStable(s.ServiceIP, servicePort, timeout)
		if err != nil {
			loopback.Close()
			return nil, err
		}
		s.ServicePort = ports.Number(external)
		addresses = append(addresses, net.ParseIP(s.ServiceIP))
		listeners = append(listeners, external)
	}
	config := ca.ServerTLSForAnyName(addresses...)
	s.server = &http.Server{Handler: s.Recorder, TLSConfig: config,
		ErrorLog: log.New(io.Discard, "", 0)} // some tests expect failed handshakes
	for _, listener := range listeners {
		// Serve returns only when Stop closes the server.
		go s.server.Serve(tls.NewListener(listener, config))
	}
	return s, nil
}

// Stop also aborts open calls, so that a slow webhook cannot block it.
func (s *Server) Stop() { s.server.Close() }
