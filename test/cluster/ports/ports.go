// Package ports allocates ports without the race of closing a free port and reopening it
// later.
package ports

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// This range is below the ephemeral ports (from 32768 on Linux and 49152 on macOS).
const (
	minStablePort = 20000
	maxStablePort = 32000
)

// ListenStable listens on a port that must survive a restart. Port 0 picks a non-ephemeral
// port, which no outgoing connection can take while the server is down.
func ListenStable(host string, port int, timeout time.Duration) (*net.TCPListener, error) {
	if port != 0 {
		return Listen(host, port, timeout)
	}
	for deadline := time.Now().Add(timeout); ; {
		listener, err := Listen(host, minStablePort+rand.IntN(maxStablePort-minStablePort), 0)
		if err == nil || !errors.Is(err, syscall.EADDRINUSE) || time.Now().After(deadline) {
			return listener, err
		}
	}
}

// Listen listens on host:port, or on any free port for 0. It retries a busy port until the
// timeout, because the previous process may still be exiting.
func Listen(host string, port int, timeout time.Duration) (*net.TCPListener, error) {
	deadline := time.Now().Add(timeout)
	for {
		listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.ParseIP(host), Port: port})
		if err == nil {
			return listener, nil
		}
		if !errors.Is(err, syscall.EADDRINUSE) {
			return nil, err
		}
		if time.Now().After(deadline) {
			return nil, fmt.Errorf("port %d of %s is in use by another process: %w", port, host, err)
		}
		time.Sleep(50 * time.Millisecond)
	}
}

// Number returns the listener's port.
func Number(listener net.Listener) int { return listener.Addr().(*net.TCPAddr).Port }

// Reservation holds a loopback port for a server that listens with SO_REUSEPORT. The socket is
// bound but not listening, so it receives no connections.
type Reservation struct {
	Port   int
	socket int
}

// Reserve reserves a free loopback port.
func Reserve() (*Reservation, error) {
	socket, err := unix.Socket(unix.AF_INET, unix.SOCK_STREAM, 0)
	if err != nil {
		return nil, fmt.Errorf("no socket: %w", err)
	}
	unix.CloseOnExec(socket)
	fail := func(err error) (*Reservation, error) {
		unix.Close(socket)
		return nil, fmt.Errorf("no port could be reserved: %w", err)
	}
	if err := unix.SetsockoptInt(socket, unix.SOL_SOCKET, unix.SO_REUSEPORT, 1); err != nil {
		return fail(err)
	}
	if err := unix.Bind(socket, &unix.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}); err != nil {
		return fail(err)
	}
	bound, err := unix.Getsockname(socket)
	if err != nil {
		return fail(err)
	}
	return &Reservation{Port: bound.(*unix.SockaddrInet4).Port, socket: socket}, nil
}

// Release frees the reservation without affecting a server on the port.
func (r *Reservation) Release() { unix.Close(r.socket) }

// ExternalAddress returns the host's first non-loopback IPv4 address, or "". The API server
// rejects loopback addresses in EndpointSlices and in its Pod proxy.
func ExternalAddress() string {
	addresses, err := net.InterfaceAddrs()
	if err != nil {
		return ""
	}
	for _, address := range addresses {
		ip, ok := address.(*net.IPNet)
		if ok && ip.IP.To4() != nil && !ip.IP.IsLoopback() && !ip.IP.IsLinkLocalUnicast() {
			return ip.IP.String()
		}
	}
	return ""
}
