# Replays a public incident report. See docs/development/accuracy.md.
apiVersion: v1
kind: Namespace
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', labels: {kubernetes.io/metadata.name: long-name}, name: long-name, uid: b9d0b37e-0a21-41a7-83fb-664abf08bd82}
spec: {finalizers: [kubernetes]}
status: {phase: Active}
---
apiVersion: v1
kind: Node
metadata: {annotations: {node.alpha.kubernetes.io/ttl: '0'}, creationTimestamp: '2026-01-01T23:40:00Z', labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: node-1, kubernetes.io/os: linux}, name: node-1, uid: e6ae4f54-bc7c-41ce-b8e9-c6c51257f357}
status: {allocatable: {cpu: '256', ephemeral-storage: 1Ti, memory: 1Ti, pods: 200k}, capacity: {cpu: '256', ephemeral-storage: 1Ti, memory: 1Ti, pods: 200k}, conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-01-01T23:40:00Z', lastHeartbeatTime: '2026-01-02T00:00:00Z'}]}
spec: {podCIDR: 10.42.0.0/24}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, name: quarterly-reporting-warehouse-ingestion-coordinator-store, namespace: long-name, uid: 2439e8de-3453-4766-9fbb-ced382ea0965}
spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}, podManagementPolicy: OrderedReady, replicas: 1, selector: {matchLabels: {app: quarterly-re}}, serviceName: '', template: {metadata: {labels: {app: quarterly-re}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], restartPolicy: Always}}, updateStrategy: {rollingUpdate: {partition: 0}, type: RollingUpdate}}
status: {availableReplicas: 0, collisionCount: 0, currentRevision: quarterly-reporting-warehouse-ingestion-coordinator-store-6dbd667b5, observedGeneration: 1, replicas: 0, updateRevision: quarterly-reporting-warehouse-ingestion-coordinator-store-6dbd667b5}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', name: default, namespace: long-name, uid: f2f74b3a-4d6f-47e8-8af7-2e105c4ee23f}
---
apiVersion: v1
count: 12
firstTimestamp: '2026-01-01T23:40:00Z'
involvedObject: {apiVersion: apps/v1, kind: StatefulSet, name: quarterly-reporting-warehouse-ingestion-coordinator-store, namespace: long-name, uid: 2439e8de-3453-4766-9fbb-ced382ea0965}
kind: Event
lastTimestamp: '2026-01-02T00:00:00Z'
message: 'Create Pod quarterly-reporting-warehouse-ingestion-coordinator-store-0 in StatefulSet quarterly-reporting-warehouse-ingestion-coordinator-store failed error: Pod "quarterly-reporting-warehouse-ingestion-coordinator-store-0" is invalid: metadata.labels: Invalid value: "quarterly-reporting-warehouse-ingestion-coordinator-store-6dbd667b5": must be no more than 63 bytes'
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', name: quarterly-reporting-warehouse-ingestion-coordinator-store.18f65f7081a902aa, namespace: long-name, uid: 33a4726a-7e9a-4962-adfa-a73142bf1d86}
reason: FailedCreate
source: {component: statefulset-controller}
type: Warning
