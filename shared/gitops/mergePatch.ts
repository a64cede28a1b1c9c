/** Builds strategic merge patches for kustomize. They use no list index, because the source's lists can differ. */

import { valueAt } from '#shared/diff/index.ts'
import { kindOf } from '#shared/kinds/index.ts'
import {
  at,
  type FieldPath,
  type Fields,
  fieldsOf,
  getItemKey,
  isEqual,
  isMapping,
  type KubeObject,
  omitUndefined,
  ownValue,
} from '#shared/kube/index.ts'
import { type FieldOrigin, toContent } from './fields.ts'

/** Kustomize merges these lists in the kinds of its bundled schema, and replaces all others. */
const mergeKeys: Readonly<Record<string, string>> = {
  containers: 'name',
  initContainers: 'name',
  env: 'name',
  volumes: 'name',
  imagePullSecrets: 'name',
  secrets: 'name',
  webhooks: 'name',
  volumeMounts: 'mountPath',
  volumeDevices: 'devicePath',
  hostAliases: 'ip',
}
/** These have two keys, one of which the source may omit, so the patch replaces them. */
const compoundKeyLists = ['ports', 'topologySpreadConstraints']

interface PatchContext {
  readonly hasSchema: boolean
  readonly originOf: (path: FieldPath) => FieldOrigin
}

/** Returns undefined if the source needs no change. */
export function createMergePatch(
  before: KubeObject,
  after: KubeObject,
  originOf: PatchContext['originOf'],
): Fields | undefined {
  const { group, kind } = kindOf(before)
  const hasSchema =
    ['', 'apps', 'batch'].includes(group) || /^(Validating|Mutating)WebhookConfiguration$/.test(kind)
  return diffMappings(toContent(before), toContent(after), [], { hasSchema, originOf })
}

function isInSource(path: FieldPath, { originOf }: PatchContext): boolean {
  const { isDeclared, isEdited } = originOf(path)
  return isDeclared ?? !isEdited
}

function diffMappings(
  before: unknown,
  after: unknown,
  path: FieldPath,
  context: PatchContext,
): Fields | undefined {
  const entries = Object.keys({ ...fieldsOf(before), ...fieldsOf(after) })
    .map(
      field => [field, diffValues(at(before, field), at(after, field), [...path, field], context)] as const,
    )
    .filter(([field, value]) => value !== undefined && field !== 'kubectl.kubernetes.io/restartedAt')
  return entries.length === 0 ? undefined : Object.fromEntries(entries)
}

function diffValues(before: unknown, after: unknown, path: FieldPath, context: PatchContext): unknown {
  if (isEqual(before, after)) return undefined
  if (after === undefined) return null
  if (isMapping(before) && isMapping(after)) return diffMappings(before, after, path, context)
  if (!context.hasSchema || !Array.isArray(before) || !Array.isArray(after)) return after
  const field = String(path.at(-1))
  const key = ownValue(mergeKeys, field)
  if (key !== undefined) return diffItems(before, after, key, path, context)
  if (!compoundKeyLists.includes(field)) return after
  const isAllocated = (nodePort: unknown): boolean => {
    const element = getItemKey(
      before.find(item => at(item, 'nodePort') === nodePort),
      ['port', 'protocol'],
      new Map(),
    )
    return element !== null && !isInSource([...path, element, 'nodePort'], context)
  }
  return [
    ...after.map(item =>
      isAllocated(at(item, 'nodePort')) ? omitUndefined({ ...fieldsOf(item), nodePort: undefined }) : item,
    ),
    { $patch: 'replace' },
  ]
}

function diffItems(
  before: readonly unknown[],
  after: readonly unknown[],
  key: string,
  path: FieldPath,
  context: PatchContext,
): readonly unknown[] | undefined {
  const locate = (item: unknown): FieldPath => [{ key: [[key, String(at(item, key))]] }]
  const items = after.flatMap(item => {
    const [old, itemPath] = [valueAt(before, locate(item)), [...path, ...locate(item)]]
    // An injected item would become an incomplete one in the source.
    if (old !== undefined && !isInSource(itemPath, context)) return []
    return { id: { [key]: at(item, key) }, patch: diffMappings(old, item, itemPath, context) }
  })
  const deletions = before
    .filter(
      item => valueAt(after, locate(item)) === undefined && isInSource([...path, ...locate(item)], context),
    )
    .map(item => ({ [key]: at(item, key), $patch: 'delete' }))
  // Kustomize moves the items of a patch to the front. Naming the earlier ones keeps the order.
  const leading = items.slice(0, items.findLastIndex(({ patch }) => patch !== undefined) + 1)
  const patches = [...leading.map(({ id, patch }) => ({ ...id, ...patch })), ...deletions]
  return patches.length === 0 ? undefined : patches
}
