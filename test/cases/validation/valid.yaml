# Valid manifests that the differential test makes mistakes in. No node matches the Pods' node selector.
- apiVersion: v1
  kind: Pod
  metadata: {name: api, labels: {app: api}, annotations: {example.com/owner: shop}}
  spec:
    nodeSelector: {pool: none}
    restartPolicy: OnFailure
    serviceAccountName: default
    hostname: api
    subdomain: internal
    activeDeadlineSeconds: 3600
    terminationGracePeriodSeconds: 20
    dnsPolicy: ClusterFirst
    dnsConfig: {nameservers: [10.0.0.10], searches: [shop.example.com], options: [{name: ndots, value: "2"}]}
    hostAliases: [{ip: 10.1.2.3, hostnames: [db.example.com]}]
    imagePullSecrets: [{name: registry}]
    securityContext:
      {runAsUser: 1000, runAsNonRoot: true, fsGroup: 2000, supplementalGroups: [3000], seccompProfile: {type: RuntimeDefault},
       sysctls: [{name: net.ipv4.tcp_syncookies, value: "1"}]}
    tolerations:
    - {key: dedicated, operator: Equal, value: shop, effect: NoSchedule}
    - {key: example.com/drain, operator: Exists, effect: NoExecute, tolerationSeconds: 60}
    initContainers:
    - {name: migrate, image: example.com/migrate:1, command: [migrate]}
    - {name: proxy, image: example.com/proxy:1, restartPolicy: Always, startupProbe: {tcpSocket: {port: 15000}}}
    containers:
    - name: api
      image: example.com/api:1
      imagePullPolicy: IfNotPresent
      ports: [{name: http, containerPort: 8080, protocol: TCP}, {name: metrics, containerPort: 9090, hostPort: 9090}]
      env:
      - {name: MODE, value: live}
      - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
      - {name: TOKEN, valueFrom: {secretKeyRef: {name: api, key: token}}}
      - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
      envFrom: [{configMapRef: {name: api}, prefix: API_}]
      resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {cpu: "1", memory: 128Mi, example.com/gpu: "1"}}
      volumeMounts: [{name: config, mountPath: /etc/api, subPath: api}, {name: tmp, mountPath: /tmp}]
      livenessProbe: {httpGet: {path: /healthz, port: http, scheme: HTTP, httpHeaders: [{name: X-Probe, value: "1"}]}, periodSeconds: 10, successThreshold: 1}
      readinessProbe: {exec: {command: [ready]}, failureThreshold: 3}
      lifecycle: {preStop: {exec: {command: [drain]}}}
      securityContext: {allowPrivilegeEscalation: false, privileged: false, capabilities: {drop: [ALL]}}
    volumes:
    - {name: config, configMap: {name: api, defaultMode: 420, items: [{key: api.yaml, path: api}]}}
    - {name: tmp, emptyDir: {sizeLimit: 1Gi}}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, labels: {app: web}}
  spec:
    replicas: 1
    minReadySeconds: 5
    revisionHistoryLimit: 3
    progressDeadlineSeconds: 300
    strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 0}}
    selector: {matchLabels: {app: web}, matchExpressions: [{key: tier, operator: In, values: [front]}]}
    template:
      metadata: {labels: {app: web, tier: front}, annotations: {example.com/scrape: "true"}}
      spec:
        nodeSelector: {pool: none}
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/arch, operator: In, values: [amd64]}]}]
            preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 10, preference: {matchExpressions: [{key: spot, operator: DoesNotExist}]}}
          podAntiAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 100, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}}
        topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}
        containers:
        - name: web
          image: example.com/web:1
          ports: [{name: http, containerPort: 80}]
          env: [{name: THEME, valueFrom: {configMapKeyRef: {name: web, key: theme}}}]
          readinessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 2}
          resources: {requests: {cpu: 50m}, limits: {memory: 64Mi}}
          volumeMounts: [{name: tls, mountPath: /tls, readOnly: true}]
        volumes: [{name: tls, secret: {secretName: web-tls}}]
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    replicas: 0
    podManagementPolicy: Parallel
    updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Retain}
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec:
        containers:
        - name: db
          image: example.com/db:1
          livenessProbe: {grpc: {port: 5000}}
          envFrom: [{secretRef: {name: db}}]
          volumeMounts: [{name: data, mountPath: /data}, {name: backup, mountPath: /backup}]
        volumes: [{name: backup, persistentVolumeClaim: {claimName: backup}}]
    volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: fast, resources: {requests: {storage: 1Gi}}}}
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: agent}
  spec:
    updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 10%}}
    selector: {matchLabels: {app: agent}}
    template:
      metadata: {labels: {app: agent}}
      spec:
        nodeSelector: {pool: none}
        hostNetwork: true
        dnsPolicy: ClusterFirstWithHostNet
        priorityClassName: system-node-critical
        tolerations: [{operator: Exists}]
        containers:
        - name: agent
          image: example.com/agent:1
          ports: [{containerPort: 9100, hostPort: 9100}]
          volumeMounts: [{name: logs, mountPath: /logs, mountPropagation: HostToContainer}, {name: identity, mountPath: /identity}]
        volumes:
        - {name: logs, hostPath: {path: /var/log, type: Directory}}
        - name: identity
          projected:
            sources:
            - serviceAccountToken: {path: token, expirationSeconds: 3600}
            - configMap: {name: ca, items: [{key: ca.crt, path: ca.crt}]}
            - downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: cache}
  spec:
    replicas: 0
    selector: {matchLabels: {app: cache}}
    template:
      metadata: {labels: {app: cache}}
      spec:
        restartPolicy: Always
        containers: [{name: cache, image: example.com/cache:1, volumeMounts: [{name: shared, mountPath: /shared}]}]
        volumes: [{name: shared, nfs: {server: nfs.example.com, path: /exports}}]
