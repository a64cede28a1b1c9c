# Replays a public incident report. See docs/development/accuracy.md.
apiVersion: v1
kind: Namespace
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', labels: {kubernetes.io/metadata.name: ip-leak}, name: ip-leak, uid: ac867eb8-1fe1-443a-8a35-9ab3beeb919c}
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
kind: Deployment
metadata: {annotations: {deployment.kubernetes.io/revision: '1'}, creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, name: mailer, namespace: ip-leak, uid: 8c560f80-4666-4a2a-a3f4-28808772b076}
spec: {progressDeadlineSeconds: 600, replicas: 1, selector: {matchLabels: {app: mailer}}, strategy: {rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}, type: RollingUpdate}, template: {metadata: {labels: {app: mailer}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], restartPolicy: Always}}}
status: {availableReplicas: 0, conditions: [{type: Available, status: 'False', lastTransitionTime: '2026-01-01T23:40:00Z', reason: MinimumReplicasUnavailable}, {type: Progressing, status: 'False', lastTransitionTime: '2026-01-01T23:40:00Z', reason: ProgressDeadlineExceeded, message: ReplicaSet "mailer-6f7665d8c5" has timed out progressing.}], observedGeneration: 1, readyReplicas: 0, replicas: 1, terminatingReplicas: 0, updatedReplicas: 1, unavailableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {annotations: {deployment.kubernetes.io/desired-replicas: '1', deployment.kubernetes.io/max-replicas: '2', deployment.kubernetes.io/revision: '1'}, creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: mailer, pod-template-hash: 6f7665d8c5}, name: mailer-6f7665d8c5, namespace: ip-leak, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: Deployment, name: mailer, uid: 8c560f80-4666-4a2a-a3f4-28808772b076}], uid: ee98a6fb-b9a3-4ee7-93ea-bc546809b179}
spec: {replicas: 1, selector: {matchLabels: {app: mailer, pod-template-hash: 6f7665d8c5}}, template: {metadata: {labels: {app: mailer, pod-template-hash: 6f7665d8c5}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], restartPolicy: Always}}}
status: {availableReplicas: 0, fullyLabeledReplicas: 1, observedGeneration: 1, readyReplicas: 0, replicas: 1, terminatingReplicas: 0}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: mailer, pod-template-hash: 6f7665d8c5}, name: mailer-6f7665d8c5-dmbbx, namespace: ip-leak, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: mailer-6f7665d8c5, uid: ee98a6fb-b9a3-4ee7-93ea-bc546809b179}], uid: 262b1808-11ef-43bf-ad4a-990075308a7d}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], nodeName: node-1, priority: 0, restartPolicy: Always, serviceAccountName: default, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}]}
status: {phase: Pending, conditions: [{type: PodScheduled, status: 'True', lastTransitionTime: '2026-01-01T23:40:00Z'}, {type: Ready, status: 'False', lastTransitionTime: '2026-01-01T23:40:00Z'}], containerStatuses: [{name: app, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', name: default, namespace: ip-leak, uid: 3197c82c-67fc-4d56-9540-f314e6cbb576}
---
apiVersion: v1
kind: Event
metadata: {name: mailer-6f7665d8c5-dmbbx.1, namespace: ip-leak}
involvedObject: {apiVersion: v1, kind: Pod, name: mailer-6f7665d8c5-dmbbx, namespace: ip-leak, uid: 262b1808-11ef-43bf-ad4a-990075308a7d}
type: Warning
reason: FailedCreatePodSandBox
message: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "5f1c": failed to allocate for range 0: no IP addresses available in range set: 10.42.0.1-10.42.0.254'
count: 12
firstTimestamp: '2026-01-01T23:40:00Z'
lastTimestamp: '2026-01-02T00:00:00Z'
