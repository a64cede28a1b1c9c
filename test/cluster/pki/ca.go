// Package pki issues the certificates of a test cluster. One CA signs everything: servers,
// clients, the front proxy and CSRs.
package pki

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"sync"
	"time"
)

// CA stores its key in a folder, so that existing clients still trust a restarted cluster.
type CA struct {
	dir         string
	certificate *x509.Certificate
	key         crypto.Signer

	mu     sync.Mutex
	byName map[string]*tls.Certificate
}

// Open loads the CA in dir, or creates one.
func Open(dir string) (*CA, error) {
	ca := &CA{dir: dir, byName: map[string]*tls.Certificate{}}
	pair, err := tls.LoadX509KeyPair(ca.Path("ca.crt"), ca.Path("ca.key"))
	if err == nil {
		ca.certificate, ca.key = pair.Leaf, pair.PrivateKey.(crypto.Signer)
		return ca, nil
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("the authority in %s cannot be read: %w", dir, err)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	signed, err := ca.sign(&x509.Certificate{
		Subject: pkix.Name{CommonName: "gatehouse-test-ca"}, IsCA: true, BasicConstraintsValid: true,
		KeyUsage: x509.KeyUsageCertSign | x509.KeyUsageDigitalSignature,
	})
	if err != nil {
		return nil, err
	}
	if err := ca.write("ca", signed); err != nil {
		return nil, err
	}
	ca.certificate, ca.key = signed.Leaf, signed.PrivateKey.(crypto.Signer)
	return ca, nil
}

// Path returns the path of ca.crt, or of an issued NAME.crt, NAME.key or NAME.pub.
func (ca *CA) Path(file string) string { return filepath.Join(ca.dir, file) }

// Pool returns a pool with the CA certificate.
func (ca *CA) Pool() *x509.CertPool {
	pool := x509.NewCertPool()
	pool.AddCert(ca.certificate)
	return pool
}

// Issue writes a key pair that is valid for a client and for a server on this host. An
// existing pair is kept.
func (ca *CA) Issue(name, user string, groups ...string) error {
	if _, err := os.Stat(ca.Path(name + ".crt")); err == nil {
		return nil
	}
	pair, err := ca.sign(&x509.Certificate{
		Subject:     pkix.Name{CommonName: user, Organization: groups},
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
		DNSNames:    []string{"localhost", "kubernetes", "kubernetes.default", "kubernetes.default.svc"},
		// 10.96.0.1 is the address of the Service "kubernetes".
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1), net.IPv6loopback, net.IPv4(10, 96, 0, 1)},
	})
	if err != nil {
		return err
	}
	return ca.write(name, pair)
}

// ServerTLS uses an issued key pair. If mutual is set, it requires a client certificate from
// this CA.
func (ca *CA) ServerTLS(name string, mutual bool) (*tls.Config, error) {
	pair, err := tls.LoadX509KeyPair(ca.Path(name+".crt"), ca.Path(name+".key"))
	if err != nil {
		return nil, err
	}
	config := &tls.Config{Certificates: []tls.Certificate{pair}, NextProtos: []string{"http/1.1"}}
	if mutual {
		config.ClientCAs, config.ClientAuth = ca.Pool(), tls.RequireAndVerifyClientCert
	}
	return config, nil
}

// ServerTLSForAnyName issues a certificate for any requested server name, because only the
// tests know the NAME.NAMESPACE.svc names of their webhooks. Clients that send no name get a
// certificate for the given addresses.
func (ca *CA) ServerTLSForAnyName(addresses ...net.IP) *tls.Config {
	return &tls.Config{
		NextProtos: []string{"h2", "http/1.1"},
		GetCertificate: func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
			return ca.certificateFor(hello.ServerName, addresses)
		},
	}
}

func (ca *CA) certificateFor(name string, addresses []net.IP) (*tls.Certificate, error) {
	ca.mu.Lock()
	defer ca.mu.Unlock()
	if pair := ca.byName[name]; pair != nil {
		return pair, nil
	}
	template := &x509.Certificate{
		Subject:     pkix.Name{CommonName: "gatehouse-test-server"},
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		DNSNames:    []string{"localhost"},
		IPAddresses: addresses,
	}
	if name != "" {
		template.DNSNames = []string{name}
	}
	pair, err := ca.sign(template)
	if err != nil {
		return nil, err
	}
	ca.byName[name] = pair
	return pair, nil
}

// sign signs with the CA's key. The CA certificate itself is self-signed.
func (ca *CA) sign(template *x509.Certificate) (*tls.Certificate, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	if template.SerialNumber, err = rand.Int(rand.Reader, big.NewInt(1<<62)); err != nil {
		return nil, err
	}
	template.NotBefore, template.NotAfter = time.Now().Add(-time.Hour), time.Now().AddDate(1, 0, 0)
	parent, signer := ca.certificate, ca.key
	if parent == nil {
		parent, signer = template, key
	}
	der, err := x509.CreateCertificate(rand.Reader, template, parent, &key.PublicKey, signer)
	if err != nil {
		return nil, err
	}
	leaf, err := x509.ParseCertificate(der)
	if err != nil {
		return nil, err
	}
	return &tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key, Leaf: leaf}, nil
}

func (ca *CA) write(name string, pair *tls.Certificate) error {
	key := pair.PrivateKey.(*ecdsa.PrivateKey)
	private, err := x509.MarshalECPrivateKey(key)
	if err != nil {
		return err
	}
	public, err := x509.MarshalPKIXPublicKey(&key.PublicKey)
	if err != nil {
		return err
	}
	for file, block := range map[string]*pem.Block{
		name + ".crt": {Type: "CERTIFICATE", Bytes: pair.Certificate[0]},
		name + ".key": {Type: "EC PRIVATE KEY", Bytes: private},
		name + ".pub": {Type: "PUBLIC KEY", Bytes: public},
	} {
		if err := os.WriteFile(ca.Path(file), pem.EncodeToMemory(block), 0o600); err != nil {
			return err
		}
	}
	return nil
}