- apiVersion: v1
  kind: ReplicationController
  metadata: {name: legacy}
  spec:
    replicas: 0
    selector: {app: legacy}
    template: {metadata: {labels: {app: legacy}}, spec: {containers: [{name: legacy, image: example.com/legacy:1}]}}
- apiVersion: batch/v1
  kind: Job
  metadata: {name: import}
  spec:
    completions: 3
    parallelism: 1
    completionMode: Indexed
    backoffLimit: 2
    ttlSecondsAfterFinished: 600
    podFailurePolicy:
      rules:
      - {action: FailJob, onExitCodes: {containerName: import, operator: In, values: [2, 42]}}
      - {action: Ignore, onPodConditions: [{type: DisruptionTarget, status: "True"}]}
    template:
      spec: {nodeSelector: {pool: none}, restartPolicy: Never, containers: [{name: import, image: example.com/import:1}]}
- apiVersion: batch/v1
  kind: CronJob
  metadata: {name: report}
  spec:
    schedule: "*/15 2-4 * * mon"
    timeZone: Europe/Berlin
    suspend: true
    concurrencyPolicy: Forbid
    startingDeadlineSeconds: 60
    successfulJobsHistoryLimit: 2
    jobTemplate:
      spec:
        activeDeadlineSeconds: 600
        template: {spec: {restartPolicy: OnFailure, containers: [{name: report, image: example.com/report:1}]}}
- apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec:
    selector: {app: web}
    sessionAffinity: ClientIP
    sessionAffinityConfig: {clientIP: {timeoutSeconds: 600}}
    ports: [{name: http, port: 80, targetPort: http, appProtocol: http}, {name: dns, port: 53, protocol: UDP, targetPort: 5353}]
