apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: requests-await-approval
  description: Two of four certificate requests ask for too much.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
  - apply:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: interns, namespace: "{{ns}}"}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects: [{kind: Group, name: interns}]
  - apply:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: monitoring}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: Group, name: dashboards}]
  # /CN=ada/O=interns/O=dashboards
  - apply:
      apiVersion: certificates.k8s.io/v1
      kind: CertificateSigningRequest
      metadata: {name: ada}
      spec:
        signerName: kubernetes.io/kube-apiserver-client
        usages: [client auth]
        request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIeE1JR1hBZ0VBTURVeEREQUtCZ05WQkFNTUEyRmtZVEVRTUE0R0ExVUVDZ3dIYVc1MFpYSnVjekVUTUJFRwpBMVVFQ2d3S1pHRnphR0p2WVhKa2N6QlpNQk1HQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQUJOZitETHFlClc5QnIxc3BDOVFPNEpQdUNycEJrMWNDa015ZFl6N2YwWEs3WTNnbFNQVkI5T3A2bllUbi9oRTVzT1BjaVdsa0sKaS9XSHFEUW8rZ1czcG1hZ0FEQUtCZ2dxaGtqT1BRUURBZ05KQURCR0FpRUFpSko4UGJMM2FSVVZaNHpDZzBHMQppVTV5REV6MVdxNmM0QWNHcHdqODdPNENJUUNiaXF4RGZhcnQ5azhYVUxZbVJDMlJjOTlDbzIvZ2wrUTcwTHVBCkpzdW11dz09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
  # /CN=ben/O=interns
  - apply:
      apiVersion: certificates.k8s.io/v1
      kind: CertificateSigningRequest
      metadata: {name: ben}
      spec:
        signerName: kubernetes.io/kube-apiserver-client
        usages: [client auth]
        request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIYk1JR0NBZ0VBTUNBeEREQUtCZ05WQkFNTUEySmxiakVRTUE0R0ExVUVDZ3dIYVc1MFpYSnVjekJaTUJNRwpCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBQk9yOUpzL2YrTUp2b20wVUMwamxKVkFOVkdERUZyRTlqbitzCno2ZDBSekpRbkJ0OUJ0UG1GcDZzMFIxbnJuUlIyWGNkNExjOHNhcmhDVjRaSFg5SWdVZWdBREFLQmdncWhrak8KUFFRREFnTklBREJGQWlCMCtEamJXb3E4V0kvTVBpTWV3d3pLQnJ0NW4vWHl5Yng5enNGeCtodFQvUUloQUsvTgp4bXBweHdGQnNZRVVRRWdqR0k4VzN5SWd1UWd2WGlQTkZJWUpiN0JPCi0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
  # /CN=system:kube-controller-manager/O=interns
  - apply:
      apiVersion: certificates.k8s.io/v1
      kind: CertificateSigningRequest
      metadata: {name: cleo}
      spec:
        signerName: kubernetes.io/kube-apiserver-client
        usages: [client auth]
        request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIMU1JR2RBZ0VBTURzeEp6QWxCZ05WQkFNTUhuTjVjM1JsYlRwcmRXSmxMV052Ym5SeWIyeHNaWEl0YldGdQpZV2RsY2pFUU1BNEdBMVVFQ2d3SGFXNTBaWEp1Y3pCWk1CTUdCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBCkJObHMwS1hZMzV5d0Rxc0pYWThJQjdMbmN2NnZwN2RHc0Fob0JpTjUycVhmSGdkbFQ0NFlLY1V2ZkRnMGhWMVQKVmtTekhqRmZYWSs1Rmx2OWlZSzhEWmFnQURBS0JnZ3Foa2pPUFFRREFnTkhBREJFQWlBZ0lYazZLbVNJTDZGSQpRYmlvb2w5UFRHaWRKNGlNZkN4a1lwVEwyUmtJUHdJZ0kyZks4WEhmWHhsbmtRMnFUbVhocytPYkc1YVVlcjZQCnNKWEJMUXJwRGowPQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K
  # /CN=dev/O=interns/O=berlin
  - apply:
      apiVersion: certificates.k8s.io/v1
      kind: CertificateSigningRequest
      metadata: {name: dev}
      spec:
        signerName: kubernetes.io/kube-apiserver-client
        usages: [client auth]
        request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIdE1JR1RBZ0VBTURFeEREQUtCZ05WQkFNTUEyUmxkakVRTUE0R0ExVUVDZ3dIYVc1MFpYSnVjekVQTUEwRwpBMVVFQ2d3R1ltVnliR2x1TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFTVhEUjA1MnFDM0h3Cng1eE9IcFcxYTRlcW1nakdpVFgzWjFKT1JrUEdUTVNkVzgwRGl6alFUSmJ6NVBjY2trejlzU2FhRWdTOUJ4dlEKSTgvNmV5MmRzS0FBTUFvR0NDcUdTTTQ5QkFNQ0Ewa0FNRVlDSVFDekNEaEdKQWYxZ3RMOTZjTWgwV2t5RjFibQpTU3ZFTnRxT2hWOWJDYTlYZlFJaEFPbWlqZjh1ZXdDcDlIRFEzSE1sQ0lQbDkwOXdrU1pEbDhlbldvbkJ5Y1pMCi0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
  - sleep: 5m
  - assert: {objects: csr, count: 4}
