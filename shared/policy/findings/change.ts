import type { FindingObject, FixDiff, FixOperation } from '#shared/admission/findings/types.ts'
import { printYaml, withoutServerFields } from '#shared/diff/index.ts'
import {
  at,
  formatPointer,
  guessResourceName,
  isMapping,
  type KubeObject,
  mapValues,
  parseApiVersion,
  parsePointer,
} from '#shared/kube/index.ts'
import { hideSecretData } from '#shared/secrets/index.ts'

/** Unchanged strings longer than this are truncated. */
const maxUnchangedLength = 240

/**
 * Renders a patch as YAML before and after. Unchanged entries of the enclosing lists are omitted, because a
 * webhook configuration can have hundreds.
 */
export function createFixDiff(
  target: FindingObject,
  resource: KubeObject,
  operations: readonly FixOperation[],
): FixDiff {
  const paths = operations.map(({ path }) => parsePointer(path))
  const before = withoutServerFields(resource)
  const after = operations.reduce<unknown>(
    (value, operation) => applyOperation(value, parsePointer(operation.path), operation),
    before,
  )
  return {
    object: target,
    before: printYaml(hideSecretData(toExcerpt(before, paths))),
    after: printYaml(hideSecretData(toExcerpt(after, paths))),
    operations,
  }
}

/** Returns the diff for creating an object. */
export function createObjectDiff(object: KubeObject): FixDiff {
  const { group, version } = parseApiVersion(object.apiVersion)
  const resource = { group, version, resource: guessResourceName(object.kind) }
  const { name, namespace = '' } = object.metadata
  return {
    object: { kind: object.kind, ref: { resource, namespace, name } },
    before: '',
    after: printYaml(object),
    operations: [{ op: 'add', path: '', value: object }],
  }
}

export const jsonPointer = (...path: readonly (string | number)[]): string => formatPointer(path)

function applyOperation(value: unknown, path: readonly string[], operation: FixOperation): unknown {
  const [segment = '', ...rest] = path
  if (Array.isArray(value)) {
    const index = segment === '-' ? value.length : Number(segment)
    if (rest.length > 0)
      return index < value.length ? value.with(index, applyOperation(value[index], rest, operation)) : value
    if (operation.op === 'add') return value.toSpliced(index, 0, operation.value)
    if (operation.op === 'remove') return value.toSpliced(index, 1)
    return value.with(index, operation.value)
  }
  const entries = new Map(Object.entries(isMapping(value) ? value : {}))
  if (rest.length > 0) entries.set(segment, applyOperation(entries.get(segment), rest, operation))
  else if (operation.op === 'remove') entries.delete(segment)
  else entries.set(segment, operation.value)
  return Object.fromEntries(entries)
}

/** Trims a value to the parts that are relevant to the changes at `paths`. */
function toExcerpt(value: unknown, paths: readonly (readonly string[])[]): unknown {
  if (typeof value === 'string') return truncateIfUnchanged(value, paths.length > 0)
  if (Array.isArray(value)) {
    const changedIndexes = new Set(paths.filter(path => path.length > 1).map(path => Number(path[0])))
    // Omit unchanged items only if every path points inside a different item.
    const showAll = paths.length === 0 || changedIndexes.size < paths.length
    const indexes = showAll ? value.keys() : [...changedIndexes].sort((a, b) => a - b)
    return [...indexes].flatMap(index =>
      index < value.length ? [toExcerpt(value[index], childPaths(paths, String(index)))] : [],
    )
  }
  if (!isMapping(value)) return value
  return mapValues(value, (field, name) => toExcerpt(field, childPaths(paths, name)))
}

function childPaths(paths: readonly (readonly string[])[], segment: string): readonly (readonly string[])[] {
  return paths.filter(([first]) => first === segment).map(path => path.slice(1))
}

function truncateIfUnchanged(text: string, isChanged: boolean): string {
  if (isChanged || text.length <= maxUnchangedLength) return text
  return `${text.slice(0, 40)}… (${text.length.toLocaleString('en')} characters)`
}

/** Returns an `add` or `replace` operation, depending on whether the field exists. */
export function setFieldOperation(
  resource: unknown,
  path: readonly (string | number)[],
  value: unknown,
): FixOperation {
  return { op: valueAt(resource, path) === undefined ? 'add' : 'replace', path: jsonPointer(...path), value }
}

export function valueAt(object: unknown, path: readonly (string | number)[]): unknown {
  return path.reduce<unknown>(
    (value, segment) => (Array.isArray(value) ? value[Number(segment)] : at(value, String(segment))),
    object,
  )
}
