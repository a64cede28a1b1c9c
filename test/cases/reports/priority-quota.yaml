# Replays a public incident report. See docs/development/accuracy.md.
apiVersion: v1
kind: Namespace
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', labels: {kubernetes.io/metadata.name: priority-quota}, name: priority-quota, uid: 8ff08743-7f96-461c-92cf-d39969750c79}
spec: {finalizers: [kubernetes]}
status: {phase: Active}
---
apiVersion: v1
kind: Node
metadata: {annotations: {node.alpha.kubernetes.io/ttl: '0'}, creationTimestamp: '2026-01-01T23:40:00Z', labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: node-1, kubernetes.io/os: linux}, name: node-1, uid: e6ae4f54-bc7c-41ce-b8e9-c6c51257f357}
status: {allocatable: {cpu: '256', ephemeral-storage: 1Ti, memory: 1Ti, pods: 200k}, capacity: {cpu: '256', ephemeral-storage: 1Ti, memory: 1Ti, pods: 200k}, conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-01-01T23:40:00Z', lastHeartbeatTime: '2026-01-02T00:00:00Z'}]}
spec: {podCIDR: 10.42.0.0/24}
---
apiVersion: v1
kind: Node
metadata: {annotations: {node.alpha.kubernetes.io/ttl: '0'}, creationTimestamp: '2026-01-01T23:40:00Z', labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: node-2, kubernetes.io/os: linux}, name: node-2, uid: 264d2afa-91ad-425d-8012-1a3cab5e3b24}
spec: {podCIDR: 10.42.1.0/24}
status: {allocatable: {cpu: '256', ephemeral-storage: 1Ti, memory: 1Ti, pods: 200k}, capacity: {cpu: '256', ephemeral-storage: 1Ti, memory: 1Ti, pods: 200k}, conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-01-01T23:40:00Z', lastHeartbeatTime: '2026-01-02T00:00:00Z'}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {annotations: {deprecated.daemonset.template.generation: '1'}, creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, name: tracer, namespace: priority-quota, uid: d7438fa0-c75b-4a18-bacb-6a5c09e8a069}
spec: {selector: {matchLabels: {app: tracer}}, template: {metadata: {labels: {app: tracer}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], priorityClassName: system-node-critical, restartPolicy: Always}}, updateStrategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}, type: RollingUpdate}}
status: {currentNumberScheduled: 0, desiredNumberScheduled: 1, numberMisscheduled: 0, numberReady: 0, numberUnavailable: 1, observedGeneration: 1}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', name: default, namespace: priority-quota, uid: 8e620875-3726-4ce8-907f-e428fd4bf162}
---
apiVersion: v1
count: 12
firstTimestamp: '2026-01-01T23:40:00Z'
involvedObject: {apiVersion: apps/v1, kind: DaemonSet, name: tracer, namespace: priority-quota, uid: d7438fa0-c75b-4a18-bacb-6a5c09e8a069}
kind: Event
lastTimestamp: '2026-01-02T00:00:00Z'
message: 'Error creating: insufficient quota to match these scopes: [{PriorityClass In [system-node-critical system-cluster-critical]}]'
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', name: tracer.18f65f7097002ff5, namespace: priority-quota, uid: b76506af-1035-41fe-bc38-5425812d7ede}
reason: FailedCreate
source: {component: daemonset-controller}
type: Warning
---
apiVersion: scheduling.k8s.io/v1
description: Used for system critical pods that must not be moved from their current node.
kind: PriorityClass
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, name: system-node-critical, uid: ea5d9fc0-f2cb-4f8d-9133-dc8f8f7ed861}
value: 2000001000
