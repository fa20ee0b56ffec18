# kubernetes_manifest takes the types of these objects from /openapi/v2. KUBE_CONFIG_PATH names the cluster.
terraform {
  required_providers {
    kubernetes = { source = "hashicorp/kubernetes" }
  }
}

variable "replicas" { default = 1 }

resource "kubernetes_manifest" "settings" {
  manifest = {
    apiVersion = "v1"
    kind       = "ConfigMap"
    metadata   = { name = "terraform", namespace = "default" }
    data       = { colour = "teal" }
  }
}

resource "kubernetes_manifest" "web" {
  manifest = {
    apiVersion = "apps/v1"
    kind       = "Deployment"
    metadata   = { name = "terraform", namespace = "default" }
    spec = {
      replicas = var.replicas
      strategy = { rollingUpdate = { maxSurge = 1, maxUnavailable = "25%" } }
      selector = { matchLabels = { app = "terraform" } }
      template = {
        metadata = { labels = { app = "terraform" } }
        spec     = { containers = [{ name = "main", image = "nginx:1.27", resources = { requests = { cpu = "100m" } } }] }
      }
    }
  }
  wait { rollout = true }
}