- apiVersion: v1
  kind: Service
  metadata: {name: public}
  spec:
    type: LoadBalancer
    externalTrafficPolicy: Local
    loadBalancerSourceRanges: [192.0.2.0/24]
    selector: {app: web}
    ports: [{port: 443, targetPort: 8443}]
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}}
- {apiVersion: v1, kind: Service, metadata: {name: mail}, spec: {type: ExternalName, externalName: mail.example.com}}
- apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: web}
  spec:
    ingressClassName: nginx
    defaultBackend: {service: {name: web, port: {name: http}}}
    tls: [{hosts: [shop.example.com, "*.shop.example.com"], secretName: web-tls}]
    rules:
    - host: shop.example.com
      http: {paths: [{path: /api, pathType: Prefix, backend: {service: {name: api, port: {number: 8080}}}}]}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {theme: dark, app.yaml: "a: 1"}, binaryData: {logo: AAEC}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: frozen}, immutable: true, data: {version: "1"}}
- {apiVersion: v1, kind: Secret, metadata: {name: web-tls}, type: kubernetes.io/tls, stringData: {tls.crt: a, tls.key: b}}
- apiVersion: v1
  kind: Secret
  metadata: {name: registry}
  type: kubernetes.io/dockerconfigjson
  stringData: {.dockerconfigjson: '{"auths":{}}'}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: backup}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: slow
    volumeMode: Filesystem
    selector: {matchLabels: {disk: backup}}
    resources: {requests: {storage: 2Gi}}
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: web}
  spec:
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: other}
    minReplicas: 2
    maxReplicas: 10
    metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}
    - {type: Pods, pods: {metric: {name: requests}, target: {type: AverageValue, averageValue: "100"}}}
    - {type: External, external: {metric: {name: queue}, target: {type: Value, value: "30"}}}
    behavior:
      scaleDown: {stabilizationWindowSeconds: 300, selectPolicy: Min, policies: [{type: Percent, value: 10, periodSeconds: 60}]}
- apiVersion: autoscaling/v1
  kind: HorizontalPodAutoscaler
  metadata: {name: simple}
  spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: simple}, maxReplicas: 4, targetCPUUtilizationPercentage: 80}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: web}
  spec: {minAvailable: 50%, unhealthyPodEvictionPolicy: AlwaysAllow, selector: {matchLabels: {app: web}}}
- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: db}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: db}}}}
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: web}
  spec:
    podSelector: {matchLabels: {app: web}}
    policyTypes: [Ingress, Egress]
    ingress:
    - from: [{ipBlock: {cidr: 10.0.0.0/16, except: [10.0.1.0/24]}}, {namespaceSelector: {matchLabels: {team: shop}}}]
      ports: [{protocol: TCP, port: http}]
    egress: [{to: [{podSelector: {matchLabels: {app: db}}}], ports: [{port: 5000, endPort: 6000}]}]
- apiVersion: v1
  kind: ResourceQuota
  metadata: {name: compute, namespace: quotas}
  spec:
    hard: {pods: "10", requests.cpu: "4", limits.memory: 8Gi, count/jobs.batch: "5"}
    scopes: [NotTerminating]
    scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [high]}]}
- apiVersion: v1
  kind: LimitRange
  metadata: {name: limits, namespace: quotas}
  spec:
    limits:
    - {type: Container, min: {cpu: 10m}, max: {cpu: "2"}, default: {cpu: 500m}, defaultRequest: {cpu: 100m}, maxLimitRequestRatio: {cpu: "10"}}
    - {type: PersistentVolumeClaim, max: {storage: 10Gi}}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: reader}
  rules: [{apiGroups: [""], resources: [configmaps], resourceNames: [web], verbs: [get, list]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: "shop:monitor"}
  rules: [{nonResourceURLs: [/metrics], verbs: [get]}, {apiGroups: [apps], resources: [deployments], verbs: [watch]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: reader}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
  subjects: [{kind: ServiceAccount, name: default}, {kind: User, name: ada, apiGroup: rbac.authorization.k8s.io}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: "shop:monitor"}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "shop:monitor"}
  subjects: [{kind: ServiceAccount, name: default, namespace: shop}, {kind: Group, name: ops}]
