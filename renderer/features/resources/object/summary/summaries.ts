import { kindOf } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  summarizeAdmissionPolicy,
  summarizeCrd,
  summarizeNode,
  summarizePolicyBinding,
  summarizePvc,
  summarizeRole,
  summarizeRoleBinding,
  summarizeService,
  summarizeWebhooks,
} from './cluster.ts'
import { summarizeApiService, summarizePolicyReport, summarizeResourceClaim } from './extensions.ts'
import { summarizeGeneric } from './generic.ts'
import {
  summarizeArgoApplication,
  summarizeFluxObject,
  summarizeFluxSource,
  summarizeSecretOrConfigMap,
} from './gitops.ts'
import { summarizeLimitRange, summarizeNamespace, summarizeQuota } from './namespace.ts'
import { summarizeNetworkPolicy } from './networkPolicy.ts'
import { summarizeGateway, summarizeIngress, summarizeRoute } from './routes.ts'
import type { Summary } from './summaryFields.ts'
import { summarizeCronJob, summarizeJob, summarizePodDetails, summarizeWorkload } from './workloads.ts'

const admission = 'admissionregistration.k8s.io'
const rbac = 'rbac.authorization.k8s.io'
const gateway = 'gateway.networking.k8s.io'

type Summarize = (object: KubeObject) => Summary

const forKinds = (summarize: Summarize, group: string, kinds: string): (readonly [string, Summarize])[] =>
  kinds.split(' ').map(kind => [`${group}/${kind}`, summarize])

/** Keyed by `group/Kind`. Other kinds get the generic summary. */
const byKind: ReadonlyMap<string, Summarize> = new Map([
  ['/Pod', summarizePodDetails],
  ...forKinds(summarizeWorkload, 'apps', 'Deployment StatefulSet DaemonSet ReplicaSet'),
  ['/ReplicationController', summarizeWorkload],
  ['batch/Job', summarizeJob],
  ['batch/CronJob', summarizeCronJob],
  ['/Service', summarizeService],
  ['/Node', summarizeNode],
  ['/Namespace', summarizeNamespace],
  ['/PersistentVolumeClaim', summarizePvc],
  ['networking.k8s.io/Ingress', summarizeIngress],
  ...forKinds(summarizeRole, rbac, 'Role ClusterRole'),
  ...forKinds(summarizeRoleBinding, rbac, 'RoleBinding ClusterRoleBinding'),
  ...forKinds(summarizeWebhooks, admission, 'ValidatingWebhookConfiguration MutatingWebhookConfiguration'),
  ...forKinds(summarizeAdmissionPolicy, admission, 'ValidatingAdmissionPolicy MutatingAdmissionPolicy'),
  ...forKinds(
    summarizePolicyBinding,
    admission,
    'ValidatingAdmissionPolicyBinding MutatingAdmissionPolicyBinding',
  ),
  ['apiextensions.k8s.io/CustomResourceDefinition', summarizeCrd],
  ['apiregistration.k8s.io/APIService', summarizeApiService],
  ['/ResourceQuota', summarizeQuota],
  ['/LimitRange', summarizeLimitRange],
  ...forKinds(summarizeSecretOrConfigMap, '', 'Secret ConfigMap'),
  ['networking.k8s.io/NetworkPolicy', summarizeNetworkPolicy],
  ['resource.k8s.io/ResourceClaim', summarizeResourceClaim],
  [`${gateway}/Gateway`, summarizeGateway],
  ...forKinds(summarizeRoute, gateway, 'HTTPRoute GRPCRoute TLSRoute TCPRoute UDPRoute'),
  ['argoproj.io/Application', summarizeArgoApplication],
  ['kustomize.toolkit.fluxcd.io/Kustomization', summarizeFluxObject],
  ['helm.toolkit.fluxcd.io/HelmRelease', summarizeFluxObject],
  ...forKinds(
    summarizeFluxSource,
    'source.toolkit.fluxcd.io',
    'GitRepository OCIRepository HelmRepository Bucket',
  ),
  ...forKinds(summarizePolicyReport, 'wgpolicyk8s.io', 'PolicyReport ClusterPolicyReport'),
  ...forKinds(summarizePolicyReport, 'openreports.io', 'Report ClusterReport'),
])

/** Returns the summary of an object of any kind. */
export function summarizeObject(object: KubeObject): Summary {
  const { group, kind } = kindOf(object)
  return (byKind.get(`${group}/${kind}`) ?? summarizeGeneric)(object)
}
