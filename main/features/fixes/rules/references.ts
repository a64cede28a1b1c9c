/** Corrects a misspelled name, namespace or key in a reference. */

import { toLink } from '#main/cluster/diagnosis/index.ts'
import { dataOf } from '#main/cluster/forecast/index.ts'
import { type Link, linkByName, podKind, pvcKind } from '#main/cluster/model/index.ts'
import { withValue } from '#shared/diff/index.ts'
import { kinds, longRunningWorkloads, namespaceOf, referencesOf } from '#shared/kinds/index.ts'
import {
  type Fields,
  fieldsOf,
  type KubeObject,
  listAt,
  mapValues,
  ownValue,
  textAt,
} from '#shared/kube/index.ts'
import { findIntendedName } from '#shared/text/index.ts'
import {
  type FixContext,
  labelOf,
  listNames,
  mapMappings,
  type Proposal,
  proposeEdit,
  toUpdate,
} from './proposal.ts'

/** The fields that name an object of each kind, as `parent.field`. */
const nameFields: Readonly<Record<string, RegExp>> = {
  ConfigMap: /^configMap(Ref|KeyRef)?\.name$/,
  Secret: /^(secret(Ref|KeyRef)?|imagePullSecrets|certificateRefs)\.name$|\.secretName$/,
  Service: /^(service|backendRefs?)\.name$/,
  ServiceAccount: /^spec\.serviceAccount(Name)?$/,
  PersistentVolumeClaim: /\.claimName$/,
  PriorityClass: /^spec\.priorityClassName$/,
  RuntimeClass: /^spec\.runtimeClassName$/,
  IngressClass: /^spec\.ingressClassName$/,
  Gateway: /^parentRefs\.name$/,
}
/** These give access to data, so it matters who else uses them. */
const privateKinds = ['PersistentVolumeClaim', 'Secret', 'ServiceAccount']
const anyKindField = /^(paramRef|scaleTargetRef|sourceRef|issuerRef)\.name$/

export function proposeReferenceFixes(context: FixContext): readonly Proposal[] {
  const { model, problem, objects } = context
  const link = toLink(model, problem.responsibleObject)
  const referrers = objects.filter(({ kind }) => !['Pod', 'Job'].includes(kind))
  if (problem.code === 'key') return proposeKeys(context, link)
  const targets = referrers.flatMap(object => proposeScaleTarget(context, object))
  if (problem.responsibleObject.ref !== null) return targets
  return [...proposeNames(context, link, referrers), ...targets]
}

function isNameField(link: Link, mapping: Fields, parent: string, field: string): boolean {
  const patterns = [ownValue(nameFields, link.kind.kind), anyKindField]
  return (
    mapping[field] === link.name &&
    (mapping.namespace ?? link.namespace) === link.namespace &&
    patterns.some(pattern => pattern?.test(`${parent}.${field}`))
  )
}

function proposeNames(
  { model }: FixContext,
  link: Link,
  referrers: readonly KubeObject[],
): readonly Proposal[] {
  const names = listNames(model, link.kind, link.namespace)
  if (names.includes(link.name)) return []
  const name = findIntendedName(link.name, names)
  if (name === null) return names.length === 0 ? proposeNamespaces(model, link, referrers) : []
  const { resources: users, availability } = privateKinds.includes(link.kind.kind)
    ? model.findReferrers(linkByName(model, link.kind, link.namespace, name), podKind)
    : { resources: [], availability: 'known' }
  const ownerIds = users.map(pod => model.rootOf(pod).uid)
  const isForeign = ({ metadata: { uid = '' } }: KubeObject): boolean =>
    availability !== 'known' || (users.length > 0 && !ownerIds.includes(uid))
  // Two workloads must not write to one volume because their claims have similar names.
  return referrers
    .filter(object => link.kind !== pvcKind || !isForeign(object))
    .map(object => ({
      label: 'Fix name',
      ...(isForeign(object) && {
        caveat: `Other workloads may use ${name}. Check that it is meant to be shared.`,
      }),
      title: `Use ${link.kind.kind} ${name} instead of ${link.name} in ${labelOf(object)}`,
      change: toUpdate(
        object,
        mapMappings(object, (mapping, parent) =>
          mapValues(mapping, (value, field) => (isNameField(link, mapping, parent, field) ? name : value)),
        ),
      ),
    }))
}

