/** Recognizes objects that do not exist yet, but that a controller will create. */

import { toUnlinkedObject } from '#main/cluster/diagnosis/index.ts'
import {
  type GraphResource,
  type Link,
  linkByName,
  secretKind,
  toLinkedObject,
} from '#main/cluster/model/index.ts'
import {
  type GroupKind,
  isBuiltInGroup,
  kindOf,
  mainOwner,
  namespaceOf,
  podSpecOf,
  referencesOf,
} from '#shared/kinds/index.ts'
import { at, guessResourceName, isSet, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import type { ClusterSide } from './clusterSide.ts'
import { isBuiltInObject } from './removals.ts'
import { labelOf } from './workloads.ts'

interface SecretSource extends GroupKind {
  /** The field with the Secret's name, which defaults to the object's own. */
  readonly path: readonly string[]
}

const secretSources: readonly SecretSource[] = [
  { group: 'cert-manager.io', kind: 'Certificate', path: ['spec', 'secretName'] },
  { group: 'external-secrets.io', kind: 'ExternalSecret', path: ['spec', 'target', 'name'] },
  { group: 'bitnami.com', kind: 'SealedSecret', path: ['metadata', 'name'] },
  { group: 'secrets.hashicorp.com', kind: 'VaultStaticSecret', path: ['spec', 'destination', 'name'] },
  { group: 'secrets.hashicorp.com', kind: 'VaultDynamicSecret', path: ['spec', 'destination', 'name'] },
]
const providerClassKind = { group: 'secrets-store.csi.x-k8s.io', kind: 'SecretProviderClass' }
const issuerAnnotations = [
  'cert-manager.io/issuer',
  'cert-manager.io/cluster-issuer',
  'kubernetes.io/tls-acme',
]

/** The Secret that a controller creates from this object, if any. */
export function getCreatedSecretName(object: KubeObject): string | undefined {
  const source = secretSources.find(
    ({ group, kind }) => kind === object.kind && group === kindOf(object).group,
  )
  return source && (textAt(object, ...source.path) || object.metadata.name)
}

/** Adds a note if the target of the link is expected. */
export function isExpected(cluster: ClusterSide, link: Link): boolean {
  if (isBuiltInObject(link)) return true
  const creator = findSecretSource(cluster, link) ?? findOwner(cluster, link) ?? findInstaller(cluster, link)
  if (creator === undefined) return false
  cluster.context.addNote({
    code: 'expected',
    object: toUnlinkedObject(link),
    title: `${labelOf(link)} must be created by a controller`,
    detail: `${labelOf(creator)} is expected to create it. Whatever uses it waits until then.`,
  })
  return true
}

/** Whether a custom resource in the plan stands for the Pods that a new Service selects. Adds a note if so. */
export function arePodsExpected(cluster: ClusterSide, service: GraphResource): boolean {
  if (cluster.context.input.model.graph.get(service.id) !== undefined) return false
  const selector = JSON.stringify(at(service.networkSpec, 'selector') ?? '')
  const creator = listWritten(cluster).find(
    object =>
      namespaceOf(object) === service.namespace &&
      !isBuiltInGroup(kindOf(object).group) &&
      (selector.includes(object.kind.toLowerCase()) ||
        isSet(object, 'spec', 'replicas') ||
        isSet(object, 'spec', 'instances')),
  )
  if (creator === undefined) return false
  cluster.context.addNote({
    code: 'expected',
    object: toLinkedObject(service),
    title: `Service ${service.name} selects no Pods yet`,
    detail: 'An operator is expected to create them from a custom resource in this change.',
  })
  return true
}

/** Whether the plan changes the object from which a controller fills this Secret. Adds a gap if so. */
export function areKeysExpected(cluster: ClusterSide, link: Link): boolean {
  const source = findSecretSource(cluster, link)
  if (source === undefined || !cluster.model.graph.isPlanned(source.id)) return false
  cluster.context.gaps.add(
    `The keys of ${labelOf(link)} were not checked, because ${labelOf(source)} changes too.`,
  )
  return true
}

function listWritten({ context }: ClusterSide): readonly KubeObject[] {
  return context.changes.flatMap(({ after }) => after ?? [])
}

function findSecretSource(cluster: ClusterSide, { kind, namespace, name }: Link): Link | undefined {
  if (kind !== secretKind) return undefined
  const sources = secretSources.flatMap(source =>
    [...cluster.objects(source, namespace).values()].filter(object => getCreatedSecretName(object) === name),
  )
  const providers = [...cluster.objects(providerClassKind, namespace).values()]
  sources.push(
    ...providers.filter(object =>
      listAt(object, 'spec', 'secretObjects').some(item => at(item, 'secretName') === name),
    ),
  )
  const requestsCertificate = (object: KubeObject): boolean =>
    object.metadata.annotations?.['service.beta.openshift.io/serving-cert-secret-name'] === name ||
    (issuerAnnotations.some(key => isSet(object.metadata.annotations, key)) &&
      referencesOf(object).some(item => item.relation === 'uses TLS Secret' && item.name === name))
  const source =
    sources[0] ??
    listWritten(cluster).find(object => namespaceOf(object) === namespace && requestsCertificate(object))
  return source && cluster.linkTo(source)
}

/** The custom resource that controlled a deleted object, if it stays. */
function findOwner(cluster: ClusterSide, { id }: Link): Link | undefined {
  const deleted = cluster.context.findChange(id)?.before
  const owner = deleted && mainOwner(deleted)
  if (!deleted || !owner?.isController || isBuiltInGroup(owner.kind.group)) return undefined
  const link = linkByName(cluster.model, owner.kind, namespaceOf(deleted), owner.name)
  return cluster.find(link) && link
}

/** A new workload that the plan allows to create such objects, such as a Job that generates a certificate. */
function findInstaller(cluster: ClusterSide, link: Link): Link | undefined {
  if (cluster.model.graph.isPlanned(link.id) || !['/Secret', '/ConfigMap'].includes(link.kind.key))
    return undefined
  const written = listWritten(cluster).filter(object => ['', link.namespace].includes(namespaceOf(object)))
  const allows = (rule: unknown, field: string, value: string): boolean =>
    listAt(rule, field).some(item => item === value || item === '*')
  const roles = written.filter(role =>
    listAt(role, 'rules').some(
      rule =>
        allows(rule, 'verbs', 'create') &&
        allows(rule, 'apiGroups', '') &&
        allows(rule, 'resources', guessResourceName(link.kind.kind)),
    ),
  )
  const accounts = written
    .filter(binding =>
      roles.some(
        role =>
          at(binding, 'roleRef', 'kind') === role.kind &&
          at(binding, 'roleRef', 'name') === role.metadata.name,
      ),
    )
    .flatMap(binding => listAt(binding, 'subjects'))
    .map(subject => textAt(subject, 'name'))
  const installers = cluster.context.changes.flatMap(({ before, after }) =>
    before === null && after !== null && accounts.includes(textAt(podSpecOf(after), 'serviceAccountName'))
      ? after
      : [],
  )
  // A Pod cannot create what it needs in order to start, except in an init container.
  const installer = installers.find(
    object =>
      isSet(podSpecOf(object), 'initContainers') ||
      !referencesOf(object).some(
        item => !item.isOptional && item.name === link.name && item.kind.kind === link.kind.kind,
      ),
  )
  if (installer === undefined) return undefined
  // Most operators may create any Secret, so the permission alone does not show that this one will.
  if (installer.kind !== 'Job' && !JSON.stringify(podSpecOf(installer)).includes(link.name))
    cluster.context.gaps.add(
      `${labelOf(link)} does not exist. Could not check whether ${labelOf(cluster.linkTo(installer))} creates it.`,
    )
  return cluster.linkTo(installer)
}
