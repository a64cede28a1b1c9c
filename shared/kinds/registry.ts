import { accountReferences, bindingReferences, roleUsers } from './access.ts'
import {
  apiServiceReferences,
  definitionReferences,
  policyBindingUsers,
  policyReferences,
  serviceCallers,
  webhookReferences,
} from './configuration.ts'
import { kinds, namespaceOf } from './lookup.ts'
import {
  gatewayReferences,
  ingressReferences,
  routeReferences,
  serviceReferences,
  serviceUsers,
  sliceReferences,
  sliceUsers,
} from './network.ts'
import { claimReferences, classUsers, volumeReferences, volumeUsers } from './storage.ts'
import type { KindEntry } from './types.ts'
import { podsSelectedBy, podsUsing, scaleTarget, selectorUsers, workloadUsers } from './workloads.ts'

const workload: KindEntry = {
  navGroup: 'Workloads',
  podTemplate: ['spec', 'template'],
  users: workloadUsers,
  owns: [kinds.pod],
  streams: ['logs', 'shell', 'forward'],
}
const revision = { group: 'apps', kind: 'ControllerRevision' }
const route: KindEntry = { references: routeReferences }

/** One entry for each kind, keyed by `group/Kind`. The sidebar lists kinds in this order. */
export const registry: Readonly<Record<string, KindEntry>> = {
  '/Pod': {
    navGroup: 'Workloads',
    podTemplate: [],
    users: pod => selectorUsers(namespaceOf(pod), pod),
    owns: [kinds.volumeClaim, { group: 'resource.k8s.io', kind: 'ResourceClaim' }],
    operations: ['evict', 'resize', 'containers', 'bind'],
    streams: ['logs', 'shell', 'attach', 'debug', 'forward', 'files'],
  },
  'apps/Deployment': {
    ...workload,
    owns: [{ group: 'apps', kind: 'ReplicaSet' }],
    operations: ['restart', 'pause', 'resume', 'rollBack', 'containers'],
  },
  'apps/StatefulSet': {
    ...workload,
    owns: [kinds.pod, kinds.volumeClaim, revision],
    operations: ['restart', 'rollBack', 'containers'],
  },
  'apps/DaemonSet': {
    ...workload,
    owns: [kinds.pod, revision],
    operations: ['restart', 'rollBack', 'containers'],
  },
  'apps/ReplicaSet': { ...workload },
  'batch/Job': {
    ...workload,
    operations: ['suspend', 'unsuspend'],
    streams: ['logs', 'shell'],
  },
  'batch/CronJob': {
    navGroup: 'Workloads',
    podTemplate: ['spec', 'jobTemplate', 'spec', 'template'],
    owns: [{ group: 'batch', kind: 'Job' }],
    operations: ['trigger', 'suspend', 'unsuspend', 'containers'],
  },
  'autoscaling/HorizontalPodAutoscaler': {
    navGroup: 'Workloads',
    references: scaleTarget,
  },
  'policy/PodDisruptionBudget': {
    navGroup: 'Workloads',
    references: budget => podsSelectedBy(budget, 'spec', 'selector'),
  },

  '/Service': {
    navGroup: 'Networking',
    references: serviceReferences,
    users: service => [...serviceUsers(service), ...serviceCallers(service)],
    owns: [kinds.endpointSlice],
    streams: ['logs', 'forward'],
  },
  'discovery.k8s.io/EndpointSlice': {
    navGroup: 'Networking',
    references: sliceReferences,
    users: sliceUsers,
  },
  'networking.k8s.io/Ingress': {
    navGroup: 'Networking',
    references: ingressReferences,
  },
  'networking.k8s.io/IngressClass': { navGroup: 'Networking' },
  'networking.k8s.io/NetworkPolicy': {
    navGroup: 'Networking',
    references: policy => podsSelectedBy(policy, 'spec', 'podSelector'),
  },

  '/ConfigMap': { navGroup: 'Config', users: podsUsing, operations: ['keys'] },
  '/Secret': { navGroup: 'Config', users: podsUsing, operations: ['keys'] },
  '/ResourceQuota': { navGroup: 'Config' },
  '/LimitRange': { navGroup: 'Config' },

  '/PersistentVolumeClaim': {
    navGroup: 'Storage',
    references: claimReferences,
    users: podsUsing,
  },
  '/PersistentVolume': {
    navGroup: 'Storage',
    references: volumeReferences,
    users: volumeUsers,
  },
  'storage.k8s.io/StorageClass': { navGroup: 'Storage', users: classUsers },

  '/ServiceAccount': {
    navGroup: 'RBAC',
    references: accountReferences,
    users: podsUsing,
    operations: ['token'],
  },
  'rbac.authorization.k8s.io/Role': { navGroup: 'RBAC', users: roleUsers },
  'rbac.authorization.k8s.io/RoleBinding': { navGroup: 'RBAC', references: bindingReferences },
  'rbac.authorization.k8s.io/ClusterRole': { navGroup: 'RBAC', users: roleUsers },
  'rbac.authorization.k8s.io/ClusterRoleBinding': { navGroup: 'RBAC', references: bindingReferences },

  '/Node': {
    navGroup: 'Cluster',
    operations: ['cordon', 'uncordon', 'drain', 'taints'],
    streams: ['debug'],
  },
  '/Namespace': { navGroup: 'Cluster' },
  '/Event': { navGroup: 'Cluster' },
  'apiextensions.k8s.io/CustomResourceDefinition': {
    navGroup: 'Cluster',
    references: definitionReferences,
  },
  'apiregistration.k8s.io/APIService': { navGroup: 'Cluster', references: apiServiceReferences },
  'admissionregistration.k8s.io/ValidatingAdmissionPolicy': {
    navGroup: 'Cluster',
    references: policyReferences,
  },
  'admissionregistration.k8s.io/ValidatingAdmissionPolicyBinding': {
    navGroup: 'Cluster',
    references: policyBindingUsers,
  },
  'admissionregistration.k8s.io/MutatingAdmissionPolicy': {
    navGroup: 'Cluster',
    references: policyReferences,
  },
  'admissionregistration.k8s.io/MutatingAdmissionPolicyBinding': {
    navGroup: 'Cluster',
    references: policyBindingUsers,
  },
  'admissionregistration.k8s.io/ValidatingWebhookConfiguration': {
    navGroup: 'Cluster',
    references: webhookReferences,
  },
  'admissionregistration.k8s.io/MutatingWebhookConfiguration': {
    navGroup: 'Cluster',
    references: webhookReferences,
  },
  'certificates.k8s.io/CertificateSigningRequest': { navGroup: 'Cluster', operations: ['approve', 'deny'] },
  'scheduling.k8s.io/PriorityClass': { navGroup: 'Cluster' },

  '/ReplicationController': { ...workload, navGroup: 'More' },
  '/PodTemplate': { podTemplate: ['template'] },
  '/Endpoints': { resource: 'endpoints' },

  'gateway.networking.k8s.io/Gateway': { references: gatewayReferences },
  'gateway.networking.k8s.io/HTTPRoute': route,
  'gateway.networking.k8s.io/GRPCRoute': route,
  'gateway.networking.k8s.io/TLSRoute': route,
  'gateway.networking.k8s.io/TCPRoute': route,
}
