import { apiVersionOf, type GroupVersionKind, type JsonObject, parseApiVersion } from '#shared/kube/index.ts'
import { DecodeError, type Fields, readStruct } from './read.ts'
import { convertHpaToV1, convertHpaToV2 } from './rules/index.ts'
import { findStructName, type GoType, getStruct } from './table.ts'
import { writeJson, writeStruct } from './write.ts'

type Convert = (fields: Fields) => void

/** Maps core/v1 Event field names to their events.k8s.io/v1 names. */
const eventFields: readonly (readonly [string, string])[] = [
  ['involvedObject', 'regarding'],
  ['message', 'note'],
  ['reportingComponent', 'reportingController'],
  ['source', 'deprecatedSource'],
  ['firstTimestamp', 'deprecatedFirstTimestamp'],
  ['lastTimestamp', 'deprecatedLastTimestamp'],
  ['count', 'deprecatedCount'],
]

const renameAll =
  (names: readonly (readonly [string, string])[]): Convert =>
  fields => {
    for (const [from, to] of names) {
      const value = fields[from]
      if (value === undefined) continue
      fields[to] = value
      delete fields[from]
    }
  }

/** Keyed by source and target struct name. */
const conversions: ReadonlyMap<string, Convert> = new Map<string, Convert>([
  ['HorizontalPodAutoscaler@autoscaling/v1 HorizontalPodAutoscaler@autoscaling/v2', convertHpaToV2],
  [
    'HorizontalPodAutoscaler@autoscaling/v2 HorizontalPodAutoscaler@autoscaling/v1',
    fields => convertHpaToV1(fields, writeJson),
  ],
  ['Event@core/v1 Event@events/v1', renameAll(eventFields)],
  [
    'Event@events/v1 Event@core/v1',
    renameAll(eventFields.map(([coreName, eventsName]) => [eventsName, coreName])),
  ],
])

const innermostTypeOf = (type: GoType): GoType => ('element' in type ? innermostTypeOf(type.element) : type)
const typeSignature = (type: GoType): string =>
  'element' in type ? `${type.kind} ${typeSignature(type.element)}` : type.kind

/** Whether two structs have the same fields recursively, ignoring defaults. */
function isSameShape(
  leftName: string,
  rightName: string,
  ancestors: ReadonlySet<string> = new Set(),
): boolean {
  if (leftName === rightName || ancestors.has(leftName)) return true
  const [left, right] = [getStruct(leftName).fields, getStruct(rightName).fields]
  const visited = new Set([...ancestors, leftName])
  return (
    left.length === right.length &&
    left.every((field, i) => {
      const rightField = right[i]
      if (rightField?.name !== field.name || typeSignature(field.type) !== typeSignature(rightField.type))
        return false
      const [leftType, rightType] = [innermostTypeOf(field.type), innermostTypeOf(rightField.type)]
      if (leftType.kind !== 'struct' || rightType.kind !== 'struct') return true
      return isSameShape(leftType.name, rightType.name, visited)
    })
  )
}

/**
 * Converts an object to another API version without reapplying defaults. Supports HPAs, Events, and versions
 * with identical fields. Returns null if the conversion is unsupported or decoding fails.
 */
export function convertBuiltIn(object: JsonObject, to: GroupVersionKind): JsonObject | null {
  const { apiVersion, kind } = object
  if (typeof apiVersion !== 'string' || typeof kind !== 'string' || kind !== to.kind) return null
  const source = findStructName(apiVersion, kind)
  const target = findStructName(apiVersionOf(to), to.kind)
  if (source === undefined || target === undefined) return null
  const convert = conversions.get(`${source} ${target}`)
  if (
    convert === undefined &&
    (parseApiVersion(apiVersion).group !== to.group || !isSameShape(source, target))
  )
    return null
  try {
    const fields = readStruct(object, getStruct(source))
    if (source !== target) convert?.(fields)
    fields.apiVersion = apiVersionOf(to)
    return writeStruct(fields, getStruct(target), { withDefaults: false, assumptions: new Set() })
  } catch (error) {
    if (error instanceof DecodeError || error instanceof RangeError) return null
    throw error
  }
}
