// What kubeadm, apt, dpkg and openssl do on a node without an API server. The rest is in tests/e2e/use_kubeadm.
#include "tests/toolbox/setup_world.hpp"

namespace kubeloop::kubelet_sim {
namespace {

TEST_CASE("apt offers the versions of the repository in its sources, and respects holds") {
  SetupWorld world(false);
  world.expect("apt-cache madison kubelet | head -1",
               "kubelet | 1.35.2-1.1 | https://pkgs.k8s.io/core:/stable:/v1.35/");
  world.expect("apt-get install -y kubelet; echo $?", "without --allow-change-held-packages.\n100\n");
  world.expect("apt-get upgrade -y", "kept back:\n  kubeadm kubectl kubelet\n");
  world.expect("apt-mark unhold kubelet kubeadm; apt-mark showhold", "Canceled hold on kubeadm.\nkubectl\n");
  world.expect("apt install -y kubelet=1.35.1", "E: Version '1.35.1' for 'kubelet' was not found");
  world.expect("apt install -y 'kubelet=1.35.1-*' && kubelet --version", "Kubernetes v1.35.1\n");
  world.expect("sed -i s/1.35/1.34/ /etc/apt/sources.list.d/*; apt-get install -y kubeadm=1.34.3-1.1", "was not found");
  world.expect("apt-get update && apt-get install -y kubeadm=1.34.3-1.1", "without --allow-downgrades.");
  world.expect("echo y | apt install kubeadm=1.34.3-1.1 && kubeadm version -o short", "\nv1.34.3\n");
  world.expect("kubeadm config images list", "registry.k8s.io/kube-proxy:v1.34.3\n");
  world.expect("sed -i s/1.34/1.99/ /etc/apt/sources.list.d/*; apt-get update; echo $?", "403  Forbidden\n100\n");
}

TEST_CASE("a removed package takes its programs with it, and dpkg installs files") {
  SetupWorld world(false);
  world.expect("apt-get download kubeadm; dpkg -r kubeadm; kubeadm version", "kubeadm: command not found");
  world.expect("dpkg -s kubeadm; echo $?", "is not installed and no information is available\n1\n");
  world.expect("dpkg -i kubeadm_*.deb && kubeadm version -o short", "\nv1.35.2\n");
  world.expect(R"(printf 'Package: a\nVersion: 2\n==> /usr/bin/a\n#!/bin/sh\necho ran\n' > a.deb; dpkg -i a.deb; a)",
               "\nran\n");
  world.expect(R"(dpkg-query -W -f='${Package}=${Version};' a 'kubel*')", "a=2;kubelet=1.35.0-1.1;");
  world.expect("dpkg -l | grep kubelet", "hi ");
  world.expect("echo x > b.deb; dpkg -i b.deb", "is not a Debian format archive");
}

TEST_CASE("kubeadm shows, renews and replaces certificates while the API server is out of reach") {
  SetupWorld world;
  const std::string show = "openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout ";
  world.expect("kubeadm certs check-expiration | grep '^apiserver ' | tr -s ' '", "Jan 01, 2027 00:00 UTC 364d ca no");
  world.on("controlplane",
           "echo '{apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, "
           "certificateValidityPeriod: 1s, apiServer: {certSANs: [api.example]}}' > short.yaml");
  world.expect("rm /etc/kubernetes/pki/apiserver.crt; kubeadm certs check-expiration", "!MISSING! apiserver ");
  world.expect("kubeadm init phase certs apiserver --config short.yaml; sleep 3;" + show + "-checkend 0",
               "will expire");
  world.expect("kubeadm init phase certs apiserver", "x509: certificate has expired");
  world.expect("kubeadm certs renew apiserver;" + show + "-checkend 86400", "renewed\nCertificate will not expire");
  world.expect(show + "-ext subjectAltName", "DNS:api.example");
  world.expect("rm /etc/kubernetes/pki/etcd/ca.key; kubeadm certs renew etcd-peer", "can't be renewed");
  world.expect("kubeadm certs renew ca; echo $?", "super-admin.conf\n1\n");
}

TEST_CASE("kubeadm refuses what a node is not ready for, and reset clears the node") {
  SetupWorld world(false);
  const std::string join = "kubeadm join 172.18.0.1:6443 --token abcdef.0123456789abcdef ";
  world.expect(join, "without caCertHashes can be unsafe", "node-1");
  world.expect(join + "--discovery-token-ca-cert-hash sha256:0", "[ERROR Port-10250]: Port 10250 is in use", "node-1");
  world.expect("kubeadm init", "/etc/kubernetes/manifests/etcd.yaml already exists");
  world.expect("kubeadm init --pod-network-cidr 10.244/16", "couldn't parse subnet");
  world.expect("kubeadm init phase certs nothing", "invalid phase name");
  world.expect("kubeadm token create short", "was not of the form");
  world.expect("kubeadm frobnicate; echo $?", "not simulated\n1\n");
  world.expect("echo n | kubeadm reset; ls /etc/kubernetes", "aborted reset operation\nadmin.conf");
  world.on("controlplane", "kubeadm reset -f");
  CHECK(world.on("controlplane", "find /etc/kubernetes /var/lib/etcd -type f; systemctl is-active kubelet") ==
        "inactive\n");
  world.expect("systemctl stop containerd; kubeadm init phase preflight", "[ERROR CRI]");
  world.expect("kubeadm init phase preflight --ignore-preflight-errors cri; echo $?", "such file or directory\n0\n");
  world.expect("kubeadm init phase control-plane all --service-cidr 10.100.0.0/16; grep -r ip-range /etc/kubernetes",
               "kube-apiserver.yaml:    - --service-cluster-ip-range=10.100.0.0/16");
}

TEST_CASE("openssl makes a key and a request, signs it, and verifies the certificate") {
  SetupWorld world;
  const std::string ca = "/etc/kubernetes/pki/ca.crt", sign = "openssl x509 -req -in j.csr -out j.crt -CA " + ca +
                                                              " -CAkey /etc/kubernetes/pki/ca.key -CAcreateserial ";
  world.expect("openssl genrsa -out j.key 2048; stat -c %a j.key; head -1 j.key", "600\n-----BEGIN PRIVATE KEY-----");
  world.expect("openssl req -new -key j.key -subj /CN=jane/O=dev -out j.csr; openssl req -in j.csr -noout -text",
               "Subject: CN = jane, O = dev");
  world.expect(sign + "-days 10; openssl x509 -in j.crt -noout -issuer -enddate",
               "issuer=CN = kubernetes\nnotAfter=Jan 11 00:");
  world.expect("openssl verify -CAfile " + ca + " j.crt", "j.crt: OK");
  world.expect("openssl verify -CAfile /etc/kubernetes/pki/etcd/ca.crt j.crt; echo $?", "verification failed\n2\n");
  world.expect("{ openssl x509 -in j.crt -noout -modulus; openssl rsa -in j.key -noout -modulus; } | uniq | wc -l",
               "1\n");
  world.expect(sign + "-not_before 20200101000000Z -not_after 20210101000000Z; openssl verify -CAfile " + ca + " j.crt",
               "certificate has expired");
  world.on("controlplane", R"(printf '[v3]\nsubjectAltName = @all\n[all]\nDNS.1 = a\nIP.1 = 10.0.0.1\n' > ext)");
  world.expect(sign + "-extfile ext -extensions v3; openssl x509 -in j.crt -text", "DNS:a, IP Address:10.0.0.1");
  world.expect("echo proxyCertInfo=language:x > ext;" + sign + "-extfile ext", "is not simulated");
  world.expect(R"(printf '\n\n\n.\n\nasked\n\n' | openssl req -new -key j.key | openssl req -noout -subject)",
               "subject=C = AU, ST = Some-State, CN = asked");
  world.expect(
      "openssl req -x509 -newkey ec -nodes -keyout s.key -subj /CN=s -addext subjectAltName=DNS:s > s.crt;"
      "openssl verify -CAfile s.crt s.crt",
      "s.crt: OK");
  world.expect("openssl genrsa 100000", "512 to 4096 bits");
  world.expect("openssl x509 -in j.key", "Could not read certificate from j.key");
  world.expect("printf abc | openssl dgst -sha256",
               "SHA2-256(stdin)= ba7816bf8f01cfea414140de5dae2223b00361a396177a9c");
  world.expect("openssl rand -base64 32 | openssl base64 -d | wc -c", "32\n");
}

TEST_CASE("in virtual time openssl makes nothing that needs random numbers") {
  SetupWorld world(false);
  for (const char* command : {"genrsa", "rand -hex 4", "req -new -newkey ed25519 -nodes -subj /CN=a"})
    world.expect(fmt::format("openssl {}; echo $?", command), "which virtual time does not have\n1\n", "node-1");
}

}  // namespace
TEST_CASE("on a node of kubeadm, the name of a deleted mirror stays free until kubectl can have seen that") {
  KubeletWorld world;
  world.stop_sim();
  world.options.add_control_plane({});
  world.start_sim();
  const std::string mirror = "/api/v1/namespaces/kube-system/pods/kube-scheduler-controlplane";
  const auto exists = [&] { return world.hub.get(mirror).code == 200; };
  REQUIRE(world.run_until(60s, exists));
  world.run_for(30s);

  REQUIRE(world.hub.remove(mirror).code == 200);
  world.run_for(400ms);
  CHECK_FALSE(exists());
  world.run_for(200ms);
  CHECK(exists());
}

}  // namespace kubeloop::kubelet_sim
