import { isMapping, isScalar, type KubeObject, quantityToNumber } from '#shared/kube/index.ts'
import type { MergeSchema } from './mergeSchema.ts'
import { definedKeys, printYaml } from './yaml.ts'

/** Serializes a value for equality checks, ignoring key order. Iterative, so any depth is safe. */
export function canonicalize(root: unknown): string {
  let text = ''
  for (const stack = [root]; stack.length > 0; ) {
    const value = stack.pop()
    if (Array.isArray(value)) {
      text += `[${value.length},`
      for (const item of value) stack.push(item)
    } else if (isMapping(value)) {
      const names = definedKeys(value).sort()
      text += `{${names.length},`
      for (const name of names) stack.push(value[name], name)
    } else text += `${JSON.stringify(value ?? null)},`
  }
  return text
}

/** Whether two scalars differ only in notation, such as `500m` and `0.5`, or `80` and `"80"`. */
export function isEquivalentScalar(a: unknown, b: unknown, { equality }: MergeSchema): boolean {
  if (equality === 'text' || !isScalar(a) || !isScalar(b)) return false
  if (String(a) === String(b)) return true
  if (equality !== 'quantity') return false
  // Round to 15 digits, because `700m` and `0.7` parse to different doubles.
  const [left, right] = [a, b].map(value => quantityToNumber(String(value))?.toPrecision(15))
  return left !== undefined && left === right
}

const serverMetadataKeys: ReadonlySet<string> = new Set([
  'managedFields',
  'resourceVersion',
  'generation',
  'uid',
  'creationTimestamp',
  'selfLink',
])
const ignoredAnnotations: ReadonlySet<string> = new Set([
  'kubectl.kubernetes.io/last-applied-configuration',
  'deployment.kubernetes.io/revision',
])

/** Removes fields set by the API server or controllers, including status. */
export function withoutServerFields(object: KubeObject): KubeObject {
  const { status: _status, ...rest } = object
  if (!isMapping(object.metadata)) return rest as KubeObject
  const metadata = Object.fromEntries(
    Object.entries(object.metadata).filter(([name]) => !serverMetadataKeys.has(name)),
  )
  if (isMapping(metadata.annotations)) {
    const annotations = Object.entries(metadata.annotations).filter(([name]) => !ignoredAnnotations.has(name))
    if (annotations.length > 0) metadata.annotations = Object.fromEntries(annotations)
    else delete metadata.annotations
  }
  return { ...rest, metadata } as unknown as KubeObject
}

/** Like `withoutServerFields`, but keeps status. */
export function withoutServerMetadata(object: KubeObject): KubeObject {
  const { status } = object
  return { ...withoutServerFields(object), ...(status === undefined ? {} : { status }) }
}

export function printForDiff(object: KubeObject | null): string {
  return object === null ? '' : printYaml(withoutServerMetadata(object))
}
