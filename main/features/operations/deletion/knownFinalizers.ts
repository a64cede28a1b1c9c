import { ownValue } from '#shared/kube/index.ts'

export interface KnownFinalizer {
  /** The responsible controller, e.g. "the garbage collector in kube-controller-manager". */
  readonly controller: string
  /** A sentence that describes what must happen before the finalizer is removed. */
  readonly waitsFor: string
  readonly removalRisk: string
  readonly healthCheck: ControllerHealthCheck
}

/** Where to check that a controller is running: the API server, a Lease, or a workload (partial name). */
export type ControllerHealthCheck =
  | { readonly type: 'server' }
  | { readonly type: 'lease'; readonly name: string }
  | { readonly type: 'workload'; readonly name: string }

const controllerManager: ControllerHealthCheck = { type: 'lease', name: 'kube-controller-manager' }
const cloudControllerManager: ControllerHealthCheck = { type: 'lease', name: 'cloud-controller-manager' }
const workload = (name: string): ControllerHealthCheck => ({ type: 'workload', name })

const externalResourcesWarning = 'External resources are not deleted and may continue to incur costs.'

const awsLoadBalancer: KnownFinalizer = {
  controller: 'the AWS Load Balancer Controller',
  waitsFor: 'The controller first deletes the load balancer.',
  removalRisk: `The load balancer remains. ${externalResourcesWarning}`,
  healthCheck: workload('aws-load-balancer-controller'),
}

