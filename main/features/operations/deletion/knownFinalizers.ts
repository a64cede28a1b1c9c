import { ownValue } from '#shared/kube/index.ts'

export interface KnownFinalizer {
  /** The responsible controller, e.g. "the garbage collector in kube-controller-manager". */
  readonly owner: string
  /** A full sentence. So is `removalRisk`, which describes the effect of removing the finalizer manually. */
  readonly waitsFor: string
  readonly leftBehind: string
  readonly runsIn: Runner
}

/** How to check whether the controller is running: by the API server itself, a Lease, or a workload name. */
export type Runner =
  | { readonly type: 'server' }
  | { readonly type: 'lease'; readonly name: string }
  | { readonly type: 'workload'; readonly name: string }

const manager: Runner = { type: 'lease', name: 'kube-controller-manager' }
const cloud: Runner = { type: 'lease', name: 'cloud-controller-manager' }
const workload = (name: string): Runner => ({ type: 'workload', name })

const outside = 'External resources are not deleted and may continue to incur costs.'

/** Sources: the Kubernetes 1.36 code for built-in finalizers, and project documentation for the rest. */
const known: Readonly<Record<string, KnownFinalizer>> = {
  foregroundDeletion: {
    owner: 'the garbage collector in kube-controller-manager',
    waitsFor: 'The finalizer waits for blocking dependents to be deleted.',
    leftBehind: 'Dependents will be deleted in the background.',
    runsIn: manager,
  },
  orphan: {
    owner: 'the garbage collector in kube-controller-manager',
    waitsFor: 'The finalizer waits for owner references to be removed from dependents.',
    leftBehind: 'Dependents that still have the owner reference will also be deleted.',
    runsIn: manager,
  },
  kubernetes: {
    owner: 'the namespace controller in kube-controller-manager',
    waitsFor: 'The finalizer waits for all objects in the namespace to be deleted.',
    leftBehind: 'Remaining objects stay in etcd and reappear if the namespace is recreated.',
    runsIn: manager,
  },
  'kubernetes.io/pvc-protection': {
    owner: 'the PVC protection controller in kube-controller-manager',
    waitsFor: 'The finalizer waits until no Pod uses the PersistentVolumeClaim.',
    leftBehind: 'Running Pods that use the PVC can lose their volume.',
    runsIn: manager,
  },
  'kubernetes.io/pv-protection': {
    owner: 'the PV protection controller in kube-controller-manager',
    waitsFor: 'The finalizer waits until no PVC is bound to the volume.',
    leftBehind: 'A bound PVC enters the Lost phase.',
    runsIn: manager,
  },
  'external-provisioner.volume.kubernetes.io/finalizer': {
    owner: 'the CSI external provisioner',
    waitsFor: 'The finalizer waits for the CSI driver to delete the volume.',
    leftBehind: `The volume remains in the storage backend. ${outside}`,
    runsIn: workload('csi'),
  },
  'batch.kubernetes.io/job-tracking': {
    owner: 'the Job controller in kube-controller-manager',
    waitsFor: "The finalizer waits until the Pod is counted in the Job's status.",
    leftBehind: 'The Job may count this Pod twice, or not at all, in status.succeeded or status.failed.',
    runsIn: manager,
  },
  'service.kubernetes.io/load-balancer-cleanup': {
    owner: 'the service controller in cloud-controller-manager',
    waitsFor: 'The finalizer waits for the load balancer to be deleted.',
    leftBehind: `The load balancer remains. ${outside}`,
    runsIn: cloud,
  },
  'customresourcecleanup.apiextensions.k8s.io': {
    owner: 'the API server',
    waitsFor: 'The finalizer waits for all custom resources of the CRD to be deleted.',
    leftBehind: 'Remaining custom resources stay in etcd and reappear if the CRD is recreated.',
    runsIn: { type: 'server' },
  },
  'resource.kubernetes.io/delete-protection': {
    owner: 'the ResourceClaim controller in kube-controller-manager',
    waitsFor: 'The finalizer waits until no Pod uses the ResourceClaim.',
    leftBehind: 'The device may stay allocated or be reallocated while in use.',
    runsIn: manager,
  },
  'snapshot.storage.kubernetes.io/volumesnapshot-bound-protection': {
    owner: 'the snapshot controller',
    waitsFor: 'The finalizer waits for the VolumeSnapshotContent to be deleted.',
    leftBehind: outside,
    runsIn: workload('snapshot-controller'),
  },
  'snapshot.storage.kubernetes.io/volumesnapshotcontent-bound-protection': {
    owner: 'the snapshot controller',
    waitsFor: 'The finalizer waits for the snapshot to be deleted from the storage backend.',
    leftBehind: outside,
    runsIn: workload('snapshot-controller'),
  },
  'resources-finalizer.argocd.argoproj.io': {
    owner: 'the Argo CD application controller',
    waitsFor: 'The controller first deletes all resources of the Application.',
    leftBehind: "The Application's resources are not deleted.",
    runsIn: workload('argocd-application-controller'),
  },
  'finalizers.fluxcd.io': {
    owner: 'the Flux controllers',
    waitsFor: 'Flux first deletes the resources that this object manages.',
    leftBehind: 'The resources that this object manages are not deleted.',
    runsIn: workload('-controller'),
  },
  'finalizer.acme.cert-manager.io': {
    owner: 'cert-manager',
    waitsFor: 'cert-manager first cleans up the ACME challenge.',
    leftBehind: 'DNS records for the ACME challenge may remain.',
    runsIn: workload('cert-manager'),
  },
  'karpenter.sh/termination': {
    owner: 'Karpenter',
    waitsFor: 'Karpenter first drains the node and terminates its instance.',
    leftBehind: `The machine keeps running. ${outside}`,
    runsIn: workload('karpenter'),
  },
  'machine.cluster.x-k8s.io': {
    owner: 'Cluster API',
    waitsFor: 'Cluster API first deletes the machine.',
    leftBehind: `The machine keeps running. ${outside}`,
    runsIn: workload('capi-controller-manager'),
  },
  'service.k8s.aws/resources': {
    owner: 'the AWS Load Balancer Controller',
    waitsFor: 'The controller first deletes the load balancer.',
    leftBehind: `The load balancer remains. ${outside}`,
    runsIn: workload('aws-load-balancer-controller'),
  },
  'ingress.k8s.aws/resources': {
    owner: 'the AWS Load Balancer Controller',
    waitsFor: 'The controller first deletes the load balancer.',
    leftBehind: `The load balancer remains. ${outside}`,
    runsIn: workload('aws-load-balancer-controller'),
  },
  'networking.gke.io/ingress-finalizer-V2': {
    owner: 'the GKE Ingress controller',
    waitsFor: 'The controller first deletes the load balancer.',
    leftBehind: `The load balancer remains. ${outside}`,
    runsIn: workload('l7-'),
  },
  'finalizer.managedresource.crossplane.io': {
    owner: 'the Crossplane provider',
    waitsFor: 'The provider first deletes the external resource.',
    leftBehind: outside,
    runsIn: workload('provider-'),
  },
  'cephcluster.ceph.rook.io': {
    owner: 'the Rook operator',
    waitsFor: 'The finalizer waits until the storage is no longer in use.',
    leftBehind: 'Data from the Ceph cluster remains on the disks.',
    runsIn: workload('rook-ceph-operator'),
  },
  'controller.cattle.io/namespace-auth': {
    owner: 'Rancher',
    waitsFor: 'Rancher first removes its RBAC configuration for the namespace.',
    leftBehind: 'Roles and RoleBindings created by Rancher may remain.',
    runsIn: workload('rancher'),
  },
}

/** The external attacher's finalizer includes the CSI driver name. */
const attacher = /^external-attacher\/(.+)$/

export function knownFinalizer(name: string): KnownFinalizer | null {
  const [, driver] = attacher.exec(name) ?? []
  if (driver !== undefined)
    return {
      owner: `the external attacher of CSI driver ${driver.replaceAll('-', '.')}`,
      waitsFor: 'The finalizer waits until the volume is detached from all nodes.',
      leftBehind: 'The volume may stay attached to a node, which prevents attaching it to another.',
      runsIn: workload('csi'),
    }
  return ownValue(known, name) ?? null
}
