// The peers' side: etcd and Kubernetes' control plane, and KWOK for the kubelets.
package main

import (
	"crypto/x509/pkix"
	"fmt"
	"os"
	"time"
)

// So high that no controller waits for its own rate limit, while the idle cost of the cluster adds up.
var unthrottled = []string{"--kube-api-qps=5000", "--kube-api-burst=10000"}

// As in kubeloop, the controllers do not act as service accounts. Their manager then needs the rights of them all.
var subjects = map[string]pkix.Name{
	"admin":                   {CommonName: "kubernetes-admin", Organization: []string{"system:masters"}},
	"kube-apiserver":          {CommonName: "kube-apiserver"},
	"kube-controller-manager": {CommonName: "system:kube-controller-manager", Organization: []string{"system:masters"}},
	"kube-scheduler":          {CommonName: "system:kube-scheduler"},
	"service-accounts":        {CommonName: "service-accounts"},
}

func (k kubernetes) start(t *trial, nodes int) (*client, error) {
	ports, err := freePorts(3)
	if err != nil {
		return nil, err
	}
	server := "https://127.0.0.1:" + ports[0]
	all, err := writeCredentials(t, server)
	if err != nil {
		return nil, err
	}
	c, err := newClient(server, all["admin"])
	if err != nil {
		return nil, err
	}
	etcd, etcdPeer := "http://127.0.0.1:"+ports[1], "http://127.0.0.1:"+ports[2]
	err = k.serve(t, "etcd", "--data-dir=etcd", "--listen-client-urls="+etcd, "--advertise-client-urls="+etcd,
		"--listen-peer-urls="+etcdPeer, "--initial-advertise-peer-urls="+etcdPeer,
		"--initial-cluster=default="+etcdPeer)
	if err != nil {
		return nil, err
	}
	err = k.serve(t, "kube-apiserver", "--etcd-servers="+etcd, "--bind-address=127.0.0.1", "--secure-port="+ports[0],
		"--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none", "--service-cluster-ip-range=10.96.0.0/12",
		"--tls-cert-file=kube-apiserver.crt", "--tls-private-key-file=kube-apiserver.key", "--client-ca-file=ca.crt",
		"--authorization-mode=Node,RBAC", "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
		"--service-account-key-file=service-accounts.key", "--service-account-signing-key-file=service-accounts.key")
	if err != nil {
		return nil, err
	}
	for err := c.send(t.ctx, "/readyz", ""); err != nil; err = c.send(t.ctx, "/readyz", "") {
		if t.sleep(200*time.Millisecond) != nil {
			return nil, fmt.Errorf("kube-apiserver is not ready: %w", err)
		}
	}
	if nodes == 0 {
		return c, nil
	}
	return c, k.startCluster(t, c, nodes)
}

func (k kubernetes) serve(t *trial, name string, arguments ...string) error {
	return t.serve(name, k.programs[name], arguments...)
}

func (k kubernetes) startCluster(t *trial, c *client, nodes int) error {
	for number := 1; number <= nodes; number++ {
		if err := c.send(t.ctx, "/api/v1/nodes", nodeManifest(number)); err != nil {
			return err
		}
	}
	kwok := []string{"--kubeconfig=" + t.path("admin.conf"), "--manage-all-nodes", "--node-lease-duration-seconds=40"}
	for _, file := range k.stages {
		kwok = append(kwok, "--config="+file)
	}
	for name, arguments := range map[string][]string{
		"kwok":           kwok,
		"kube-scheduler": append([]string{"--kubeconfig=kube-scheduler.conf", "--secure-port=0"}, unthrottled...),
		"kube-controller-manager": append([]string{"--kubeconfig=kube-controller-manager.conf", "--secure-port=0",
			"--service-account-private-key-file=service-accounts.key",
			"--root-ca-file=ca.crt", "--allocate-node-cidrs", "--cluster-cidr=10.128.0.0/9",
			"--flex-volume-plugin-dir=" + t.path("volume-plugins")}, unthrottled...),
	} {
		if err := k.serve(t, name, arguments...); err != nil {
			return err
		}
	}
	return nil
}

// nodeManifest is a node like those of `kubeloop up`.
func nodeManifest(number int) string {
	resources := fmt.Sprintf(`{"cpu":"4","memory":"8Gi","ephemeral-storage":"100Gi","pods":"%d"}`, podsPerNode)
	return fmt.Sprintf(`{"metadata":{"name":"node-%d","labels":{"kubernetes.io/hostname":"node-%[1]d",`+
		`"kubernetes.io/os":"linux","kubernetes.io/arch":"amd64"}},"status":{"capacity":%s,"allocatable":%[2]s,`+
		`"addresses":[{"type":"InternalIP","address":"172.18.%d.%d"},{"type":"Hostname","address":"node-%[1]d"}]}}`,
		number, resources, number/256, number%256)
}

// writeCredentials writes ca.crt, and NAME.crt, NAME.key and the kubeconfig NAME.conf for each of the subjects.
func writeCredentials(t *trial, server string) (map[string]credentials, error) {
	all, err := issue(subjects)
	if err != nil {
		return nil, err
	}
	for name, its := range all {
		kubeconfig := fmt.Sprintf(`{"apiVersion":"v1","kind":"Config","current-context":"it",`+
			`"clusters":[{"name":"it","cluster":{"server":%q,"certificate-authority":"ca.crt"}}],`+
			`"users":[{"name":"it","user":{"client-certificate":"%s.crt","client-key":"%[2]s.key"}}],`+
			`"contexts":[{"name":"it","context":{"cluster":"it","user":"it"}}]}`, server, name)
		for file, content := range map[string][]byte{"ca.crt": its.authority, name + ".crt": its.certificate,
			name + ".key": its.key, name + ".conf": []byte(kubeconfig)} {
			if err := os.WriteFile(t.path(file), content, 0o600); err != nil {
				return nil, err
			}
		}
	}
	return all, nil
}
