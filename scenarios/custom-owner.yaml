# yaml-language-server: $schema=../docs/scenario.schema.json
# An operator makes its own object the owner of what it creates. Here the setup plays the operator.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: custom-owner
  description: Deleting a custom resource deletes the Deployment that it owns.
  labels: {suite: flow, topic: owners}
spec:
  question: Who deletes the objects that an operator has created when their custom resource is deleted?
  answer: >-
    The garbage collector does, and needs no operator for it. It follows the owner references from the Site to the
    Deployment, its ReplicaSet and the pods.
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster: {nodes: 2}
  setup:
  - apply:
    - apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: sites.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Site, plural: sites}
        versions:
        - name: v1
          served: true
          storage: true
          schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {title: {type: string}}}}}}
    - {apiVersion: example.com/v1, kind: Site, metadata: {name: shop}, spec: {title: Shop}}
  - apply:
    - apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
        ownerReferences: [{apiVersion: example.com/v1, kind: Site, name: shop, uid: $uid, controller: true, blockOwnerDeletion: true}]
      spec:
        replicas: 2
        selector: {matchLabels: {site: shop}}
        template:
          metadata: {labels: {site: shop}}
          spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
  - wait: {object: deployment/shop, rolledOut: true, within: 60s}
  steps:
  - delete: {object: site/shop}
  - wait: {object: deployment/shop, absent: true, within: 60s}
  - wait: {objects: pods, selector: site=shop, count: 0, within: 2m}
