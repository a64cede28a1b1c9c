# Replays a public incident report. See docs/development/accuracy.md.
apiVersion: v1
kind: Namespace
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', labels: {kubernetes.io/metadata.name: sysctl}, name: sysctl, uid: 4800d982-7f99-4ba0-9801-bca8d60089f2}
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
metadata: {annotations: {deployment.kubernetes.io/revision: '1'}, creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, name: edge, namespace: sysctl, uid: 9f348ecc-b025-48d5-9ad5-703a2aa9982a}
spec: {progressDeadlineSeconds: 600, replicas: 1, selector: {matchLabels: {app: edge}}, strategy: {rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}, type: RollingUpdate}, template: {metadata: {labels: {app: edge}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], restartPolicy: Always, securityContext: {sysctls: [{name: net.core.somaxconn, value: '4096'}]}}}}
status: {availableReplicas: 0, conditions: [{type: Available, status: 'False', lastTransitionTime: '2026-01-01T23:40:00Z', reason: MinimumReplicasUnavailable}, {type: Progressing, status: 'False', lastTransitionTime: '2026-01-01T23:40:00Z', reason: ProgressDeadlineExceeded, message: ReplicaSet "edge-57b6ccd588" has timed out progressing.}], observedGeneration: 1, readyReplicas: 0, replicas: 1, terminatingReplicas: 0, updatedReplicas: 1, unavailableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {annotations: {deployment.kubernetes.io/desired-replicas: '1', deployment.kubernetes.io/max-replicas: '2', deployment.kubernetes.io/revision: '1'}, creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: edge, pod-template-hash: 57b6ccd588}, name: edge-57b6ccd588, namespace: sysctl, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: Deployment, name: edge, uid: 9f348ecc-b025-48d5-9ad5-703a2aa9982a}], uid: e72e0030-6f2d-4623-bcc4-4ebe8f446f55}
spec: {replicas: 1, selector: {matchLabels: {app: edge, pod-template-hash: 57b6ccd588}}, template: {metadata: {labels: {app: edge, pod-template-hash: 57b6ccd588}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], restartPolicy: Always, securityContext: {sysctls: [{name: net.core.somaxconn, value: '4096'}]}}}}
status: {availableReplicas: 0, fullyLabeledReplicas: 1, observedGeneration: 1, readyReplicas: 0, replicas: 1, terminatingReplicas: 0}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', name: default, namespace: sysctl, uid: 7c568cb2-7dc5-4af7-898c-3e0007ff91d3}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:59:36Z', generation: 1, labels: {app: edge, pod-template-hash: 57b6ccd588}, name: edge-57b6ccd588-f8g00, namespace: sysctl, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: edge-57b6ccd588, uid: e72e0030-6f2d-4623-bcc4-4ebe8f446f55}], uid: pod-0}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], nodeName: node-1, priority: 0, restartPolicy: Always, securityContext: {sysctls: [{name: net.core.somaxconn, value: '4096'}]}, serviceAccountName: default}
status: {phase: Failed, reason: SysctlForbidden, message: 'Pod was rejected: forbidden sysctl: "net.core.somaxconn" not allowlisted'}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:59:38Z', generation: 1, labels: {app: edge, pod-template-hash: 57b6ccd588}, name: edge-57b6ccd588-f8g01, namespace: sysctl, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: edge-57b6ccd588, uid: e72e0030-6f2d-4623-bcc4-4ebe8f446f55}], uid: pod-1}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], nodeName: node-1, priority: 0, restartPolicy: Always, securityContext: {sysctls: [{name: net.core.somaxconn, value: '4096'}]}, serviceAccountName: default}
status: {phase: Failed, reason: SysctlForbidden, message: 'Pod was rejected: forbidden sysctl: "net.core.somaxconn" not allowlisted'}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:59:40Z', generation: 1, labels: {app: edge, pod-template-hash: 57b6ccd588}, name: edge-57b6ccd588-f8g02, namespace: sysctl, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: edge-57b6ccd588, uid: e72e0030-6f2d-4623-bcc4-4ebe8f446f55}], uid: pod-2}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], nodeName: node-1, priority: 0, restartPolicy: Always, securityContext: {sysctls: [{name: net.core.somaxconn, value: '4096'}]}, serviceAccountName: default}
status: {phase: Failed, reason: SysctlForbidden, message: 'Pod was rejected: forbidden sysctl: "net.core.somaxconn" not allowlisted'}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:59:42Z', generation: 1, labels: {app: edge, pod-template-hash: 57b6ccd588}, name: edge-57b6ccd588-f8g03, namespace: sysctl, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: edge-57b6ccd588, uid: e72e0030-6f2d-4623-bcc4-4ebe8f446f55}], uid: pod-3}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], nodeName: node-1, priority: 0, restartPolicy: Always, securityContext: {sysctls: [{name: net.core.somaxconn, value: '4096'}]}, serviceAccountName: default}
status: {phase: Failed, reason: SysctlForbidden, message: 'Pod was rejected: forbidden sysctl: "net.core.somaxconn" not allowlisted'}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:59:44Z', generation: 1, labels: {app: edge, pod-template-hash: 57b6ccd588}, name: edge-57b6ccd588-f8g04, namespace: sysctl, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: edge-57b6ccd588, uid: e72e0030-6f2d-4623-bcc4-4ebe8f446f55}], uid: pod-4}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], nodeName: node-1, priority: 0, restartPolicy: Always, securityContext: {sysctls: [{name: net.core.somaxconn, value: '4096'}]}, serviceAccountName: default}
status: {phase: Failed, reason: SysctlForbidden, message: 'Pod was rejected: forbidden sysctl: "net.core.somaxconn" not allowlisted'}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:59:46Z', generation: 1, labels: {app: edge, pod-template-hash: 57b6ccd588}, name: edge-57b6ccd588-f8g05, namespace: sysctl, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: edge-57b6ccd588, uid: e72e0030-6f2d-4623-bcc4-4ebe8f446f55}], uid: pod-5}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], nodeName: node-1, priority: 0, restartPolicy: Always, securityContext: {sysctls: [{name: net.core.somaxconn, value: '4096'}]}, serviceAccountName: default}
status: {phase: Failed, reason: SysctlForbidden, message: 'Pod was rejected: forbidden sysctl: "net.core.somaxconn" not allowlisted'}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:59:48Z', generation: 1, labels: {app: edge, pod-template-hash: 57b6ccd588}, name: edge-57b6ccd588-f8g06, namespace: sysctl, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: edge-57b6ccd588, uid: e72e0030-6f2d-4623-bcc4-4ebe8f446f55}], uid: pod-6}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], nodeName: node-1, priority: 0, restartPolicy: Always, securityContext: {sysctls: [{name: net.core.somaxconn, value: '4096'}]}, serviceAccountName: default}
status: {phase: Failed, reason: SysctlForbidden, message: 'Pod was rejected: forbidden sysctl: "net.core.somaxconn" not allowlisted'}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:59:50Z', generation: 1, labels: {app: edge, pod-template-hash: 57b6ccd588}, name: edge-57b6ccd588-f8g07, namespace: sysctl, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: edge-57b6ccd588, uid: e72e0030-6f2d-4623-bcc4-4ebe8f446f55}], uid: pod-7}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], nodeName: node-1, priority: 0, restartPolicy: Always, securityContext: {sysctls: [{name: net.core.somaxconn, value: '4096'}]}, serviceAccountName: default}
status: {phase: Failed, reason: SysctlForbidden, message: 'Pod was rejected: forbidden sysctl: "net.core.somaxconn" not allowlisted'}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:59:52Z', generation: 1, labels: {app: edge, pod-template-hash: 57b6ccd588}, name: edge-57b6ccd588-f8g08, namespace: sysctl, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: edge-57b6ccd588, uid: e72e0030-6f2d-4623-bcc4-4ebe8f446f55}], uid: pod-8}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], nodeName: node-1, priority: 0, restartPolicy: Always, securityContext: {sysctls: [{name: net.core.somaxconn, value: '4096'}]}, serviceAccountName: default}
status: {phase: Failed, reason: SysctlForbidden, message: 'Pod was rejected: forbidden sysctl: "net.core.somaxconn" not allowlisted'}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:59:54Z', generation: 1, labels: {app: edge, pod-template-hash: 57b6ccd588}, name: edge-57b6ccd588-f8g09, namespace: sysctl, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: edge-57b6ccd588, uid: e72e0030-6f2d-4623-bcc4-4ebe8f446f55}], uid: pod-9}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], nodeName: node-1, priority: 0, restartPolicy: Always, securityContext: {sysctls: [{name: net.core.somaxconn, value: '4096'}]}, serviceAccountName: default}
status: {phase: Failed, reason: SysctlForbidden, message: 'Pod was rejected: forbidden sysctl: "net.core.somaxconn" not allowlisted'}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:59:56Z', generation: 1, labels: {app: edge, pod-template-hash: 57b6ccd588}, name: edge-57b6ccd588-f8g10, namespace: sysctl, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: edge-57b6ccd588, uid: e72e0030-6f2d-4623-bcc4-4ebe8f446f55}], uid: pod-10}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], nodeName: node-1, priority: 0, restartPolicy: Always, securityContext: {sysctls: [{name: net.core.somaxconn, value: '4096'}]}, serviceAccountName: default}
status: {phase: Failed, reason: SysctlForbidden, message: 'Pod was rejected: forbidden sysctl: "net.core.somaxconn" not allowlisted'}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:59:58Z', generation: 1, labels: {app: edge, pod-template-hash: 57b6ccd588}, name: edge-57b6ccd588-f8g11, namespace: sysctl, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: edge-57b6ccd588, uid: e72e0030-6f2d-4623-bcc4-4ebe8f446f55}], uid: pod-11}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app}], nodeName: node-1, priority: 0, restartPolicy: Always, securityContext: {sysctls: [{name: net.core.somaxconn, value: '4096'}]}, serviceAccountName: default}
status: {phase: Failed, reason: SysctlForbidden, message: 'Pod was rejected: forbidden sysctl: "net.core.somaxconn" not allowlisted'}
---
apiVersion: v1
kind: Event
metadata: {name: edge-57b6ccd588-f8g11.1, namespace: sysctl}
involvedObject: {apiVersion: v1, kind: Pod, name: edge-57b6ccd588-f8g11, namespace: sysctl, uid: pod-11}
type: Warning
reason: SysctlForbidden
message: 'forbidden sysctl: "net.core.somaxconn" not allowlisted'
count: 12
firstTimestamp: '2026-01-01T23:40:00Z'
lastTimestamp: '2026-01-02T00:00:00Z'
