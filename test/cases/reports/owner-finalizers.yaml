# Replays a public incident report. See docs/development/accuracy.md.
apiVersion: v1
kind: Namespace
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', labels: {kubernetes.io/metadata.name: owner-finalizers}, name: owner-finalizers, uid: d79e0d42-c766-4e48-898c-c9863289e361}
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
apiVersion: apps/v1
kind: Deployment
metadata: {annotations: {deployment.kubernetes.io/revision: '1'}, creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, name: ledger-operator, namespace: owner-finalizers, uid: aeaf6581-2091-4232-ad35-ae2666172497}
spec: {progressDeadlineSeconds: 600, replicas: 1, selector: {matchLabels: {app: ledger-opera}}, strategy: {rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}, type: RollingUpdate}, template: {metadata: {labels: {app: ledger-opera}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], restartPolicy: Always, serviceAccountName: ledger-operator}}}
status: {availableReplicas: 1, conditions: [{lastTransitionTime: '2026-01-01T23:40:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}, {lastTransitionTime: '2026-01-01T23:40:00Z', message: ReplicaSet "ledger-operator-6c46fbfdd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}], observedGeneration: 1, readyReplicas: 1, replicas: 1, terminatingReplicas: 0, updatedReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {annotations: {deployment.kubernetes.io/desired-replicas: '1', deployment.kubernetes.io/max-replicas: '2', deployment.kubernetes.io/revision: '1'}, creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: ledger-opera, pod-template-hash: 6c46fbfdd}, name: ledger-operator-6c46fbfdd, namespace: owner-finalizers, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: Deployment, name: ledger-operator, uid: aeaf6581-2091-4232-ad35-ae2666172497}], uid: 1bf406cc-fe75-4a5d-a34c-86946092ac9b}
spec: {replicas: 1, selector: {matchLabels: {app: ledger-opera, pod-template-hash: 6c46fbfdd}}, template: {metadata: {labels: {app: ledger-opera, pod-template-hash: 6c46fbfdd}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], restartPolicy: Always, serviceAccountName: ledger-operator}}}
status: {availableReplicas: 1, fullyLabeledReplicas: 1, observedGeneration: 1, readyReplicas: 1, replicas: 1, terminatingReplicas: 0}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: ledger-opera, pod-template-hash: 6c46fbfdd}, name: ledger-operator-6c46fbfdd-xcthc, namespace: owner-finalizers, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: ledger-operator-6c46fbfdd, uid: 1bf406cc-fe75-4a5d-a34c-86946092ac9b}], uid: 3afdbf6a-0b10-468f-82d3-668226a1a591}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], nodeName: node-1, priority: 0, restartPolicy: Always, serviceAccountName: ledger-operator, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}]}
status: {conditions: [{lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: PodScheduled}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: PodReadyToStartContainers}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: Initialized}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: ContainersReady}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: Ready}], containerStatuses: [{image: 'example.com/app:1', name: app, ready: true, restartCount: 0, started: true, state: {running: {startedAt: '2026-01-01T23:40:00Z'}}}], phase: Running, startTime: '2026-01-01T23:40:00Z'}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', name: default, namespace: owner-finalizers, uid: b37711f4-83b5-4caf-8ffe-ed267242edd8}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', name: ledger-operator, namespace: owner-finalizers, uid: 7edd947e-f70b-4832-8412-16ccd137e6fc}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', name: operator, namespace: owner-finalizers, uid: 5f918d8a-af44-4ee2-ab03-92bafcd53942}
rules: [{apiGroups: ['', books.example.com], resources: [configmaps, ledgers], verbs: ['*']}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', name: operator, namespace: owner-finalizers, uid: bd8fca4b-7cb2-4fbb-b8d0-fa6a4ce6f31f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: operator}
subjects: [{kind: ServiceAccount, name: ledger-operator, namespace: owner-finalizers}]
---
apiVersion: books.example.com/v1
kind: Ledger
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, name: main, namespace: owner-finalizers, uid: 371d5c2c-d873-44cb-b519-53155ae74285}
spec: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}}}
status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-01-01T23:40:00Z', reason: ReconcileFailed}]}
---
apiVersion: v1
kind: Event
metadata: {name: main.1, namespace: owner-finalizers}
involvedObject: {apiVersion: books.example.com/v1, kind: Ledger, name: main, namespace: owner-finalizers, uid: 371d5c2c-d873-44cb-b519-53155ae74285}
type: Warning
reason: ReconcileFailed
message: 'configmaps "main-config" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on: , <nil>'
count: 12
firstTimestamp: '2026-01-01T23:40:00Z'
lastTimestamp: '2026-01-02T00:00:00Z'
