title: Confine an agent with AppArmor and seccomp
level: advanced
minutes: 12
points: 10
kubeadm: true
tracks:
- {exam: cks, domain: system, objective: kernel}
variables:
  ns: [monitoring, telemetry, observability]
  profile: [no-writes, read-only-agent, agent-confined]
