// Starts three members of etcd and three API servers, all with TLS.
package main

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"io"
	"math/big"
	"net"
	"net/http"
	"os"
	"strings"
	"time"
)

type cluster struct {
	members []*machine
	servers []*machine
	// A server that starts again may answer 410 for what has happened before. So that the log is complete all the same,
	// one watcher of each kind uses a further server, which no fault strikes and no other client asks.
	witness   *machine
	transport *http.Transport
}

func (c *cluster) allServers() []*machine { return append([]*machine{c.witness}, c.servers...) }
func (c *cluster) machines() []*machine   { return append(c.allServers(), c.members...) }

func serverURL(m *machine) string { return "https://" + m.address + ":6443" }
func memberURL(m *machine) string { return "https://" + m.address + ":2379" }
func peerURL(m *machine) string   { return "http://" + m.address + ":2380" }

// makeCertificate writes one that is its own authority, and serves for every machine and for the administrator.
func makeCertificate(certificateFile, keyFile string, machines []*machine) (*tls.Config, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "admin", Organization: []string{"system:masters"}},
		NotBefore: began.Add(-time.Hour), NotAfter: began.Add(1000 * time.Hour), IsCA: true, BasicConstraintsValid: true,
		KeyUsage:    x509.KeyUsageCertSign | x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}
	for _, m := range machines {
		template.IPAddresses = append(template.IPAddresses, net.ParseIP(m.address))
	}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	if err != nil {
		return nil, err
	}
	keyBytes, err := x509.MarshalECPrivateKey(key)
	if err != nil {
		return nil, err
	}
	certificatePEM := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate})
	if err := os.WriteFile(certificateFile, certificatePEM, 0o600); err != nil {
		return nil, err
	}
	if err := os.WriteFile(keyFile, pem.EncodeToMemory(&pem.Block{Type: "EC PRIVATE KEY", Bytes: keyBytes}), 0o600); err != nil {
		return nil, err
	}
	config := &tls.Config{RootCAs: x509.NewCertPool()}
	config.RootCAs.AppendCertsFromPEM(certificatePEM)
	config.Certificates = []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: key}}
	return config, nil
}

func (c *cluster) writeCommands(folder, certificate, key string) {
	var peers, endpoints []string
	for _, m := range c.members {
		peers = append(peers, m.name+"="+peerURL(m))
		endpoints = append(endpoints, memberURL(m))
	}
	for _, m := range c.members {
		m.command = []string{*etcdProgram, "--name=" + m.name, "--data-dir=" + folder + "/" + m.name, "--logger=zap",
			"--listen-client-urls=" + memberURL(m), "--advertise-client-urls=" + memberURL(m),
			"--listen-peer-urls=" + peerURL(m), "--initial-advertise-peer-urls=" + peerURL(m),
			"--initial-cluster=" + strings.Join(peers, ","), "--pre-vote", "--client-cert-auth",
			"--cert-file=" + certificate, "--key-file=" + key, "--trusted-ca-file=" + certificate}
	}
	for _, m := range c.allServers() {
		// The ranges are small, so that the servers often want the same address and port.
		m.command = []string{*apiserverProgram, "--bind-address=" + m.address, "--advertise-address=" + m.address,
			"--secure-port=6443", "--tls-cert-file=" + certificate, "--tls-private-key-file=" + key,
			"--client-ca-file=" + certificate, "--etcd-servers=" + strings.Join(endpoints, ","),
			"--etcd-cafile=" + certificate, "--etcd-certfile=" + certificate, "--etcd-keyfile=" + key,
			"--etcd-compaction-interval=20s", "--service-cluster-ip-range=10.96.0.0/26",
			"--service-node-port-range=30000-30039"}
	}
}

// startCluster returns a cluster to be stopped, even with an error.
func startCluster(folder string) (*cluster, error) {
	c := &cluster{witness: &machine{name: "witness", address: "10.77.0.31"}}
	for i := 1; i <= 3; i++ {
		c.members = append(c.members, &machine{name: fmt.Sprint("etcd-", i), address: fmt.Sprint("10.77.0.1", i)})
		c.servers = append(c.servers, &machine{name: fmt.Sprint("apiserver-", i), address: fmt.Sprint("10.77.0.2", i)})
	}
	certificate, key := folder+"/certificate", folder+"/key"
	config, err := makeCertificate(certificate, key, c.machines())
	if err != nil {
		return c, err
	}
	c.transport = &http.Transport{TLSClientConfig: config, MaxIdleConnsPerHost: clientCount,
		DialContext: (&net.Dialer{Timeout: time.Second}).DialContext, TLSHandshakeTimeout: requestLimit}
	c.writeCommands(folder, certificate, key)
	if err := makeBridge(); err != nil {
		return c, err
	}
	for _, m := range c.machines() {
		m.log = folder + "/" + m.name + ".log"
		if err := m.plugIn(); err != nil {
			return c, err
		}
		if err := m.start(); err != nil {
			return c, err
		}
	}
	return c, c.waitUntilReady()
}

func (c *cluster) stop() {
	for _, m := range c.machines() {
		if err := m.kill(); err != nil {
			say("%v", err)
		}
		if m.holder != nil && m.holder.Process != nil {
			m.holder.Process.Kill()
		}
	}
}

func (c *cluster) fetch(url string) (string, error) {
	response, err := (&http.Client{Transport: c.transport, Timeout: time.Second}).Get(url)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", url, body)
	}
	return string(body), err
}

func (c *cluster) waitUntilReady() error {
	for _, server := range c.allServers() {
		err := patiently(func() error {
			_, err := c.fetch(serverURL(server) + "/readyz")
			return err
		})
		if err != nil {
			return fmt.Errorf("%s does not become ready: %w", server.name, err)
		}
	}
	return nil
}

// leaderFirst returns the members. The first is the leader, if there is one.
func (c *cluster) leaderFirst() []*machine {
	members := append([]*machine{}, c.members...)
	for i, member := range members {
		if metrics, _ := c.fetch(memberURL(member) + "/metrics"); strings.Contains(metrics, "\netcd_server_is_leader 1") {
			members[0], members[i] = members[i], members[0]
			break
		}
	}
	return members
}

// patiently repeats an attempt until it succeeds, for a minute at most.
func patiently(attempt func() error) error {
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(100 * time.Millisecond) {
		if err := attempt(); err == nil || time.Now().After(deadline) {
			return err
		}
	}
}
