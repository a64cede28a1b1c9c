import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { type ManagedBy, mainOwner, managedBy } from '#shared/kinds/index.ts'
import { type KubeObject, withImplicitGroups } from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'

const serviceAccount = (namespace: string, name: string): Subject =>
  withImplicitGroups(`system:serviceaccount:${namespace}:${name}`)

/** By the group and kind of the owner. Source: kubernetes, cmd/kube-controller-manager. */
const controllers: ReadonlyMap<string, Subject> = new Map(
  Object.entries({
    'apps/Deployment': 'deployment-controller',
    'apps/ReplicaSet': 'replicaset-controller',
    'apps/StatefulSet': 'statefulset-controller',
    'apps/DaemonSet': 'daemon-set-controller',
    'batch/CronJob': 'cronjob-controller',
    'batch/Job': 'job-controller',
    '/ReplicationController': 'replication-controller',
    '/Service': 'endpointslice-controller',
  }).map(([owner, name]) => [owner, serviceAccount('kube-system', name)]),
)

const ordinaryUser: Subject = withImplicitGroups('user')

/** The names of a default installation. */
const deployers: Readonly<Record<ManagedBy['kind'], Subject>> = {
  Application: serviceAccount('argocd', 'argocd-application-controller'),
  Kustomization: serviceAccount('flux-system', 'kustomize-controller'),
  HelmRelease: serviceAccount('flux-system', 'helm-controller'),
  release: ordinaryUser,
}

/** Who is likely to write the object next. Never an administrator, whom policies often exempt. */
export function getLikelyRequester(object: KubeObject): Subject {
  const owner = mainOwner(object)?.kind
  if (owner !== undefined) return controllers.get(`${owner.group}/${owner.kind}`) ?? ordinaryUser
  const deployer = managedBy(object)
  return deployer === null ? ordinaryUser : deployers[deployer.kind]
}

/** Objects do not record who wrote them, so only the built-in controllers are known for certain. */
export function isAssumedRequester(user: Subject): boolean {
  return Object.values(deployers).includes(user)
}

/** Flux and Argo CD are cluster administrators by default, and the ordinary user has no special permission. */
export function withAssumedPermissions(cluster: ClusterState): ClusterState {
  return {
    ...cluster,
    authorize: query =>
      isAssumedRequester(query.subject)
        ? { decision: query.subject === ordinaryUser ? 'noOpinion' : 'allow', reason: '' }
        : cluster.authorize(query),
  }
}

/** Whether a CEL expression checks who makes the request. */
export function readsRequester(expression: string): boolean {
  return /\b(userInfo|authorizer)\b/.test(expression)
}
