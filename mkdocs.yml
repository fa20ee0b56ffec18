# tools/manual_site makes a searchable site of the manual. The playground contains it, and docs/internals/building.md
# says more.
site_name: kubeloop
site_description: A Kubernetes control plane in miniature, which needs no containers and explains its decisions.
site_dir: build-site
theme:
  name: material
  font: false  # it would be loaded from another site
  favicon: images/icon.svg
  logo: images/icon.svg
  features: [search.highlight]
  palette:
  - {media: "(prefers-color-scheme)"}  # follows the system, also when that changes
  - {media: "(prefers-color-scheme: light)", scheme: default, primary: white}
  - {media: "(prefers-color-scheme: dark)", scheme: slate, primary: black}
extra: {generator: false}
extra_css: [site.css]
hooks: [tools/manual_site_hooks.py]
markdown_extensions:
- pymdownx.superfences
- pymdownx.highlight: {use_pygments: false}
- toc:
    permalink: true
    slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}  # the same anchors as on GitHub
validation:
  nav: {not_found: info}  # the link to the playground leads out of the site
not_in_nav: |
  /checklists/
  /decisions/
nav:
- Overview: README.md
- Getting started:
  - guides/installing.md
  - guides/playground.md
- See what happens:
  - tutorials/run-your-manifests.md
  - guides/stories.md
  - guides/writing-scenarios.md
  - guides/ui.md
  - guides/manifests.md
  - guides/clusters.md
  - guides/persistence.md
  - guides/explain.md
- Learn and teach:
  - tutorials/prepare-for-an-exam.md
  - guides/learning.md
  - guides/quiz.md
  - reference/kubernetes-io.md
  - guides/kubeadm.md
  - guides/labs.md
  - guides/killercoda.md
  - guides/teaching.md
- Regression-test scheduling:
  - tutorials/scheduling-check-in-ci.md
  - tutorials/survive-failures-in-ci.md
  - guides/importing.md
  - guides/scheduler-configuration.md
  - guides/regression-testing.md
  - guides/batch-schedulers.md
  - guides/whatif.md
  - guides/node-autoscaling.md
  - guides/managed-clusters.md
- Reference:
  - reference/commands.md
  - guides/troubleshooting.md
  - reference/results.md
  - reference/limits.md
  - reference/saved-state.md
  - reference/yaml.md
  - guides/test-fixtures.md
  - reference/scope.md
  - reference/alternatives.md
  - reference/performance.md
  - reference/releases.md
  - reference/changelog.md
  - reference/manifest-check.md
  - reference/scenarios.md
  - reference/scenario-steps.md
  - reference/scenario-checks.md
  - reference/scenario-faults.md
  - reference/lint-codes.md
  - reference/lab-files.md
  - reference/lab-checks.md
  - reference/lab-testing.md
  - reference/versions.md
  - reference/compatibility.md
  - reference/differences.md
  - reference/conformance.md
  - reference/flags.md
  - reference/ignored-flags.md
  - reference/feature-gates.md
  - reference/authentication.md
  - reference/authorization.md
  - reference/admission.md
  - reference/fairness.md
  - reference/webhooks.md
  - reference/aggregation.md
  - reference/audit.md
  - reference/monitoring.md
  - reference/etcd.md
  - reference/high-availability.md
  - reference/custom-resources.md
  - reference/custom-schemas.md
  - reference/cel.md
  - reference/scheduler.md
  - reference/autoscaler.md
  - reference/devices.md
  - reference/imported-fields.md
  - reference/whatif.md
  - reference/controllers.md
  - reference/simulated-nodes.md
  - reference/node-console.md
  - reference/kubeadm-commands.md
  - reference/shell-tools.md
  - reference/hardening.md
  - reference/security-tools.md
  - reference/images.md
  - reference/containers.md
  - reference/programs.md
  - reference/api-from-pods.md
  - reference/traffic.md
  - reference/gateway-api.md
  - tutorials/find-a-bug-in-an-operator.md
  - guides/control-loops.md
  - guides/testing-operators.md
  - guides/envtest.md
- Internals:
  - internals/building.md
  - internals/benchmarks.md
  - internals/invariants.md
