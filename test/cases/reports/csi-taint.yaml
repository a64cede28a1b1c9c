# Replays a public incident report. See docs/development/accuracy.md.
apiVersion: v1
kind: Namespace
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', labels: {kubernetes.io/metadata.name: csi-taint}, name: csi-taint, uid: a24a4deb-b128-4b43-a5f5-8aea48d7fe6b}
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
spec: {taints: [{effect: NoSchedule, key: pool, value: batch}], podCIDR: 10.42.1.0/24}
status: {allocatable: {cpu: '256', ephemeral-storage: 1Ti, memory: 1Ti, pods: 200k}, capacity: {cpu: '256', ephemeral-storage: 1Ti, memory: 1Ti, pods: 200k}, conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-01-01T23:40:00Z', lastHeartbeatTime: '2026-01-02T00:00:00Z'}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {annotations: {deployment.kubernetes.io/revision: '1'}, creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, name: billing, namespace: csi-taint, uid: 0c039a8f-b557-4c0e-ae49-001a4c939340}
spec: {progressDeadlineSeconds: 600, replicas: 1, selector: {matchLabels: {app: billing}}, strategy: {rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}, type: RollingUpdate}, template: {metadata: {labels: {app: billing}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app, volumeMounts: [{mountPath: /data, name: data}]}], nodeSelector: {kubernetes.io/hostname: node-2}, restartPolicy: Always, tolerations: [{operator: Exists}], volumes: [{csi: {driver: keys.csi.example.com}, name: data}]}}}
status: {availableReplicas: 0, conditions: [{type: Available, status: 'False', lastTransitionTime: '2026-01-01T23:40:00Z', reason: MinimumReplicasUnavailable}, {type: Progressing, status: 'False', lastTransitionTime: '2026-01-01T23:40:00Z', reason: ProgressDeadlineExceeded, message: ReplicaSet "billing-5754c65b99" has timed out progressing.}], observedGeneration: 1, readyReplicas: 0, replicas: 1, terminatingReplicas: 0, updatedReplicas: 1, unavailableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {annotations: {deployment.kubernetes.io/desired-replicas: '1', deployment.kubernetes.io/max-replicas: '2', deployment.kubernetes.io/revision: '1'}, creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: billing, pod-template-hash: 5754c65b99}, name: billing-5754c65b99, namespace: csi-taint, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: Deployment, name: billing, uid: 0c039a8f-b557-4c0e-ae49-001a4c939340}], uid: 7eaf559e-be70-4abd-b158-7fbeb5890800}
spec: {replicas: 1, selector: {matchLabels: {app: billing, pod-template-hash: 5754c65b99}}, template: {metadata: {labels: {app: billing, pod-template-hash: 5754c65b99}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app, volumeMounts: [{mountPath: /data, name: data}]}], nodeSelector: {kubernetes.io/hostname: node-2}, restartPolicy: Always, tolerations: [{operator: Exists}], volumes: [{csi: {driver: keys.csi.example.com}, name: data}]}}}
status: {availableReplicas: 0, fullyLabeledReplicas: 1, observedGeneration: 1, readyReplicas: 0, replicas: 1, terminatingReplicas: 0}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {annotations: {deprecated.daemonset.template.generation: '1'}, creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, name: keys-node, namespace: csi-taint, uid: f0cd7251-c0b3-4f16-9d0c-f28fe6e7467b}
spec: {selector: {matchLabels: {app: keys-node}}, template: {metadata: {labels: {app: keys-node}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}, {args: [--kubelet-registration-path=/var/lib/kubelet/plugins/csi-keys/csi.sock], image: 'example.com/registrar:1', name: registrar}], restartPolicy: Always}}, updateStrategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}, type: RollingUpdate}}
status: {currentNumberScheduled: 1, desiredNumberScheduled: 1, numberAvailable: 1, numberMisscheduled: 0, numberReady: 1, observedGeneration: 1, updatedNumberScheduled: 1}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: billing, pod-template-hash: 5754c65b99}, name: billing-5754c65b99-vlvkk, namespace: csi-taint, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: billing-5754c65b99, uid: 7eaf559e-be70-4abd-b158-7fbeb5890800}], uid: 466ab103-0b24-41a4-b848-ceabfec2b6f2}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app, volumeMounts: [{mountPath: /data, name: data}]}], nodeName: node-2, nodeSelector: {kubernetes.io/hostname: node-2}, priority: 0, restartPolicy: Always, serviceAccountName: default, tolerations: [{operator: Exists}], volumes: [{csi: {driver: keys.csi.example.com}, name: data}]}
status: {phase: Pending, conditions: [{type: PodScheduled, status: 'True', lastTransitionTime: '2026-01-01T23:40:00Z'}, {type: Ready, status: 'False', lastTransitionTime: '2026-01-01T23:40:00Z'}], containerStatuses: [{name: app, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: keys-node, controller-revision-hash: 79944656cd, pod-template-generation: '1'}, name: keys-node-lcn98, namespace: csi-taint, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: DaemonSet, name: keys-node, uid: f0cd7251-c0b3-4f16-9d0c-f28fe6e7467b}], uid: cf2b26cf-8935-4040-a40b-aed8a86208a4}
spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [node-1]}]}]}}}, automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}, {args: [--kubelet-registration-path=/var/lib/kubelet/plugins/csi-keys/csi.sock], image: 'example.com/registrar:1', name: registrar}], nodeName: node-1, priority: 0, restartPolicy: Always, serviceAccountName: default, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}, {effect: NoSchedule, key: node.kubernetes.io/disk-pressure, operator: Exists}, {effect: NoSchedule, key: node.kubernetes.io/memory-pressure, operator: Exists}, {effect: NoSchedule, key: node.kubernetes.io/pid-pressure, operator: Exists}, {effect: NoSchedule, key: node.kubernetes.io/unschedulable, operator: Exists}]}
status: {conditions: [{lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: PodScheduled}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: PodReadyToStartContainers}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: Initialized}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: ContainersReady}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: Ready}], containerStatuses: [{image: 'example.com/app:1', name: app, ready: true, restartCount: 0, started: true, state: {running: {startedAt: '2026-01-01T23:40:00Z'}}}, {image: 'example.com/registrar:1', name: registrar, ready: true, restartCount: 0, started: true, state: {running: {startedAt: '2026-01-01T23:40:00Z'}}}], phase: Running, startTime: '2026-01-01T23:40:00Z'}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', name: default, namespace: csi-taint, uid: 595f29c9-76a3-407c-b5c6-7e3349d6f0e2}
---
apiVersion: v1
kind: Event
metadata: {name: billing-5754c65b99-vlvkk.1, namespace: csi-taint}
involvedObject: {apiVersion: v1, kind: Pod, name: billing-5754c65b99-vlvkk, namespace: csi-taint, uid: 466ab103-0b24-41a4-b848-ceabfec2b6f2}
type: Warning
reason: FailedMount
message: 'MountVolume.SetUp failed for volume "data" : kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: driver name keys.csi.example.com not found in the list of registered CSI drivers'
count: 12
firstTimestamp: '2026-01-01T23:40:00Z'
lastTimestamp: '2026-01-02T00:00:00Z'
