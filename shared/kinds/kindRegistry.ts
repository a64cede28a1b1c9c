import { at, textAt } from '#shared/kube/index.ts'
import { bindingReferences, roleBindingKinds } from './access.ts'
import {
  apiServiceReferences,
  crdReferences,
  policyBindingReferences,
  webhookKinds,
  webhookReferences,
} from './configuration.ts'
import { deliveryEntries } from './deliveryEntries.ts'
import {
  apiServiceHealth,
  attachmentHealth,
  autoscalerHealth,
  crdHealth,
  endpointSliceHealth,
  flowSchemaHealth,
  nodeHealth,
  nodeProblemConditions,
  pdbHealth,
  phaseHealth,
  resourceClaimHealth,
  serviceHealth,
  signingRequestHealth,
} from './healthCluster.ts'
import {
  daemonSetHealth,
  deploymentHealth,
  jobHealth,
  jobRowHealth,
  podHealth,
  podRowHealth,
  replicaSetHealth,
  statefulSetHealth,
  suspendHealth,
  withDetails,
} from './healthRules.ts'
import { kinds, kindsIn, referenceToPods, selectorAt } from './lookup.ts'
import {
  gatewayReferences,
  gatewayRouteKinds,
  ingressReferences,
  routeKinds,
  routeReferences,
  serviceReferences,
} from './network.ts'
import { getUnavailablePodActions } from './podStatus.ts'
import { policyEngineEntries } from './policyEngines.ts'
import {
  cronJobStarter,
  hpaStarter,
  ingressStarter,
  jobStarter,
  networkPolicyStarter,
  podStarter,
  policyBindingStarter,
  policyStarter,
  pvcStarter,
  roleBindingStarter,
  roleStarter,
  serviceStarter,
  workloadStarter,
} from './starters.ts'
import { claimReferences, volumeReferences } from './storage.ts'
import type { Health, KindEntry } from './types.ts'
import { autoscalerReferences, podSelectorKinds } from './workloads.ts'

const getActionsNeedingPods = (health: Health | undefined) =>
  health?.ready === '0/0' ? (['shell', 'forward'] as const) : []
const workloadEntry: KindEntry = {
  navGroup: 'Workloads',
  podTemplate: ['spec', 'template'],
  usedBy: [...podSelectorKinds, { group: 'autoscaling', kind: 'HorizontalPodAutoscaler' }],
  owns: [kinds.pod],
  podNameSuffix: '-[a-z0-9]{5}',
  streamActions: ['logs', 'shell', 'forward'],
  unavailableActions: (_getCell, health) => getActionsNeedingPods(health),
}
const replicaSetEntry: KindEntry = {
  ...workloadEntry,
  health: replicaSetHealth,
  fieldSelectors: { 'status.replicas': ['0'] },
  conditions: { negative: ['ReplicaFailure'] },
}
const phaseBasedEntry: KindEntry = {
  health: object => withDetails(phaseHealth(textAt(object, 'status', 'phase')), at(object, 'status')),
  rowHealth: getCell => phaseHealth(getCell('status')),
}
const controllerRevision = { group: 'apps', kind: 'ControllerRevision' }
const routeEntry: KindEntry = { references: routeReferences, owns: [] }

