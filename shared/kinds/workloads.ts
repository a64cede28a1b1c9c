import { at, type KubeObject, listAt, parseApiVersion, textAt } from '#shared/kube/index.ts'
import {
  type GroupKind,
  kinds,
  namespaceOf,
  type Reference,
  type Relation,
  referenceByName,
} from './lookup.ts'

/** The kinds that select Pods by label. */
export const podSelectorKinds: readonly GroupKind[] = [
  kinds.service,
  { group: 'policy', kind: 'PodDisruptionBudget' },
  { group: 'networking.k8s.io', kind: 'NetworkPolicy' },
]

type Usage = Partial<Pick<Reference, 'isOptional' | 'isReadAtStart' | 'subPathKeys'>>

/** Leaves out `.`, and the kubelet's own `..data`. */
const keyPattern = /^(?!\.(\.|$))[\w.-]+$/

function hasSubPath(mount: unknown): boolean {
  return textAt(mount, 'subPath') !== '' || textAt(mount, 'subPathExpr') !== ''
}

/** The objects that a Pod spec references. */
export function podReferences(object: KubeObject, spec: unknown): readonly Reference[] {
  const namespace = namespaceOf(object)
  const references: Reference[] = []
  const add = (
    relation: Relation,
    kind: GroupKind,
    source: unknown,
    field = 'name',
    { isOptional = false, isReadAtStart = relation === 'reads', subPathKeys = [] }: Usage = {},
  ): void => {
    if (source === undefined) return
    const keys = [source, ...listAt(source, 'items')].flatMap(item => textAt(item, 'key') || [])
    const mayBeAbsent = isOptional || at(source, 'optional') === true
    for (const reference of referenceByName(relation, kind, namespace, textAt(source, field), mayBeAbsent))
      references.push({
        ...reference,
        ...(isReadAtStart && { isReadAtStart }),
        ...(keys.length > 0 && { keys }),
        // With `items`, a subPath names the path of an item.
        ...(keys.length === 0 && subPathKeys.length > 0 && { subPathKeys }),
      })
  }
  add('runs on', kinds.node, spec, 'nodeName', { isOptional: true })
  add('runs as', kinds.serviceAccount, spec, 'serviceAccountName', {
    isOptional: textAt(spec, 'serviceAccountName') === 'default',
  })
  // The kubelet only warns about a missing pull Secret.
  for (const secret of listAt(spec, 'imagePullSecrets'))
    add('pulls images with', kinds.secret, secret, 'name', { isOptional: true })
  for (const claim of listAt(spec, 'resourceClaims'))
    add('claims', kinds.resourceClaim, claim, 'resourceClaimName')
  // A StatefulSet's claim template replaces the volume of the same name.
  const claimTemplateNames = listAt(object, 'spec', 'volumeClaimTemplates').map(template =>
    textAt(template, 'metadata', 'name'),
  )
  const containers = ['initContainers', 'containers', 'ephemeralContainers'].flatMap(key => listAt(spec, key))
  const mounts = containers.flatMap(container => listAt(container, 'volumeMounts'))
  const mountsByVolume = Map.groupBy(mounts, mount => textAt(mount, 'name'))
  for (const volume of listAt(spec, 'volumes')) {
    if (claimTemplateNames.includes(textAt(volume, 'name'))) continue
    const volumeMounts = mountsByVolume.get(textAt(volume, 'name')) ?? []
    // The kubelet skips a volume that no container mounts. The scheduler still needs its PVC.
    const usage = { isOptional: volumeMounts.length === 0, isReadAtStart: volumeMounts.some(hasSubPath) }
    const subPathKeys = volumeMounts
      .map(mount => textAt(mount, 'subPath'))
      .filter(path => keyPattern.test(path))
    add('mounts', kinds.configMap, at(volume, 'configMap'), 'name', { ...usage, subPathKeys })
    add('mounts', kinds.secret, at(volume, 'secret'), 'secretName', { ...usage, subPathKeys })
    add('mounts', kinds.volumeClaim, at(volume, 'persistentVolumeClaim'), 'claimName')
    if (object.kind === 'Pod' && at(volume, 'ephemeral') !== undefined)
      add('mounts', kinds.volumeClaim, { name: `${object.metadata.name}-${textAt(volume, 'name')}` })
    const isTokenVolume = textAt(volume, 'name').startsWith('kube-api-access-')
    const sources = listAt(volume, 'projected', 'sources')
    // With several sources, a subPath can come from any of them.
    const sourceUsage = sources.length === 1 ? { ...usage, subPathKeys } : usage
    for (const source of sources) {
      // Every Pod gets the cluster's CA this way, and the control plane restores that ConfigMap.
      if (
        isTokenVolume &&
        /^(kube-root|openshift-service)-ca\.crt$/.test(textAt(source, 'configMap', 'name'))
      )
        continue
      add('mounts', kinds.configMap, at(source, 'configMap'), 'name', sourceUsage)
      add('mounts', kinds.secret, at(source, 'secret'), 'name', sourceUsage)
    }
  }
  for (const container of containers) {
    for (const source of listAt(container, 'envFrom')) {
      add('reads', kinds.configMap, at(source, 'configMapRef'))
      add('reads', kinds.secret, at(source, 'secretRef'))
    }
    for (const variable of listAt(container, 'env')) {
      add('reads', kinds.configMap, at(variable, 'valueFrom', 'configMapKeyRef'))
      add('reads', kinds.secret, at(variable, 'valueFrom', 'secretKeyRef'))
    }
  }
  return references
}

/** The target of a HorizontalPodAutoscaler. */
export function autoscalerReferences(object: KubeObject): readonly Reference[] {
  const target = at(object, 'spec', 'scaleTargetRef')
  const { group } = parseApiVersion(textAt(target, 'apiVersion'))
  return referenceByName(
    'scales',
    { group, kind: textAt(target, 'kind') },
    namespaceOf(object),
    textAt(target, 'name'),
  )
}
