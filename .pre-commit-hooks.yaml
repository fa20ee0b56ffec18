# For https://pre-commit.com. docs/guides/manifests.md shows how to use it.
- id: kubeloop
  name: Check Kubernetes manifests with kubeloop
  description: Runs the manifests that `args` names on a simulated cluster. Needs kubeloop on the PATH.
  entry: kubeloop run --report=diagnosis
  language: system
  files: \.(ya?ml|json|tpl)$
  # An application is checked as a whole, whichever of its files have changed.
  pass_filenames: false
