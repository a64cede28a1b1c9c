package pki

import (
	"crypto/tls"
	"crypto/x509"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"testing"
)

func open(t *testing.T, dir string) *CA {
	t.Helper()
	ca, err := Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	return ca
}

func TestReopenKeepsCA(t *testing.T) {
	dir := t.TempDir()
	first := open(t, dir)
	if err := first.Issue("admin", "admin", "system:masters"); err != nil {
		t.Fatal(err)
	}
	before, err := os.ReadFile(first.Path("admin.crt"))
	if err != nil {
		t.Fatal(err)
	}
	second := open(t, dir)
	if !first.certificate.Equal(second.certificate) {
		t.Error("the authority's certificate changed")
	}
	if err := second.Issue("admin", "somebody else"); err != nil {
		t.Fatal(err)
	}
	after, err := os.ReadFile(second.Path("admin.crt"))
	if err != nil || !slices.Equal(before, after) {
		t.Errorf("an issued pair was replaced (%v)", err)
	}
}

func TestCorruptCAIsNotReplaced(t *testing.T) {
	dir := t.TempDir()
	ca := open(t, dir)
	if err := os.WriteFile(ca.Path("ca.key"), []byte("no key"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := Open(dir); err == nil {
		t.Error("a corrupt CA was silently replaced")
	}
}

func TestIssuedPairsNameUserAndGroups(t *testing.T) {
	ca := open(t, t.TempDir())
	if err := ca.Issue("kcm", "system:kube-controller-manager", "system:masters", "others"); err != nil {
		t.Fatal(err)
	}
	pair, err := tls.LoadX509KeyPair(ca.Path("kcm.crt"), ca.Path("kcm.key"))
	if err != nil {
		t.Fatal(err)
	}
	subject := pair.Leaf.Subject
	slices.Sort(subject.Organization) // a certificate holds them as a set
	if subject.CommonName != "system:kube-controller-manager" || !slices.Equal(subject.Organization, []string{"others", "system:masters"}) {
		t.Errorf("subject is %v", subject)
	}
	for _, usage := range []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth} {
		options := x509.VerifyOptions{Roots: ca.Pool(), KeyUsages: []x509.ExtKeyUsage{usage}}
		if _, err := pair.Leaf.Verify(options); err != nil {
			t.Errorf("usage %v: %v", usage, err)
		}
	}
	for _, file := range []string{"ca.key", "kcm.key"} {
		if info, err := os.Stat(ca.Path(file)); err != nil || info.Mode().Perm() != 0o600 {
			t.Errorf("%s can be read by others: %v %v", file, info.Mode(), err)
		}
	}
}

func TestServerTLSForAnyName(t *testing.T) {
	ca := open(t, t.TempDir())
	listener, err := tls.Listen("tcp", "127.0.0.1:0", ca.ServerTLSForAnyName(net.IPv4(127, 0, 0, 1)))
	if err != nil {
		t.Fatal(err)
	}
	server := &http.Server{Handler: http.NotFoundHandler(), ErrorLog: log.New(io.Discard, "", 0)}
	go server.Serve(listener)
	defer server.Close()
	address := listener.Addr().String()
	for _, name := range []string{"my-hook.hooks.svc", "other.default.svc", "my-hook.hooks.svc", "localhost", "127.0.0.1"} {
		// An IP address as server name is verified, but not sent.
		conn, err := tls.Dial("tcp", address, &tls.Config{RootCAs: ca.Pool(), ServerName: name})
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		conn.Close()
	}
	if conn, err := tls.Dial("tcp", address, &tls.Config{RootCAs: ca.Pool(), ServerName: "127.0.0.2"}); err == nil {
		conn.Close()
		t.Error("the certificate is valid for an unlisted address")
	}
}

func TestCertificatesAreCached(t *testing.T) {
	ca := open(t, t.TempDir())
	first, err := ca.certificateFor("a.b.svc", nil)
	if err != nil {
		t.Fatal(err)
	}
	second, err := ca.certificateFor("a.b.svc", nil)
	if err != nil || first != second {
		t.Errorf("made twice (%v)", err)
	}
}

func TestMutualTLSRejectsOtherCA(t *testing.T) {
	ca, otherCA := open(t, t.TempDir()), open(t, t.TempDir())
	for _, a := range []*CA{ca, otherCA} {
		if err := a.Issue("node", "test-node"); err != nil {
			t.Fatal(err)
		}
	}
	config, err := ca.ServerTLS("node", true)
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewUnstartedServer(http.NotFoundHandler())
	server.TLS, server.Config.ErrorLog = config, log.New(io.Discard, "", 0)
	server.StartTLS()
	defer server.Close()
	for _, test := range []struct {
		name     string
		issuer   *CA
		accepted bool
	}{{"own", ca, true}, {"stranger", otherCA, false}} {
		pair, err := tls.LoadX509KeyPair(test.issuer.Path("node.crt"), test.issuer.Path("node.key"))
		if err != nil {
			t.Fatal(err)
		}
		client := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{
			RootCAs: ca.Pool(), Certificates: []tls.Certificate{pair}}}}
		resp, err := client.Get(server.URL)
		if err == nil {
			resp.Body.Close()
		}
		if (err == nil) != test.accepted {
			t.Errorf("%s: %v", test.name, err)
		}
	}
}
