/**
 * The outermost atomic lists, maps and structs of built-in kinds, excluding metadata and status. A test
 * checks these against `x-kubernetes-list-type` and `x-kubernetes-map-type` in the Kubernetes 1.36 OpenAPI
 * documents.
 */
const atomicContainerPaths: readonly string[] = [
  'args',
  'command',
  'env.valueFrom.configMapKeyRef',
  'env.valueFrom.fieldRef',
  'env.valueFrom.fileKeyRef',
  'env.valueFrom.resourceFieldRef',
  'env.valueFrom.secretKeyRef',
  'envFrom',
  'lifecycle.postStart.exec.command',
  'lifecycle.postStart.httpGet.httpHeaders',
  'lifecycle.preStop.exec.command',
  'lifecycle.preStop.httpGet.httpHeaders',
  'livenessProbe.exec.command',
  'livenessProbe.httpGet.httpHeaders',
  'readinessProbe.exec.command',
  'readinessProbe.httpGet.httpHeaders',
  'resizePolicy',
  'restartPolicyRules',
  'securityContext.capabilities.add',
  'securityContext.capabilities.drop',
  'startupProbe.exec.command',
  'startupProbe.httpGet.httpHeaders',
]

const prefixed = (parent: string, paths: readonly string[]) => paths.map(path => `${parent}.${path}`)

/** Shared by Pod volumes and PersistentVolumes. */
const volumeSourcePaths = [
  'cephfs.monitors',
  'cephfs.secretRef',
  'cinder.secretRef',
  'csi.nodePublishSecretRef',
  'fc.targetWWNs',
  'fc.wwids',
  'flexVolume.secretRef',
  'iscsi.portals',
  'iscsi.secretRef',
  'rbd.monitors',
  'rbd.secretRef',
  'scaleIO.secretRef',
  'storageos.secretRef',
]

export const atomicPodSpecPaths: readonly string[] = [
  ...['containers', 'initContainers', 'ephemeralContainers'].flatMap(list =>
    prefixed(list, atomicContainerPaths),
  ),
  'affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution',
  'affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution',
  'affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution',
  'affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution',
  'affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution',
  'affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution',
  'dnsConfig.nameservers',
  'dnsConfig.options',
  'dnsConfig.searches',
  'hostAliases.hostnames',
  'imagePullSecrets',
  'nodeSelector',
  'readinessGates',
  'securityContext.supplementalGroups',
  'securityContext.sysctls',
  'tolerations',
  'topologySpreadConstraints.labelSelector',
  'topologySpreadConstraints.matchLabelKeys',
  ...prefixed('volumes', volumeSourcePaths),
  ...prefixed('volumes', ['configMap.items', 'downwardAPI.items', 'projected.sources', 'secret.items']),
  ...prefixed('volumes.ephemeral.volumeClaimTemplate.spec', ['accessModes', 'dataSource', 'selector']),
]

const volumeSpecPaths = [
  ...volumeSourcePaths,
  'accessModes',
  'csi.controllerExpandSecretRef',
  'csi.controllerPublishSecretRef',
  'csi.nodeExpandSecretRef',
  'csi.nodeStageSecretRef',
  'mountOptions',
  'nodeAffinity.required',
]

const reviewPaths = [
  'spec.resourceAttributes.fieldSelector.requirements',
  'spec.resourceAttributes.labelSelector.requirements',
]
const webhookPaths = prefixed('webhooks', [
  'admissionReviewVersions',
  'namespaceSelector',
  'objectSelector',
  'rules',
])
const jobPaths = ['podFailurePolicy.rules', 'selector', 'successPolicy.rules']

/** Atomic paths outside the Pod spec. */
export const atomicPathsByResource: ReadonlyMap<string, readonly string[]> = new Map([
  ['bindings', ['target']],
  ['endpoints', ['subsets']],
  ['limitranges', ['spec.limits']],
  ['namespaces', ['spec.finalizers']],
  ['nodes', ['spec.taints']],
  ['persistentvolumeclaims', ['spec.accessModes', 'spec.dataSource', 'spec.selector']],
  ['persistentvolumes', prefixed('spec', volumeSpecPaths)],
  ['replicationcontrollers', ['spec.selector']],
  ['resourcequotas', ['spec.scopeSelector', 'spec.scopes']],
  ['serviceaccounts', ['imagePullSecrets', 'secrets']],
  [
    'services',
    [
      'spec.clusterIPs',
      'spec.externalIPs',
      'spec.ipFamilies',
      'spec.loadBalancerSourceRanges',
      'spec.selector',
    ],
  ],
  ['daemonsets', ['spec.selector']],
  ['deployments', ['spec.selector']],
  ['replicasets', ['spec.selector']],
  ['statefulsets', ['spec.selector', 'spec.volumeClaimTemplates']],
  ['tokenreviews', ['spec.audiences']],
  ['localsubjectaccessreviews', ['spec.groups', ...reviewPaths]],
  ['selfsubjectaccessreviews', reviewPaths],
  ['subjectaccessreviews', ['spec.groups', ...reviewPaths]],
  [
    'horizontalpodautoscalers',
    ['spec.behavior.scaleDown.policies', 'spec.behavior.scaleUp.policies', 'spec.metrics'],
  ],
  ['cronjobs', prefixed('spec.jobTemplate.spec', jobPaths)],
  ['jobs', prefixed('spec', jobPaths)],
  [
    'ingresses',
    ['spec.defaultBackend.resource', 'spec.defaultBackend.service.port', 'spec.rules', 'spec.tls'],
  ],
  ['networkpolicies', ['spec.egress', 'spec.ingress', 'spec.podSelector', 'spec.policyTypes']],
  ['servicecidrs', ['spec.cidrs']],
  ['poddisruptionbudgets', ['spec.selector']],
  ['clusterrolebindings', ['roleRef', 'subjects']],
  ['clusterroles', ['aggregationRule.clusterRoleSelectors', 'rules']],
  ['rolebindings', ['roleRef', 'subjects']],
  ['roles', ['rules']],
  ['csidrivers', ['spec.tokenRequests']],
  ['csinodes', ['spec.drivers.topologyKeys']],
  ['csistoragecapacities', ['nodeTopology']],
  ['storageclasses', ['allowedTopologies', 'mountOptions']],
  ['volumeattachments', prefixed('spec.source.inlineVolumeSpec', volumeSpecPaths)],
  [
    'mutatingadmissionpolicies',
    ['spec.matchConstraints', 'spec.mutations', 'spec.paramKind', 'spec.variables'],
  ],
  ['mutatingadmissionpolicybindings', ['spec.matchResources', 'spec.paramRef']],
  ['mutatingwebhookconfigurations', webhookPaths],
  [
    'validatingadmissionpolicies',
    [
      'spec.auditAnnotations',
      'spec.matchConstraints',
      'spec.paramKind',
      'spec.validations',
      'spec.variables',
    ],
  ],
  ['validatingadmissionpolicybindings', ['spec.matchResources', 'spec.paramRef']],
  ['validatingwebhookconfigurations', webhookPaths],
  [
    'customresourcedefinitions',
    [
      'spec.conversion.webhook.conversionReviewVersions',
      'spec.names.categories',
      'spec.names.shortNames',
      'spec.versions',
    ],
  ],
  ['endpointslices', ['endpoints', 'ports']],
])
