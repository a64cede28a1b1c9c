# Replays a public incident report. See docs/development/accuracy.md.
apiVersion: v1
kind: Namespace
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', labels: {kubernetes.io/metadata.name: rolling-volume}, name: rolling-volume, uid: e8de7e86-7ce9-44d6-ac97-47b9ff1c63f0}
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
apiVersion: v1
kind: PersistentVolume
metadata: {annotations: {pv.kubernetes.io/bound-by-controller: 'yes'}, creationTimestamp: '2026-01-01T23:40:00Z', finalizers: [kubernetes.io/pv-protection], name: disk-1, uid: 3f9c834e-6876-4ae1-9dc5-9e42278104ae}
spec: {accessModes: [ReadWriteOnce], capacity: {storage: 10Gi}, claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: pages, namespace: rolling-volume, uid: 7f38db29-ab91-43eb-aec8-82bba0baa552}, csi: {driver: disk.example.com, volumeHandle: disk-1}, persistentVolumeReclaimPolicy: Retain, volumeMode: Filesystem}
status: {lastPhaseTransitionTime: '2026-01-01T23:40:00Z', phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {annotations: {pv.kubernetes.io/bind-completed: 'yes'}, creationTimestamp: '2026-01-01T23:40:00Z', finalizers: [kubernetes.io/pvc-protection], name: pages, namespace: rolling-volume, uid: 7f38db29-ab91-43eb-aec8-82bba0baa552}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}, volumeMode: Filesystem, volumeName: disk-1}
status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Gi}, phase: Bound}
---
apiVersion: apps/v1
kind: Deployment
metadata: {annotations: {deployment.kubernetes.io/revision: '2'}, creationTimestamp: '2026-01-01T23:40:00Z', generation: 2, name: wiki, namespace: rolling-volume, uid: 1e1f7773-422d-4907-b146-f057a88535bf}
spec: {progressDeadlineSeconds: 600, replicas: 1, selector: {matchLabels: {app: wiki}}, strategy: {rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}, type: RollingUpdate}, template: {metadata: {labels: {app: wiki}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:2', name: app, volumeMounts: [{mountPath: /data, name: data}]}], restartPolicy: Always, tolerations: [{operator: Exists}], volumes: [{name: data, persistentVolumeClaim: {claimName: pages}}]}}}
status: {availableReplicas: 1, conditions: [{type: Available, status: 'True', lastTransitionTime: '2026-01-01T23:40:00Z', reason: MinimumReplicasAvailable}, {type: Progressing, status: 'False', lastTransitionTime: '2026-01-01T23:40:00Z', reason: ProgressDeadlineExceeded, message: ReplicaSet "wiki-7d6594d5b9" has timed out progressing.}], observedGeneration: 2, readyReplicas: 1, replicas: 2, terminatingReplicas: 0, unavailableReplicas: 1, updatedReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {annotations: {deployment.kubernetes.io/desired-replicas: '1', deployment.kubernetes.io/max-replicas: '2', deployment.kubernetes.io/revision: '2'}, creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: wiki, pod-template-hash: 7d6594d5b9}, name: wiki-7d6594d5b9, namespace: rolling-volume, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: Deployment, name: wiki, uid: 1e1f7773-422d-4907-b146-f057a88535bf}], uid: 7c30f2a3-88f3-4b5b-83bf-89550961a186}
spec: {replicas: 1, selector: {matchLabels: {app: wiki, pod-template-hash: 7d6594d5b9}}, template: {metadata: {labels: {app: wiki, pod-template-hash: 7d6594d5b9}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:2', name: app, volumeMounts: [{mountPath: /data, name: data}]}], restartPolicy: Always, tolerations: [{operator: Exists}], volumes: [{name: data, persistentVolumeClaim: {claimName: pages}}]}}}
status: {fullyLabeledReplicas: 1, observedGeneration: 1, readyReplicas: 0, replicas: 1, terminatingReplicas: 0, availableReplicas: 0}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {annotations: {deployment.kubernetes.io/desired-replicas: '1', deployment.kubernetes.io/max-replicas: '2', deployment.kubernetes.io/revision: '1'}, creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: wiki, pod-template-hash: 85fb4d5f6b}, name: wiki-85fb4d5f6b, namespace: rolling-volume, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: Deployment, name: wiki, uid: 1e1f7773-422d-4907-b146-f057a88535bf}], uid: 3d532a01-725a-4259-b997-d1265dbd0dce}
spec: {replicas: 1, selector: {matchLabels: {app: wiki, pod-template-hash: 85fb4d5f6b}}, template: {metadata: {labels: {app: wiki, pod-template-hash: 85fb4d5f6b}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app, volumeMounts: [{mountPath: /data, name: data}]}], restartPolicy: Always, tolerations: [{operator: Exists}], volumes: [{name: data, persistentVolumeClaim: {claimName: pages}}]}}}
status: {availableReplicas: 1, fullyLabeledReplicas: 1, observedGeneration: 1, readyReplicas: 1, replicas: 1, terminatingReplicas: 0}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: wiki, pod-template-hash: 7d6594d5b9}, name: wiki-7d6594d5b9-22gzk, namespace: rolling-volume, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: wiki-7d6594d5b9, uid: 7c30f2a3-88f3-4b5b-83bf-89550961a186}], uid: 3f473af6-200e-426c-9fec-1943b1bb3596}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:2', name: app, volumeMounts: [{mountPath: /data, name: data}]}], nodeName: node-2, priority: 0, restartPolicy: Always, serviceAccountName: default, tolerations: [{operator: Exists}], volumes: [{name: data, persistentVolumeClaim: {claimName: pages}}]}
status: {phase: Pending, conditions: [{type: PodScheduled, status: 'True', lastTransitionTime: '2026-01-01T23:40:00Z'}, {type: Ready, status: 'False', lastTransitionTime: '2026-01-01T23:40:00Z'}], containerStatuses: [{name: app, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: wiki, pod-template-hash: 85fb4d5f6b}, name: wiki-85fb4d5f6b-kfs9x, namespace: rolling-volume, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: wiki-85fb4d5f6b, uid: 3d532a01-725a-4259-b997-d1265dbd0dce}], uid: a7cb0ccf-caf5-484d-b300-ca05e50e5f0d}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app, volumeMounts: [{mountPath: /data, name: data}]}], nodeName: node-1, priority: 0, restartPolicy: Always, serviceAccountName: default, tolerations: [{operator: Exists}], volumes: [{name: data, persistentVolumeClaim: {claimName: pages}}]}
status: {conditions: [{lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: PodScheduled}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: PodReadyToStartContainers}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: Initialized}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: ContainersReady}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: Ready}], containerStatuses: [{image: 'example.com/app:1', name: app, ready: true, restartCount: 0, started: true, state: {running: {startedAt: '2026-01-01T23:40:00Z'}}}], phase: Running, startTime: '2026-01-01T23:40:00Z'}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', name: default, namespace: rolling-volume, uid: 6d9d0b1f-40e9-47db-b7da-9ae56b28aa12}
---
apiVersion: v1
kind: Event
metadata: {name: wiki-7d6594d5b9-22gzk.1, namespace: rolling-volume}
involvedObject: {apiVersion: v1, kind: Pod, name: wiki-7d6594d5b9-22gzk, namespace: rolling-volume, uid: 3f473af6-200e-426c-9fec-1943b1bb3596}
type: Warning
reason: FailedAttachVolume
message: Multi-Attach error for volume "disk-1" Volume is already used by pod(s) wiki-85fb4d5f6b-kfs9x
count: 12
firstTimestamp: '2026-01-01T23:40:00Z'
lastTimestamp: '2026-01-02T00:00:00Z'
