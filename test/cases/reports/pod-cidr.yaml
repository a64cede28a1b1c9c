# Replays a public incident report. See docs/development/accuracy.md.
apiVersion: v1
kind: Namespace
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', labels: {kubernetes.io/metadata.name: pod-cidr}, name: pod-cidr, uid: 25930953-f5ab-4c53-9e34-73c49cd2a111}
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
spec: {}
status: {allocatable: {cpu: '256', ephemeral-storage: 1Ti, memory: 1Ti, pods: 200k}, capacity: {cpu: '256', ephemeral-storage: 1Ti, memory: 1Ti, pods: 200k}, conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-01-01T23:40:00Z', lastHeartbeatTime: '2026-01-02T00:00:00Z'}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {annotations: {deprecated.daemonset.template.generation: '1'}, creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, name: router, namespace: pod-cidr, uid: b2d85b57-cc41-4f68-9687-28cb102eb498}
spec: {selector: {matchLabels: {app: router}}, template: {metadata: {labels: {app: router}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], hostNetwork: true, restartPolicy: Always, tolerations: [{operator: Exists}]}}, updateStrategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}, type: RollingUpdate}}
status: {currentNumberScheduled: 2, desiredNumberScheduled: 2, numberAvailable: 1, numberMisscheduled: 0, numberReady: 1, observedGeneration: 1, updatedNumberScheduled: 2, numberUnavailable: 1}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: router, controller-revision-hash: 85f5dbfcc4, pod-template-generation: '1'}, name: router-g6g5p, namespace: pod-cidr, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: DaemonSet, name: router, uid: b2d85b57-cc41-4f68-9687-28cb102eb498}], uid: 10e7f520-5dce-4db1-942d-6d7ace1fa6bd}
spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [node-1]}]}]}}}, automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], hostNetwork: true, nodeName: node-1, priority: 0, restartPolicy: Always, serviceAccountName: default, tolerations: [{operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}, {effect: NoSchedule, key: node.kubernetes.io/disk-pressure, operator: Exists}, {effect: NoSchedule, key: node.kubernetes.io/memory-pressure, operator: Exists}, {effect: NoSchedule, key: node.kubernetes.io/pid-pressure, operator: Exists}, {effect: NoSchedule, key: node.kubernetes.io/unschedulable, operator: Exists}, {effect: NoSchedule, key: node.kubernetes.io/network-unavailable, operator: Exists}]}
status: {conditions: [{lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: PodScheduled}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: PodReadyToStartContainers}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: Initialized}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: ContainersReady}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: Ready}], containerStatuses: [{image: 'example.com/app:1', name: app, ready: true, restartCount: 0, started: true, state: {running: {startedAt: '2026-01-01T23:40:00Z'}}}], phase: Running, startTime: '2026-01-01T23:40:00Z'}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: router, controller-revision-hash: 85f5dbfcc4, pod-template-generation: '1'}, name: router-s2x4f, namespace: pod-cidr, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: DaemonSet, name: router, uid: b2d85b57-cc41-4f68-9687-28cb102eb498}], uid: b6c27929-6f2c-45a2-b398-69bfaa0e1b44}
spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [node-2]}]}]}}}, automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], hostNetwork: true, nodeName: node-2, priority: 0, restartPolicy: Always, serviceAccountName: default, tolerations: [{operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}, {effect: NoSchedule, key: node.kubernetes.io/disk-pressure, operator: Exists}, {effect: NoSchedule, key: node.kubernetes.io/memory-pressure, operator: Exists}, {effect: NoSchedule, key: node.kubernetes.io/pid-pressure, operator: Exists}, {effect: NoSchedule, key: node.kubernetes.io/unschedulable, operator: Exists}, {effect: NoSchedule, key: node.kubernetes.io/network-unavailable, operator: Exists}]}
status: {phase: Running, conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-01-01T23:40:00Z'}], containerStatuses: [{name: app, ready: false, restartCount: 8, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, startedAt: '2026-01-02T00:00:00Z', finishedAt: '2026-01-02T00:00:00Z'}}}]}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', name: default, namespace: pod-cidr, uid: 431fb11b-a4e4-441a-a389-2bc44dbcfb12}
---
apiVersion: v1
kind: Event
metadata: {name: node-2.1, namespace: default}
involvedObject: {apiVersion: v1, kind: Node, name: node-2, uid: 264d2afa-91ad-425d-8012-1a3cab5e3b24}
type: Normal
reason: CIDRNotAvailable
message: 'Node node-2 status is now: CIDRNotAvailable'
count: 12
firstTimestamp: '2026-01-01T23:40:00Z'
lastTimestamp: '2026-01-02T00:00:00Z'
