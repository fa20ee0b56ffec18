checks:
- name: The API is that of 1.36
  say: No DeviceClass gpu has the extended resource.
  object: deviceclass/gpu
  matches: {spec: {extendedResourceName: example.com/gpu}}
- name: The worker is upgraded
  say: node-1 does not report v1.36.3.
  object: node/node-1
  shows: {STATUS: Ready, VERSION: v1.36.3}
- name: CoreDNS is upgraded
  say: CoreDNS does not run v1.14.2.
  onNode:
    node: controlplane
    run: kubectl -n kube-system get deployment coredns -o wide | grep -c '2/2 *2 *2 .*coredns:v1.14.2'
    equals: "1"
