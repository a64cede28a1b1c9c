/** One copy of the fixture. Each case has its own namespaces, nodes and API groups, so cases can run at once. */
import { at, type KubeObject, listAt } from '#shared/kube/index.ts'
import type { Reference } from './case.ts'

export interface Copy {
  readonly id: string
  readonly appNamespace: string
  readonly systemNamespace: string
  readonly nodes: readonly string[]
  /** The webhook must also admit its own Pods. */
  readonly isSelfDependent: boolean
}

export const copyLabel = 'example.com/tenant'

/** @param slot The copy's position in its cluster. `node-1` runs the shared Pods. */
export function createCopy(slot: number, isSelfDependent = false): Copy {
  const id = `tenant${String(slot).padStart(2, '0')}`
  const nodes = [2, 3].map(offset => `node-${2 * slot + offset}`)
  return { id, appNamespace: `${id}-shop`, systemNamespace: `${id}-system`, nodes, isSelfDependent }
}

export function belongsTo(
  { id, nodes }: Copy,
  { namespace, name }: Pick<Reference, 'namespace' | 'name'>,
): boolean {
  return (namespace || name).includes(id) || nodes.includes(name)
}

/** Leaves out the objects of the other copies. */
export function selectOwnObjects(
  objects: readonly KubeObject[],
  copies: readonly Copy[],
  own: Copy,
): readonly KubeObject[] {
  return objects.filter(item => copies.every(copy => copy.id === own.id || !belongsTo(copy, item.metadata)))
}

/** False if a webhook or policy would match the requests of other copies. */
export function isIsolated({ id }: Copy, manifest: KubeObject): boolean {
  const matchers =
    manifest.kind === 'ValidatingAdmissionPolicy'
      ? [at(manifest, 'spec', 'matchConstraints')]
      : listAt(manifest, 'webhooks')
  return matchers.every(matcher => at(matcher, 'namespaceSelector', 'matchLabels', copyLabel) === id)
}
