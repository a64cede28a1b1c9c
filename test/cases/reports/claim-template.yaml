# Replays a public incident report. See docs/development/accuracy.md.
apiVersion: v1
kind: Namespace
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', labels: {kubernetes.io/metadata.name: claim-template}, name: claim-template, uid: a405471c-af43-4cbc-ad4c-08421b3e231d}
spec: {finalizers: [kubernetes]}
status: {phase: Active}
---
apiVersion: v1
kind: Node
metadata: {annotations: {node.alpha.kubernetes.io/ttl: '0'}, creationTimestamp: '2026-01-01T23:40:00Z', labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: node-1, kubernetes.io/os: linux}, name: node-1, uid: e6ae4f54-bc7c-41ce-b8e9-c6c51257f357}
status: {allocatable: {cpu: '256', ephemeral-storage: 1Ti, memory: 1Ti, pods: 200k}, capacity: {cpu: '256', ephemeral-storage: 1Ti, memory: 1Ti, pods: 200k}, conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-01-01T23:40:00Z', lastHeartbeatTime: '2026-01-02T00:00:00Z'}]}
spec: {podCIDR: 10.42.0.0/24}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, name: ledgers.books.example.com, uid: 1cf57561-8b20-4960-88d2-248ad66a1aa3}
spec: {conversion: {strategy: None}, group: books.example.com, names: {kind: Ledger, listKind: LedgerList, plural: ledgers, singular: ledger}, scope: Namespaced, versions: [{name: v1, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}, served: true, storage: true}]}
status: {acceptedNames: {kind: Ledger, listKind: LedgerList, plural: ledgers, singular: ledger}, conditions: [{lastTransitionTime: '2026-01-01T23:40:00Z', message: no conflicts found, reason: NoConflicts, status: 'True', type: NamesAccepted}, {lastTransitionTime: '2026-01-01T23:40:00Z', message: the initial names have been accepted, reason: InitialNamesAccepted, status: 'True', type: Established}], storedVersions: [v1]}
---
apiVersion: v1
kind: PersistentVolume
metadata: {annotations: {pv.kubernetes.io/bound-by-controller: 'yes'}, creationTimestamp: '2026-01-01T23:40:00Z', finalizers: [kubernetes.io/pv-protection], name: disk-2, uid: d0cc6567-c984-483d-97a5-672e37819037}
spec: {accessModes: [ReadWriteOnce], capacity: {storage: 10Gi}, claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-ledger-0, namespace: claim-template, uid: c2d1ba58-8a05-4e95-bb95-81e08d5ca4ff}, csi: {driver: disk.example.com, volumeHandle: disk-2}, persistentVolumeReclaimPolicy: Retain, volumeMode: Filesystem}
status: {lastPhaseTransitionTime: '2026-01-01T23:40:00Z', phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {annotations: {pv.kubernetes.io/bind-completed: 'yes'}, creationTimestamp: '2026-01-01T23:40:00Z', finalizers: [kubernetes.io/pvc-protection], labels: {app: ledger}, name: data-ledger-0, namespace: claim-template, uid: c2d1ba58-8a05-4e95-bb95-81e08d5ca4ff}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}, volumeMode: Filesystem, volumeName: disk-2}
status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Gi}, phase: Bound}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, name: ledger, namespace: claim-template, uid: f8ffbd75-9db4-4a22-8dfd-f624010fb340}
spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}, podManagementPolicy: OrderedReady, replicas: 1, selector: {matchLabels: {app: ledger}}, serviceName: '', template: {metadata: {labels: {app: ledger}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], restartPolicy: Always}}, updateStrategy: {rollingUpdate: {partition: 0}, type: RollingUpdate}, volumeClaimTemplates: [{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}, volumeMode: Filesystem, volumeName: disk-2}, status: {phase: Pending}}]}
status: {availableReplicas: 1, collisionCount: 0, currentReplicas: 1, currentRevision: ledger-597f7fbcc5, observedGeneration: 1, readyReplicas: 1, replicas: 1, updateRevision: ledger-597f7fbcc5, updatedReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: ledger, apps.kubernetes.io/pod-index: '0', controller-revision-hash: ledger-597f7fbcc5, statefulset.kubernetes.io/pod-name: ledger-0}, name: ledger-0, namespace: claim-template, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: ledger, uid: f8ffbd75-9db4-4a22-8dfd-f624010fb340}], uid: 4e8a3dad-a492-484f-851e-af4b82267c4b}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], hostname: ledger-0, nodeName: node-1, priority: 0, restartPolicy: Always, serviceAccountName: default, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-ledger-0}}]}
status: {conditions: [{lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: PodScheduled}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: PodReadyToStartContainers}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: Initialized}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: ContainersReady}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: Ready}], containerStatuses: [{image: 'example.com/app:1', name: app, ready: true, restartCount: 0, started: true, state: {running: {startedAt: '2026-01-01T23:40:00Z'}}}], phase: Running, startTime: '2026-01-01T23:40:00Z'}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', name: default, namespace: claim-template, uid: 52e03033-c087-4a3f-8de6-0e83da2463af}
---
apiVersion: books.example.com/v1
kind: Ledger
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, name: main, namespace: claim-template, uid: 0612142d-b387-4bc5-bbc4-239a29b84a08}
spec: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}}}
status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-01-01T23:40:00Z', reason: ReconcileFailed, message: 'StatefulSet "ledger" is invalid: spec: Forbidden: updates to statefulset spec for fields other than ''replicas'', ''ordinals'', ''template'', ''updateStrategy'', ''revisionHistoryLimit'', ''persistentVolumeClaimRetentionPolicy'' and ''minReadySeconds'' are forbidden'}]}
---
apiVersion: v1
kind: Event
metadata: {name: main.1, namespace: claim-template}
involvedObject: {apiVersion: books.example.com/v1, kind: Ledger, name: main, namespace: claim-template, uid: 0612142d-b387-4bc5-bbc4-239a29b84a08}
type: Warning
reason: ReconcileFailed
message: 'StatefulSet "ledger" is invalid: spec: Forbidden: updates to statefulset spec for fields other than ''replicas'', ''ordinals'', ''template'', ''updateStrategy'', ''revisionHistoryLimit'', ''persistentVolumeClaimRetentionPolicy'' and ''minReadySeconds'' are forbidden'
count: 12
firstTimestamp: '2026-01-01T23:40:00Z'
lastTimestamp: '2026-01-02T00:00:00Z'