/** Sources: the Kubernetes 1.36 code for built-in finalizers, and project documentation for the rest. */
const finalizersByName: Readonly<Record<string, KnownFinalizer>> = {
  foregroundDeletion: {
    controller: 'the garbage collector in kube-controller-manager',
    waitsFor: 'The finalizer waits for blocking dependents to be deleted.',
    removalRisk: 'Dependents will be deleted in the background.',
    healthCheck: controllerManager,
  },
  orphan: {
    controller: 'the garbage collector in kube-controller-manager',
    waitsFor: 'The finalizer waits for owner references to be removed from dependents.',
    removalRisk: 'Dependents that still have the owner reference will also be deleted.',
    healthCheck: controllerManager,
  },
  kubernetes: {
    controller: 'the namespace controller in kube-controller-manager',
    waitsFor: 'The finalizer waits for all objects in the namespace to be deleted.',
    removalRisk: 'Remaining objects stay in etcd and reappear if the namespace is recreated.',
    healthCheck: controllerManager,
  },
  'kubernetes.io/pvc-protection': {
    controller: 'the PVC protection controller in kube-controller-manager',
    waitsFor: 'The finalizer waits until no Pod uses the PersistentVolumeClaim.',
    removalRisk: 'Running Pods that use the PVC can lose their volume.',
    healthCheck: controllerManager,
  },
  'kubernetes.io/pv-protection': {
    controller: 'the PV protection controller in kube-controller-manager',
    waitsFor: 'The finalizer waits until no PVC is bound to the volume.',
    removalRisk: 'A bound PVC enters the Lost phase.',
    healthCheck: controllerManager,
  },
  'external-provisioner.volume.kubernetes.io/finalizer': {
    controller: 'the CSI external provisioner',
    waitsFor: 'The finalizer waits for the CSI driver to delete the volume.',
    removalRisk: `The volume remains in the storage backend. ${externalResourcesWarning}`,
    healthCheck: workload('csi'),
  },
  'batch.kubernetes.io/job-tracking': {
    controller: 'the Job controller in kube-controller-manager',
    waitsFor: "The finalizer waits until the Pod is counted in the Job's status.",
    removalRisk: 'The Job may count this Pod twice, or not at all, in status.succeeded or status.failed.',
    healthCheck: controllerManager,
  },
  'service.kubernetes.io/load-balancer-cleanup': {
    controller: 'the service controller in cloud-controller-manager',
    waitsFor: 'The finalizer waits for the load balancer to be deleted.',
    removalRisk: `The load balancer remains. ${externalResourcesWarning}`,
    healthCheck: cloudControllerManager,
  },
  'customresourcecleanup.apiextensions.k8s.io': {
    controller: 'the API server',
    waitsFor: 'The finalizer waits for all custom resources of the CRD to be deleted.',
    removalRisk: 'Remaining custom resources stay in etcd and reappear if the CRD is recreated.',
    healthCheck: { type: 'server' },
  },
  'resource.kubernetes.io/delete-protection': {
    controller: 'the ResourceClaim controller in kube-controller-manager',
    waitsFor: 'The finalizer waits until no Pod uses the ResourceClaim.',
    removalRisk: 'The device may stay allocated or be reallocated while in use.',
    healthCheck: controllerManager,
  },
  'snapshot.storage.kubernetes.io/volumesnapshot-bound-protection': {
    controller: 'the snapshot controller',
    waitsFor: 'The finalizer waits for the VolumeSnapshotContent to be deleted.',
    removalRisk: externalResourcesWarning,
    healthCheck: workload('snapshot-controller'),
  },
  'snapshot.storage.kubernetes.io/volumesnapshotcontent-bound-protection': {
    controller: 'the snapshot controller',
    waitsFor: 'The finalizer waits for the snapshot to be deleted from the storage backend.',
    removalRisk: externalResourcesWarning,
    healthCheck: workload('snapshot-controller'),
  },
  'resources-finalizer.argocd.argoproj.io': {
    controller: 'the Argo CD application controller',
    waitsFor: 'The controller first deletes all resources of the Application.',
    removalRisk: "The Application's resources are not deleted.",
    healthCheck: workload('argocd-application-controller'),
  },
  'finalizers.fluxcd.io': {
    controller: 'the Flux controllers',
    waitsFor: 'Flux first deletes the resources that this object manages.',
    removalRisk: 'The resources that this object manages are not deleted.',
    healthCheck: workload('-controller'),
  },
  'finalizer.acme.cert-manager.io': {
    controller: 'cert-manager',
    waitsFor: 'cert-manager first cleans up the ACME challenge.',
    removalRisk: 'DNS records for the ACME challenge may remain.',
    healthCheck: workload('cert-manager'),
  },
  'karpenter.sh/termination': {
    controller: 'Karpenter',
    waitsFor: 'Karpenter first drains the node and terminates its instance.',
    removalRisk: `The machine keeps running. ${externalResourcesWarning}`,
    healthCheck: workload('karpenter'),
  },
  'machine.cluster.x-k8s.io': {
    controller: 'Cluster API',
    waitsFor: 'Cluster API first deletes the machine.',
    removalRisk: `The machine keeps running. ${externalResourcesWarning}`,
    healthCheck: workload('capi-controller-manager'),
  },
  'service.k8s.aws/resources': awsLoadBalancer,
  'ingress.k8s.aws/resources': awsLoadBalancer,
  'networking.gke.io/ingress-finalizer-V2': {
    controller: 'the GKE Ingress controller',
    waitsFor: 'The controller first deletes the load balancer.',
    removalRisk: `The load balancer remains. ${externalResourcesWarning}`,
    healthCheck: workload('l7-'),
  },
  'finalizer.managedresource.crossplane.io': {
    controller: 'the Crossplane provider',
    waitsFor: 'The provider first deletes the external resource.',
    removalRisk: externalResourcesWarning,
    healthCheck: workload('provider-'),
  },
  'cephcluster.ceph.rook.io': {
    controller: 'the Rook operator',
    waitsFor: 'The finalizer waits until the storage is no longer in use.',
    removalRisk: 'Data from the Ceph cluster remains on the disks.',
    healthCheck: workload('rook-ceph-operator'),
  },
  'controller.cattle.io/namespace-auth': {
    controller: 'Rancher',
    waitsFor: 'Rancher first removes its RBAC configuration for the namespace.',
    removalRisk: 'Roles and RoleBindings created by Rancher may remain.',
    healthCheck: workload('rancher'),
  },
}

/** The external attacher's finalizer includes the CSI driver name. */
const attacherPattern = /^external-attacher\/(.+)$/

export function findKnownFinalizer(name: string): KnownFinalizer | null {
  const [, driver] = attacherPattern.exec(name) ?? []
  if (driver !== undefined)
    return {
      controller: `the external attacher of CSI driver ${driver.replaceAll('-', '.')}`,
      waitsFor: 'The finalizer waits until the volume is detached from all nodes.',
      removalRisk: 'The volume may stay attached to a node, which prevents attaching it to another.',
      healthCheck: workload('csi'),
    }
  return ownValue(finalizersByName, name) ?? null
}
