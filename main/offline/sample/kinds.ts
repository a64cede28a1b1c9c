import type { StoredResource } from '#main/offline/simulator/store/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'

interface SampleKind extends StoredResource {
  readonly apiVersion: string
}

const kind = (apiVersion: string, resource: string): SampleKind => ({
  apiVersion,
  group: apiVersion.includes('/') ? (apiVersion.split('/')[0] ?? '') : '',
  resource,
})

/** The kinds used in the sample cluster. */
export const kinds = {
  AllowedRegistry: kind('constraints.gatekeeper.sh/v1beta1', 'allowedregistry'),
  ClusterPolicy: kind('kyverno.io/v1', 'clusterpolicies'),
  Config: kind('config.gatekeeper.sh/v1alpha1', 'configs'),
  ConstraintTemplate: kind('templates.gatekeeper.sh/v1', 'constrainttemplates'),
  MutatingPolicy: kind('policies.kyverno.io/v1', 'mutatingpolicies'),
  PolicyException: kind('policies.kyverno.io/v1', 'policyexceptions'),
  PolicyReport: kind('wgpolicyk8s.io/v1alpha2', 'policyreports'),
  RequiredAnnotation: kind('constraints.gatekeeper.sh/v1beta1', 'requiredannotation'),
  ValidatingPolicy: kind('policies.kyverno.io/v1', 'validatingpolicies'),
  Application: kind('argoproj.io/v1alpha1', 'applications'),
  BackupSchedule: kind('ops.example.com/v1', 'backupschedules'),
  ClusterRole: kind('rbac.authorization.k8s.io/v1', 'clusterroles'),
  ClusterRoleBinding: kind('rbac.authorization.k8s.io/v1', 'clusterrolebindings'),
  Certificate: kind('cert-manager.io/v1', 'certificates'),
  CertificateSigningRequest: kind('certificates.k8s.io/v1', 'certificatesigningrequests'),
  ConfigMap: kind('v1', 'configmaps'),
  ControllerRevision: kind('apps/v1', 'controllerrevisions'),
  CronJob: kind('batch/v1', 'cronjobs'),
  CustomResourceDefinition: kind('apiextensions.k8s.io/v1', 'customresourcedefinitions'),
  DaemonSet: kind('apps/v1', 'daemonsets'),
  Deployment: kind('apps/v1', 'deployments'),
  EndpointSlice: kind('discovery.k8s.io/v1', 'endpointslices'),
  Event: kind('v1', 'events'),
  FlowSchema: kind('flowcontrol.apiserver.k8s.io/v1', 'flowschemas'),
  HorizontalPodAutoscaler: kind('autoscaling/v2', 'horizontalpodautoscalers'),
  Ingress: kind('networking.k8s.io/v1', 'ingresses'),
  IngressClass: kind('networking.k8s.io/v1', 'ingressclasses'),
  Job: kind('batch/v1', 'jobs'),
  Kustomization: kind('kustomize.toolkit.fluxcd.io/v1', 'kustomizations'),
  Lease: kind('coordination.k8s.io/v1', 'leases'),
  MutatingAdmissionPolicy: kind('admissionregistration.k8s.io/v1', 'mutatingadmissionpolicies'),
  MutatingAdmissionPolicyBinding: kind('admissionregistration.k8s.io/v1', 'mutatingadmissionpolicybindings'),
  MutatingWebhookConfiguration: kind('admissionregistration.k8s.io/v1', 'mutatingwebhookconfigurations'),
  Namespace: kind('v1', 'namespaces'),
  NetworkPolicy: kind('networking.k8s.io/v1', 'networkpolicies'),
  Node: kind('v1', 'nodes'),
  PersistentVolume: kind('v1', 'persistentvolumes'),
  PersistentVolumeClaim: kind('v1', 'persistentvolumeclaims'),
  Pod: kind('v1', 'pods'),
  PodDisruptionBudget: kind('policy/v1', 'poddisruptionbudgets'),
  PriorityClass: kind('scheduling.k8s.io/v1', 'priorityclasses'),
  PriorityLevelConfiguration: kind('flowcontrol.apiserver.k8s.io/v1', 'prioritylevelconfigurations'),
  ReplicaLimit: kind('policy.lanternfish.example/v1', 'replicalimits'),
  ReplicaSet: kind('apps/v1', 'replicasets'),
  ResourceQuota: kind('v1', 'resourcequotas'),
  Role: kind('rbac.authorization.k8s.io/v1', 'roles'),
  RoleBinding: kind('rbac.authorization.k8s.io/v1', 'rolebindings'),
  Secret: kind('v1', 'secrets'),
  Service: kind('v1', 'services'),
  ServiceAccount: kind('v1', 'serviceaccounts'),
  StatefulSet: kind('apps/v1', 'statefulsets'),
  StorageClass: kind('storage.k8s.io/v1', 'storageclasses'),
  ValidatingAdmissionPolicy: kind('admissionregistration.k8s.io/v1', 'validatingadmissionpolicies'),
  ValidatingAdmissionPolicyBinding: kind(
    'admissionregistration.k8s.io/v1',
    'validatingadmissionpolicybindings',
  ),
  ValidatingWebhookConfiguration: kind('admissionregistration.k8s.io/v1', 'validatingwebhookconfigurations'),
  VolumeAttributesClass: kind('storage.k8s.io/v1', 'volumeattributesclasses'),
} as const

export type SampleKindName = keyof typeof kinds

export function getStoredResource(object: KubeObject): StoredResource {
  const resource = kinds[object.kind as SampleKindName]
  if (resource === undefined) throw new Error(`the sample has no kind ${object.kind}`)
  return resource
}