function proposeNamespaces(
  model: FixContext['model'],
  link: Link,
  referrers: readonly KubeObject[],
): readonly Proposal[] {
  const outsiders = referrers.filter(object => namespaceOf(object) !== link.namespace)
  const names = outsiders.length === 0 ? [] : listNames(model, kinds.namespace, '')
  const namespace = names.includes(link.namespace) ? null : findIntendedName(link.namespace, names)
  if (namespace === null || !listNames(model, link.kind, namespace).includes(link.name)) return []
  return outsiders.map(object => ({
    label: 'Fix namespace',
    title: `Use namespace ${namespace} instead of ${link.namespace} in ${labelOf(object)}`,
    change: toUpdate(
      object,
      mapMappings(object, (mapping, parent) =>
        mapping.namespace && isNameField(link, mapping, parent, 'name') ? { ...mapping, namespace } : mapping,
      ),
    ),
  }))
}

/** The keys that these objects need from a ConfigMap or Secret. */
export function listRequiredKeys(objects: readonly KubeObject[], link: Link): readonly string[] {
  const references = objects
    .flatMap(object => referencesOf(object))
    .filter(({ kind, name, isOptional }) => kind.kind === link.kind.kind && name === link.name && !isOptional)
  return [...new Set(references.flatMap(({ keys, subPathKeys }) => keys ?? subPathKeys ?? []))]
}

function proposeKeys(
  { model, objects, workloads, responsible }: FixContext,
  link: Link,
): readonly Proposal[] {
  const source = model.readObject(link)
  if (source === undefined || responsible === undefined) return []
  const keys = Object.keys(dataOf(source))
  const missing = listRequiredKeys(objects, link).filter(key => !keys.includes(key))
  const corrections = missing.flatMap(key => {
    const intended = findIntendedName(key, keys)
    const correct = (item: unknown): Fields =>
      textAt(item, 'key') === key ? { ...fieldsOf(item), key: intended } : fieldsOf(item)
    const replace = (mapping: Fields, parent: string): Fields => {
      if (!Object.keys(mapping).some(field => isNameField(link, mapping, parent, field))) return mapping
      return mapping.items ? { ...mapping, items: listAt(mapping, 'items').map(correct) } : correct(mapping)
    }
    return (intended === null ? [] : workloads).map(workload => ({
      label: 'Fix key',
      title: `Read key ${intended} instead of ${key} in ${labelOf(workload)}`,
      change: toUpdate(workload, mapMappings(workload, replace)),
    }))
  })
  if (missing.length === 0 || source.immutable === true) return corrections
  return [
    ...corrections,
    proposeEdit(responsible, 'Add key', `Add ${missing.join(', ')} to ${labelOf(responsible)}`),
  ]
}

/** Corrects the kind or API group of an autoscaler's target, if the API server does not serve it. */
function proposeScaleTarget({ model }: FixContext, autoscaler: KubeObject): readonly Proposal[] {
  const target = referencesOf(autoscaler).find(({ relation }) => relation === 'scales')
  if (target === undefined || model.findKind(target.kind.group, target.kind.kind) !== null) return []
  const scalable = longRunningWorkloads.filter(({ group, kind }) => group === 'apps' && kind !== 'DaemonSet')
  return scalable
    .filter(({ kind }) => kind === target.kind.kind || findIntendedName(target.kind.kind, [kind]))
    .filter(kind => listNames(model, kind, target.namespace).includes(target.name))
    .map(({ kind }) => ({
      label: 'Fix target',
      title: `Point ${labelOf(autoscaler)} at ${kind} ${target.name}`,
      change: toUpdate(
        autoscaler,
        withValue(autoscaler, ['spec', 'scaleTargetRef'], { apiVersion: 'apps/v1', kind, name: target.name }),
      ),
    }))
}
