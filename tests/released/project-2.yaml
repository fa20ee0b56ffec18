format: 2
exclude: [bin]
groups:
- {name: prod, paths: [platform, envs/prod]}
accept:
# not checked
- {subject: "Rollout canary", cause: "not-simulated", in: "prod", reason: "accepted with --declare"}