/** One entry for each kind, keyed by `group/Kind`. The sidebar lists kinds in this order. */
export const kindRegistry: Readonly<Record<string, KindEntry>> = {
  '/Pod': {
    navGroup: 'Workloads',
    podTemplate: [],
    usedBy: podSelectorKinds,
    owns: [kinds.volumeClaim, kinds.resourceClaim],
    operations: ['evict', 'resize', 'containers', 'bind'],
    streamActions: ['logs', 'shell', 'attach', 'debug', 'forward', 'files'],
    health: podHealth,
    rowHealth: podRowHealth,
    conditions: {
      positive: ['PodScheduled', 'Initialized', 'ContainersReady', 'PodReadyToStartContainers'],
      negative: ['DisruptionTarget'],
    },
    unavailableActions: getCell => getUnavailablePodActions(getCell('node') !== '<none>', getCell('status')),
    starterYaml: podStarter,
    fieldSelectors: {
      'status.phase': ['Pending', 'Running', 'Succeeded', 'Failed', 'Unknown'],
      'spec.nodeName': [],
      'spec.restartPolicy': ['Always', 'OnFailure', 'Never'],
      'spec.schedulerName': ['default-scheduler'],
      'spec.serviceAccountName': ['default'],
      'spec.hostNetwork': ['true', 'false'],
      'status.podIP': [],
      'status.nominatedNodeName': [],
    },
  },
  'apps/Deployment': {
    ...workloadEntry,
    owns: [{ group: 'apps', kind: 'ReplicaSet' }],
    revisionKind: { group: 'apps', kind: 'ReplicaSet' },
    operations: ['restart', 'pause', 'resume', 'rollBack', 'containers'],
    health: deploymentHealth,
    idleLabel: 'scaled to zero',
    conditions: { positive: ['Progressing'], negative: ['ReplicaFailure'] },
    unavailableActions: (_getCell, health) => [
      ...getActionsNeedingPods(health),
      ...(health?.state === 'degraded'
        ? []
        : ([health?.state === 'suspended' ? 'pause' : 'resume'] as const)),
    ],
    starterYaml: workloadStarter('  replicas: 1\n'),
    podNameSuffix: '-[a-z0-9]{1,10}-[a-z0-9]{5}',
  },
  'apps/StatefulSet': {
    ...workloadEntry,
    owns: [kinds.pod, kinds.volumeClaim, controllerRevision],
    revisionKind: controllerRevision,
    operations: ['restart', 'rollBack', 'containers'],
    health: statefulSetHealth,
    idleLabel: 'scaled to zero',
    starterYaml: workloadStarter('  replicas: 1\n  serviceName: my-service\n'),
    podNameSuffix: '-[0-9]+',
  },
  'apps/DaemonSet': {
    ...workloadEntry,
    owns: [kinds.pod, controllerRevision],
    revisionKind: controllerRevision,
    idleLabel: 'no matching nodes',
    operations: ['restart', 'rollBack', 'containers'],
    health: daemonSetHealth,
    starterYaml: workloadStarter(''),
  },
  'apps/ReplicaSet': { ...replicaSetEntry, starterYaml: workloadStarter('  replicas: 1\n') },
  'batch/Job': {
    ...workloadEntry,
    operations: ['suspend', 'unsuspend'],
    streamActions: ['logs', 'shell'],
    health: jobHealth,
    rowHealth: jobRowHealth,
    conditions: { positive: ['Complete', 'SuccessCriteriaMet'], negative: ['FailureTarget'] },
    unavailableActions: getCell =>
      getCell('status') === 'Suspended'
        ? ['suspend', 'shell']
        : /^(Complete|Failed)$/.test(getCell('status'))
          ? ['suspend', 'unsuspend', 'shell']
          : ['unsuspend'],
    liveAgeWhile: { age: 'duration', column: 'status', value: 'Running' },
    starterYaml: jobStarter,
    fieldSelectors: { 'status.successful': ['0', '1'] },
    podNameSuffix: '(-[0-9]+)?-[a-z0-9]{5}',
  },
  'batch/CronJob': {
    navGroup: 'Workloads',
    podTemplate: ['spec', 'jobTemplate', 'spec', 'template'],
    owns: [{ group: 'batch', kind: 'Job' }],
    operations: ['trigger', 'suspend', 'unsuspend', 'containers'],
    health: job => suspendHealth(at(job, 'spec', 'suspend') === true),
    rowHealth: getCell => suspendHealth(getCell('suspend') === 'True'),
    unavailableActions: getCell => [getCell('suspend') === 'True' ? 'suspend' : 'unsuspend'],
    idleLabel: 'scheduled',
    ageColumns: ['last schedule'],
    starterYaml: cronJobStarter,
    podNameSuffix: '-[0-9]+(-[0-9]+)?-[a-z0-9]{5}',
  },
  'autoscaling/HorizontalPodAutoscaler': {
    navGroup: 'Workloads',
    health: autoscalerHealth,
    references: autoscalerReferences,
    conditions: { positive: ['AbleToScale', 'ScalingActive'] },
    starterYaml: hpaStarter,
  },
  'policy/PodDisruptionBudget': {
    navGroup: 'Workloads',
    health: pdbHealth,
    references: pdb => referenceToPods(pdb, selectorAt(pdb, 'spec', 'selector')),
    starterYaml: 'spec:\n  maxUnavailable: 1\n  selector:\n    matchLabels:\n      app: my-deployment',
  },

  '/Service': {
    navGroup: 'Networking',
    health: serviceHealth,
    references: serviceReferences,
    usedBy: [
      ...routeKinds,
      ...webhookKinds,
      { group: 'apiextensions.k8s.io', kind: 'CustomResourceDefinition' },
      { group: 'apiregistration.k8s.io', kind: 'APIService' },
    ],
    owns: [kinds.endpointSlice],
    streamActions: ['logs', 'forward'],
    starterYaml: serviceStarter,
    fieldSelectors: {
      'spec.type': ['ClusterIP', 'NodePort', 'LoadBalancer', 'ExternalName'],
      'spec.clusterIP': ['None'],
    },
  },
  'discovery.k8s.io/EndpointSlice': {
    navGroup: 'Networking',
    health: endpointSliceHealth,
  },
  'networking.k8s.io/Ingress': {
    navGroup: 'Networking',
    references: ingressReferences,
    starterYaml: ingressStarter,
  },
  'networking.k8s.io/IngressClass': { navGroup: 'Networking' },
  'networking.k8s.io/NetworkPolicy': {
    navGroup: 'Networking',
    references: policy => referenceToPods(policy, selectorAt(policy, 'spec', 'podSelector')),
    starterYaml: networkPolicyStarter,
  },

  '/ConfigMap': {
    navGroup: 'Config',
    isUsedByPods: true,
    operations: ['keys'],
    starterYaml: 'data:\n  key: value',
  },
  '/Secret': {
    navGroup: 'Config',
    isUsedByPods: true,
    usedBy: [{ group: 'networking.k8s.io', kind: 'Ingress' }],
    operations: ['keys'],
    starterYaml: 'type: Opaque\nstringData:\n  key: value',
    fieldSelectors: {
      type: [
        'Opaque',
        'kubernetes.io/tls',
        'kubernetes.io/dockerconfigjson',
        'kubernetes.io/service-account-token',
        'helm.sh/release.v1',
      ],
    },
  },
  '/ResourceQuota': {
    navGroup: 'Config',
    starterYaml: 'spec:\n  hard:\n    pods: 20',
  },
  '/LimitRange': {
    navGroup: 'Config',
    starterYaml: 'spec:\n  limits:\n  - type: Container\n    defaultRequest: {cpu: 100m, memory: 64Mi}',
  },

  '/PersistentVolumeClaim': {
    navGroup: 'Storage',
    references: claimReferences,
    isUsedByPods: true,
    ...phaseBasedEntry,
    starterYaml: pvcStarter,
  },
  '/PersistentVolume': {
    navGroup: 'Storage',
    references: volumeReferences,
    usedBy: [kinds.volumeClaim],
    ...phaseBasedEntry,
  },
  'storage.k8s.io/StorageClass': {
    navGroup: 'Storage',
    usedBy: [kinds.volume, kinds.volumeClaim],
    starterYaml: 'provisioner: kubernetes.io/no-provisioner\nvolumeBindingMode: WaitForFirstConsumer',
  },

  '/ServiceAccount': {
    navGroup: 'RBAC',
    isUsedByPods: true,
    usedBy: roleBindingKinds,
    operations: ['token'],
  },
  'rbac.authorization.k8s.io/Role': {
    navGroup: 'RBAC',
    usedBy: roleBindingKinds,
    starterYaml: roleStarter,
  },
  'rbac.authorization.k8s.io/RoleBinding': {
    navGroup: 'RBAC',
    references: bindingReferences,
    starterYaml: roleBindingStarter('Role'),
  },
  'rbac.authorization.k8s.io/ClusterRole': {
    navGroup: 'RBAC',
    usedBy: roleBindingKinds,
    starterYaml: roleStarter,
  },
  'rbac.authorization.k8s.io/ClusterRoleBinding': {
    navGroup: 'RBAC',
    references: bindingReferences,
    starterYaml: roleBindingStarter('ClusterRole'),
  },

  '/Node': {
    navGroup: 'Cluster',
    operations: ['cordon', 'uncordon', 'drain', 'taints'],
    streamActions: ['debug'],
    health: nodeHealth,
    conditions: { negative: nodeProblemConditions },
    unavailableActions: getCell => [getCell('status').includes('SchedulingDisabled') ? 'cordon' : 'uncordon'],
    fieldSelectors: { 'spec.unschedulable': ['true', 'false'] },
  },
  '/Namespace': {
    navGroup: 'Cluster',
    ...phaseBasedEntry,
    conditions: {
      negative: [
        'NamespaceDeletionDiscoveryFailure',
        'NamespaceDeletionGroupVersionParsingFailure',
        'NamespaceDeletionContentFailure',
        'NamespaceContentRemaining',
        'NamespaceFinalizersRemaining',
      ],
    },
    fieldSelectors: { 'status.phase': ['Active', 'Terminating'] },
  },
  '/Event': {
    navGroup: 'Cluster',
    fieldSelectors: {
      type: ['Normal', 'Warning'],
      reason: [],
      'involvedObject.kind': ['Pod', 'Deployment', 'ReplicaSet', 'Node', 'Job'],
      'involvedObject.name': [],
      'involvedObject.namespace': [],
      'involvedObject.uid': [],
      'involvedObject.fieldPath': [],
      reportingComponent: [],
      source: [],
    },
  },
  'apiextensions.k8s.io/CustomResourceDefinition': {
    navGroup: 'Cluster',
    health: crdHealth,
    references: crdReferences,
    operations: ['retireVersion'],
    conditions: {
      positive: ['NamesAccepted', 'KubernetesAPIApprovalPolicyConformant'],
      negative: ['NonStructuralSchema', 'Terminating'],
    },
  },
  'apiregistration.k8s.io/APIService': {
    navGroup: 'Cluster',
    health: apiServiceHealth,
    references: apiServiceReferences,
  },
  'admissionregistration.k8s.io/ValidatingAdmissionPolicy': {
    navGroup: 'Cluster',
    usedBy: kindsIn('admissionregistration.k8s.io', 'ValidatingAdmissionPolicyBinding'),
    starterYaml: policyStarter,
  },
  'admissionregistration.k8s.io/ValidatingAdmissionPolicyBinding': {
    navGroup: 'Cluster',
    references: policyBindingReferences,
    starterYaml: policyBindingStarter,
  },
  'admissionregistration.k8s.io/MutatingAdmissionPolicy': {
    navGroup: 'Cluster',
    usedBy: kindsIn('admissionregistration.k8s.io', 'MutatingAdmissionPolicyBinding'),
  },
  'admissionregistration.k8s.io/MutatingAdmissionPolicyBinding': {
    navGroup: 'Cluster',
    references: policyBindingReferences,
  },
  'admissionregistration.k8s.io/ValidatingWebhookConfiguration': {
    navGroup: 'Cluster',
    references: webhookReferences,
  },
  'admissionregistration.k8s.io/MutatingWebhookConfiguration': {
    navGroup: 'Cluster',
    references: webhookReferences,
  },
  'certificates.k8s.io/CertificateSigningRequest': {
    navGroup: 'Cluster',
    health: signingRequestHealth,
    operations: ['approve', 'deny'],
    conditions: { positive: ['Approved'], negative: ['Denied'] },
    unavailableActions: getCell => (/Approved|Denied/.test(getCell('condition')) ? ['approve', 'deny'] : []),
    fieldSelectors: {
      'spec.signerName': [
        'kubernetes.io/kube-apiserver-client',
        'kubernetes.io/kube-apiserver-client-kubelet',
        'kubernetes.io/kubelet-serving',
      ],
    },
  },
  'scheduling.k8s.io/PriorityClass': {
    navGroup: 'Cluster',
    starterYaml: 'value: 1000',
  },

  '/ReplicationController': { ...replicaSetEntry, navGroup: 'More' },
  '/PodTemplate': { podTemplate: ['template'] },
  'flowcontrol.apiserver.k8s.io/FlowSchema': { health: flowSchemaHealth },
  'resource.k8s.io/ResourceClaim': { health: resourceClaimHealth },
  'storage.k8s.io/VolumeAttachment': { health: attachmentHealth },
  '/Endpoints': {},

  ...policyEngineEntries,
  ...deliveryEntries,
  'argoproj.io/Rollout': { podTemplate: ['spec', 'template'] },
  'gateway.networking.k8s.io/Gateway': { references: gatewayReferences, usedBy: gatewayRouteKinds },
  'gateway.networking.k8s.io/HTTPRoute': routeEntry,
  'gateway.networking.k8s.io/GRPCRoute': routeEntry,
  'gateway.networking.k8s.io/TLSRoute': routeEntry,
  'gateway.networking.k8s.io/TCPRoute': routeEntry,
}
