import type { ObjectPath, Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { kindInfo, kindOf } from '#shared/kinds/index.ts'
import { at, type KubeObject, textAt } from '#shared/kube/index.ts'
import type { ComparedStep } from './comparison.ts'

/** The fields that made a step fail, from its failed expressions or its validation errors. */
export function findOffendingFields({
  step,
  predicted,
}: Omit<ComparedStep, 'index' | 'differs'>): readonly ObjectPath[] {
  if (step.isNotReached === true || !['denied', 'warned', 'audited', 'error'].includes(step.outcome))
    return []
  // Dry-run steps do not include causes, so fall back to the predicted ones.
  const causes = step.status?.causes ?? predicted?.status?.causes ?? []
  return [
    ...(step.evidence ?? []).flatMap(({ paths }) => paths),
    ...causes.flatMap(({ field }) => (field ? [parseFieldPath(field)] : [])),
  ]
}

/** Parses a path in an API server message, such as `spec.containers[0].resources.limits[nvidia.com/gpu]`. */
function parseFieldPath(field: string): ObjectPath {
  return [...field.matchAll(/\[(\d+)\]|\[([^\]]*)\]|[^.[]+/g)].map(([name, index, key]) =>
    index === undefined ? (key ?? name) : Number(index),
  )
}

function getChild(value: unknown, key: string | number): unknown {
  return Array.isArray(value) ? value[Number(key)] : at(value, String(key))
}

/** The longest prefix of a path that exists in an object. */
export function getExistingPrefix(object: unknown, path: ObjectPath): ObjectPath {
  let value = object
  const missingIndex = path.findIndex(key => {
    value = getChild(value, key)
    return value === undefined || value === null
  })
  return missingIndex < 0 ? path : path.slice(0, missingIndex)
}

/** Translates a path between two versions of an object. Null if it leads into a list item that `to` lacks. */
function translatePath(path: ObjectPath, from: unknown, to: unknown): ObjectPath | null {
  const [key, ...rest] = path
  if (key === undefined) return []
  const item = getChild(from, key)
  let targetKey = key
  if (typeof key === 'number' && item !== undefined) {
    const name = textAt(item, 'name')
    if (!Array.isArray(to)) return null
    if (name !== '' && textAt(to[key], 'name') !== name)
      targetKey = to.findIndex(candidate => textAt(candidate, 'name') === name)
    if (getChild(to, targetKey) === undefined) return null
  }
  const translatedRest = translatePath(rest, item, getChild(to, targetKey))
  return translatedRest && [targetKey, ...translatedRest]
}

/**
 * Maps a field of a traced object, or of a workload's Pod, to a version of the submitted object.
 * Null if the field is in a list item that admission added, such as a sidecar container.
 * @param source `trace` or `trace.pods`
 */
export function mapField(path: ObjectPath, source: Trace, trace: Trace, object: unknown): ObjectPath | null {
  if (source === trace) return translatePath(path, source.objects.at(-1), object)
  const templatePath = kindInfo(kindOf(object as KubeObject)).podTemplate
  if (templatePath === undefined || (path[0] !== 'spec' && path[0] !== 'metadata')) return null
  const pathInTemplate = translatePath(path, source.objects.at(-1), at(object, ...templatePath))
  return pathInTemplate && [...templatePath, ...pathInTemplate]
}

/** A field to mark in the YAML. */
export interface FieldMark {
  readonly path: ObjectPath
  readonly step: TraceStep
}
