#!/usr/bin/env python3
"""Prints tests/golden/node_configuration_values.jsonl: what kubeadm and the kubelet in PATH say about values of the right type.

Each line has the kind, the fields, and the first complaint; "" if the program takes the file.
Run it without root. The kubelet gets a directory of its own, and a runtime socket that does not exist.
"""
import json
import pathlib
import re
import subprocess
import tempfile

TOKEN = {"token": "abcdef.0123456789abcdef", "apiServerEndpoint": "10.0.0.1:6443", "unsafeSkipCAVerification": True}
VALUES = {
    "KubeletConfiguration": {
        "eventBurst": [-1, 0], "eventRecordQPS": [-1, 0], "healthzPort": [0, 10249, 70000], "port": [0, 10260, 65536, -1],
        "readOnlyPort": [0, 10255, 65536], "imageGCHighThresholdPercent": [70, 90, 101],
        "imageGCLowThresholdPercent": [-1, 50, 85], "iptablesDropBit": [31, 32], "iptablesMasqueradeBit": [-1, 3],
        "kubeAPIBurst": [-1], "kubeAPIQPS": [-1, 100], "nodeStatusMaxImages": [-2, -1], "maxOpenFiles": [-1],
        "oomScoreAdj": [-1001, -999], "podsPerCore": [-1, 10], "registryBurst": [-1], "registryPullQPS": [-1, 0],
        "topologyManagerPolicy": ["restricted", "strict"], "topologyManagerScope": ["pod", "node"],
        "memorySwap.swapBehavior": ["LimitedSwap", "UnlimitedSwap"], "hairpinMode": ["none", "veth"],
        "nodeLeaseDurationSeconds": [-1, 0, 20], "systemCgroups": ["/system.slice"], "maxParallelImagePulls": [0, 1, 5],
        "shutdownGracePeriod": ["30s"], "shutdownGracePeriodCriticalPods": ["10s"], "containerLogMaxWorkers": [0, 2],
        "containerLogMaxFiles": [1, 2], "podLogsDir": ["logs", "/var/log/mine"]},
    "ClusterConfiguration": {
        "networking.podSubnet": ["10.244.0.0/16", "10.244.0.0/26", "10.244.0.0", "10.244.0.0/24", "10.0.0.0/7"],
        "networking.serviceSubnet": ["10.96.0.0/16", "10.96.0.0/29", "10.0.0.0/8", "10.96.0.300/16"],
        "networking.dnsDomain": ["cluster.example", "Cluster_Local", "-a"],
        "controlPlaneEndpoint": ["api.example.com:6443", "api.example.com", "10.0.0.1:70000", "a:b", "https://a", "A_b"],
        "apiServer.certSANs": [["api.example.com", "10.0.0.1", "*.example.com"], ["not a name"], ["https://a"]],
        "etcd.local.serverCertSANs": [["etcd.example.com"], ["a_b"]], "etcd.local.dataDir": ["/data", "data"],
        "certificatesDir": ["/pki", "pki"], "encryptionAlgorithm": ["RSA-2048", "ECDSA-P256", "RSA", "ED25519"],
        "featureGates": [{"RootlessControlPlane": False}, {"Nope": True}],
        "apiServer.extraArgs": [[{"name": "v", "value": "2"}], [{"name": "", "value": "2"}]],
        "scheduler.extraArgs": [[{"value": "2"}]], "imageRepository": ["registry.example.com/k8s", "Not A Repository"]},
    "InitConfiguration": {
        "localAPIEndpoint.advertiseAddress": ["10.0.0.2", "node-1", "10.0.0"],
        "localAPIEndpoint.bindPort": [443, 70000, -1], "nodeRegistration.name": ["node.example", "Node_1"],
        "nodeRegistration.imagePullPolicy": ["Never", "Sometimes"],
        "nodeRegistration.criSocket": ["unix:///run/containerd/containerd.sock", "tcp://a:1"],
        "nodeRegistration.kubeletExtraArgs": [[{"name": "v", "value": "2"}], [{"value": "2"}]],
        "certificateKey": ["ab" * 32, "abcd", "xy" * 32],
        "bootstrapTokens": [[{"token": TOKEN["token"]}], [{"token": "abc"}], [{"token": TOKEN["token"], "usages": ["all"]}],
                            [{"token": TOKEN["token"], "groups": ["admins"]}]]},
    "JoinConfiguration": {
        "discovery": [{}, {"bootstrapToken": TOKEN}, {"bootstrapToken": {**TOKEN, "token": "abc"}},
                      {"bootstrapToken": {**TOKEN, "unsafeSkipCAVerification": False}},
                      {"bootstrapToken": {**TOKEN, "apiServerEndpoint": "10.0.0.1"}},
                      {"bootstrapToken": TOKEN, "file": {"kubeConfigPath": "/etc/hosts"}}]},
}


def complaint(kind, fields, folder):
    is_kubelet = kind == "KubeletConfiguration"
    version = "kubelet.config.k8s.io/v1beta1" if is_kubelet else "kubeadm.k8s.io/v1beta4"
    pathlib.Path(folder, "config.yaml").write_text(json.dumps({"apiVersion": version, "kind": kind, **fields}))
    command = ["kubelet", f"--root-dir={folder}", f"--cert-dir={folder}", f"--container-runtime-endpoint=unix://{folder}/none",
               "--max-pods=-1"] if is_kubelet else ["kubeadm", "config", "validate"]  # it ends at that number
    ran = subprocess.run([*command, f"--config={folder}/config.yaml"], capture_output=True, text=True, check=False)
    if not is_kubelet:
        lines = [line for line in ran.stderr.splitlines() if not re.match(r"[WI]\d{4}|To see the stack", line)]
        return lines[0].removeprefix("error: ") if ran.returncode else ""
    said = ran.stderr.replace('\\"', '"')
    found = re.findall(r"invalid configuration: (.*?)(?=, invalid configuration|\]?, path: )", said)
    assert any(one.startswith("maxPods") for one in found), said
    return next((one for one in found if not one.startswith("maxPods")), "")


def main(folder):
    for kind, samples in VALUES.items():
        for path, values in samples.items():
            for fields in values:
                for name in reversed(path.split(".")):
                    fields = {name: fields}
                print(json.dumps([kind, fields, complaint(kind, fields, folder)]))


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as made:
        main(made)
