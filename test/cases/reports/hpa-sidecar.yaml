# Replays a public incident report. See docs/development/accuracy.md.
apiVersion: v1
kind: Namespace
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', labels: {kubernetes.io/metadata.name: hpa-sidecar}, name: hpa-sidecar, uid: 4722aa5b-8b04-4898-9aaa-4a3d7443d4af}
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
metadata: {annotations: {deployment.kubernetes.io/revision: '1'}, creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, name: search, namespace: hpa-sidecar, uid: 794a7ad2-8c29-44f0-b822-c1f8c0602b46}
spec: {progressDeadlineSeconds: 600, replicas: 1, selector: {matchLabels: {app: search}}, strategy: {rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}, type: RollingUpdate}, template: {metadata: {labels: {app: search}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app, resources: {requests: {cpu: 100m}}}, {image: 'example.com/proxy:1', name: proxy}], restartPolicy: Always}}}
status: {availableReplicas: 1, conditions: [{lastTransitionTime: '2026-01-01T23:40:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}, {lastTransitionTime: '2026-01-01T23:40:00Z', message: ReplicaSet "search-55b5556dbc" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}], observedGeneration: 1, readyReplicas: 1, replicas: 1, terminatingReplicas: 0, updatedReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {annotations: {deployment.kubernetes.io/desired-replicas: '1', deployment.kubernetes.io/max-replicas: '2', deployment.kubernetes.io/revision: '1'}, creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: search, pod-template-hash: 55b5556dbc}, name: search-55b5556dbc, namespace: hpa-sidecar, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: Deployment, name: search, uid: 794a7ad2-8c29-44f0-b822-c1f8c0602b46}], uid: 18b7e5f6-c86a-4f09-aff5-b83d2222eb9c}
spec: {replicas: 1, selector: {matchLabels: {app: search, pod-template-hash: 55b5556dbc}}, template: {metadata: {labels: {app: search, pod-template-hash: 55b5556dbc}}, spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app, resources: {requests: {cpu: 100m}}}, {image: 'example.com/proxy:1', name: proxy}], restartPolicy: Always}}}
status: {availableReplicas: 1, fullyLabeledReplicas: 1, observedGeneration: 1, readyReplicas: 1, replicas: 1, terminatingReplicas: 0}
---
apiVersion: v1
kind: Pod
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', generation: 1, labels: {app: search, pod-template-hash: 55b5556dbc}, name: search-55b5556dbc-kqgml, namespace: hpa-sidecar, ownerReferences: [{apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: ReplicaSet, name: search-55b5556dbc, uid: 18b7e5f6-c86a-4f09-aff5-b83d2222eb9c}], uid: 1cf7094e-ab94-4836-9cbe-140d6d4ea85d}
spec: {automountServiceAccountToken: false, containers: [{image: 'example.com/app:1', name: app, resources: {requests: {cpu: 100m}}}, {image: 'example.com/proxy:1', name: proxy}], nodeName: node-1, priority: 0, restartPolicy: Always, serviceAccountName: default, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}]}
status: {conditions: [{lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: PodScheduled}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: PodReadyToStartContainers}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: Initialized}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: ContainersReady}, {lastTransitionTime: '2026-01-01T23:40:00Z', status: 'True', type: Ready}], containerStatuses: [{image: 'example.com/app:1', name: app, ready: true, restartCount: 0, started: true, state: {running: {startedAt: '2026-01-01T23:40:00Z'}}}, {image: 'example.com/proxy:1', name: proxy, ready: true, restartCount: 0, started: true, state: {running: {startedAt: '2026-01-01T23:40:00Z'}}}], phase: Running, startTime: '2026-01-01T23:40:00Z'}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', name: default, namespace: hpa-sidecar, uid: 6029ef8e-f6cb-434e-9d89-f180ee88d02a}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {creationTimestamp: '2026-01-01T23:40:00Z', name: search, namespace: hpa-sidecar, uid: 6f440b91-3ccf-424a-b827-d9a39fd3214a}
spec: {maxReplicas: 5, metrics: [{resource: {name: cpu, target: {averageUtilization: 70, type: Utilization}}, type: Resource}], minReplicas: 1, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: search}}
status: {currentReplicas: 1, desiredReplicas: 0, conditions: [{type: AbleToScale, status: 'True', lastTransitionTime: '2026-01-01T23:40:00Z'}, {type: ScalingActive, status: 'False', lastTransitionTime: '2026-01-01T23:40:00Z', reason: FailedGetResourceMetric, message: 'the HPA was unable to compute the replica count: failed to get cpu utilization: missing request for cpu in container proxy of Pod search-55b5556dbc-kqgml'}]}
---
apiVersion: v1
kind: Event
metadata: {name: search.1, namespace: hpa-sidecar}
involvedObject: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, name: search, namespace: hpa-sidecar, uid: 6f440b91-3ccf-424a-b827-d9a39fd3214a}
type: Warning
reason: FailedGetResourceMetric
message: 'failed to get cpu utilization: missing request for cpu in container proxy of Pod search-55b5556dbc-kqgml'
count: 12
firstTimestamp: '2026-01-01T23:40:00Z'
lastTimestamp: '2026-01-02T00:00:00Z'
