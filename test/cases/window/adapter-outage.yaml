# One bad image makes an API unavailable, violates a PodDisruptionBudget and stalls a namespace deletion.
apiVersion: v1
kind: Pod
metadata: {name: adapter, namespace: monitoring, labels: {app: adapter}}
spec: {containers: [{name: app, image: "adapter:typo"}]}
status:
  phase: Pending
  containerStatuses: [{name: app, state: {waiting: {reason: ImagePullBackOff}}}]
---
apiVersion: v1
kind: Service
metadata: {name: adapter, namespace: monitoring, creationTimestamp: "2026-01-01T00:00:00Z"}
spec: {selector: {app: adapter}, ports: [{port: 443}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: adapter, namespace: monitoring}
spec: {minAvailable: 1, selector: {matchLabels: {app: adapter}}}
status:
  {currentHealthy: 0, desiredHealthy: 1, expectedPods: 1, disruptionsAllowed: 0,
   conditions: [{type: DisruptionAllowed, status: "False", reason: InsufficientPods}]}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.metrics.k8s.io}
spec: {insecureSkipTLSVerify: true, service: {namespace: monitoring, name: adapter}}
status: {conditions: [{type: Available, status: "False", reason: MissingEndpoints}]}
---
apiVersion: v1
kind: Namespace
metadata: {name: preview, deletionTimestamp: "2026-01-01T00:00:00Z"}
status:
  phase: Terminating
  conditions:
  - type: NamespaceDeletionDiscoveryFailure
    status: "True"
    message: "Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1"
