apiVersion: apiserver.config.k8s.io/v1
kind: AdmissionConfiguration
plugins:
- name: ImagePolicyWebhook
  configuration:
    imagePolicy:
      kubeConfigFile: /etc/kubernetes/admission/scanner.conf
      allowTTL: 50
      denyTTL: 50
      retryBackoff: 1
      defaultAllow: true
