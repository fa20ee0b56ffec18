title: The audit log shows passwords
level: advanced
minutes: 9
points: 10
tracks:
- {exam: cks, domain: runtime, objective: audit}
- {exam: kcna, domain: orchestration, objective: security}
variables:
  ns: [billing, search, travel]
apiserverFlags: [audit-policy-file=policy.yaml, audit-log-path=audit.log]
