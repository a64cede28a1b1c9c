import { kindOf } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  bindingFacts,
  claimFacts,
  crdFacts,
  nodeFacts,
  policyBindingFacts,
  policyFacts,
  roleFacts,
  serviceFacts,
  webhookFacts,
} from './cluster.ts'
import { applicationFacts, dataFacts, fluxFacts, fluxSourceFacts } from './delivery.ts'
import { apiServiceFacts, policyReportFacts, resourceClaimFacts } from './extensions.ts'
import type { Facts } from './fact.ts'
import { genericFacts } from './generic.ts'
import { limitRangeFacts, namespaceFacts, quotaFacts } from './namespace.ts'
import { networkPolicyFacts } from './networkPolicy.ts'
import { gatewayFacts, ingressFacts, routeFacts } from './routes.ts'
import { cronJobFacts, jobFacts, podFacts, workloadFacts } from './workloads.ts'

const admission = 'admissionregistration.k8s.io'
const rbac = 'rbac.authorization.k8s.io'
const gateway = 'gateway.networking.k8s.io'

type Summarize = (object: KubeObject) => Facts

const forKinds = (summarize: Summarize, group: string, kinds: string): (readonly [string, Summarize])[] =>
  kinds.split(' ').map(kind => [`${group}/${kind}`, summarize])

/** Keyed by `group/Kind`. Other kinds get the generic summary. */
const byKind: ReadonlyMap<string, Summarize> = new Map([
  ['/Pod', podFacts],
  ...forKinds(workloadFacts, 'apps', 'Deployment StatefulSet DaemonSet ReplicaSet'),
  ['/ReplicationController', workloadFacts],
  ['batch/Job', jobFacts],
  ['batch/CronJob', cronJobFacts],
  ['/Service', serviceFacts],
  ['/Node', nodeFacts],
  ['/Namespace', namespaceFacts],
  ['/PersistentVolumeClaim', claimFacts],
  ['networking.k8s.io/Ingress', ingressFacts],
  ...forKinds(roleFacts, rbac, 'Role ClusterRole'),
  ...forKinds(bindingFacts, rbac, 'RoleBinding ClusterRoleBinding'),
  ...forKinds(webhookFacts, admission, 'ValidatingWebhookConfiguration MutatingWebhookConfiguration'),
  ...forKinds(policyFacts, admission, 'ValidatingAdmissionPolicy MutatingAdmissionPolicy'),
  ...forKinds(
    policyBindingFacts,
    admission,
    'ValidatingAdmissionPolicyBinding MutatingAdmissionPolicyBinding',
  ),
  ['apiextensions.k8s.io/CustomResourceDefinition', crdFacts],
  ['apiregistration.k8s.io/APIService', apiServiceFacts],
  ['/ResourceQuota', quotaFacts],
  ['/LimitRange', limitRangeFacts],
  ...forKinds(dataFacts, '', 'Secret ConfigMap'),
  ['networking.k8s.io/NetworkPolicy', networkPolicyFacts],
  ['resource.k8s.io/ResourceClaim', resourceClaimFacts],
  [`${gateway}/Gateway`, gatewayFacts],
  ...forKinds(routeFacts, gateway, 'HTTPRoute GRPCRoute TLSRoute TCPRoute UDPRoute'),
  ['argoproj.io/Application', applicationFacts],
  ['kustomize.toolkit.fluxcd.io/Kustomization', fluxFacts],
  ['helm.toolkit.fluxcd.io/HelmRelease', fluxFacts],
  ...forKinds(
    fluxSourceFacts,
    'source.toolkit.fluxcd.io',
    'GitRepository OCIRepository HelmRepository Bucket',
  ),
  ...forKinds(policyReportFacts, 'wgpolicyk8s.io', 'PolicyReport ClusterPolicyReport'),
  ...forKinds(policyReportFacts, 'openreports.io', 'Report ClusterReport'),
])

/** Returns the summary of an object of any kind. */
export function summarizeObject(object: KubeObject): Facts {
  const { group, kind } = kindOf(object)
  return (byKind.get(`${group}/${kind}`) ?? genericFacts)(object)
}
