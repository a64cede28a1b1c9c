/** `spec.ignore` of a Kustomization, `driftDetection.ignore` of a HelmRelease, and `ignoreDifferences` of an Application. */

import { valueAt, withFieldFrom } from '#shared/diff/index.ts'
import { namespaceOf } from '#shared/kinds/index.ts'
import {
  at,
  type FieldPath,
  isEqual,
  type KubeObject,
  listAt,
  matchesLabels,
  matchesName,
  parseApiVersion,
  parseLabelSelector,
  parsePointer,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import { matchesPattern } from '#shared/manifest/patterns.ts'
import type { Manager } from './manager.ts'

/** The lookup returns null if the result depends on a jq expression. */
export function createIgnoreLookup(
  manager: Manager,
  before: KubeObject,
  after: KubeObject,
  fieldManager: string,
): (path: FieldPath) => boolean | null {
  const rules = findRules(manager, before)
  const read = (field: string): readonly string[] => rules.flatMap(rule => stringsOf(at(rule, field)))
  const pointers = [...read('paths'), ...read('jsonPointers')]
  const isTrusted = read('managedFieldsManagers').includes(fieldManager)
  const expressions = read('jqPathExpressions').map(parseJqPath)
  if (pointers.includes('')) return () => true
  // A pointer can lead into a list that is one field for server-side apply.
  const restored = pointers.reduce<unknown>(
    (object, pointer) => withFieldFrom(object, before, resolvePointer(pointer, [before, after])),
    after,
  )
  return path => {
    if (isTrusted && valueAt(after, path) !== undefined) return true
    if (isEqual(valueAt(restored, path), valueAt(before, path))) return true
    const matches = expressions.filter(({ segments }) =>
      segments.slice(0, path.length).every((segment, index) => segment === '[]' || segment === path[index]),
    )
    if (matches.length === 0) return false
    return matches.some(({ segments, isComplete }) => isComplete && segments.length <= path.length) || null
  }
}

function findRules({ kind, object: delivery }: Manager, object: KubeObject): readonly unknown[] {
  const spec = at(delivery, 'spec')
  if (kind === 'Application')
    return listAt(spec, 'ignoreDifferences').filter(rule => matchesArgoRule(rule, object))
  const rules = listAt(kind === 'HelmRelease' ? at(spec, 'driftDetection') : spec, 'ignore')
  return rules.filter(rule => matchesFluxTarget(at(rule, 'target'), object))
}

function matchesArgoRule(rule: unknown, object: KubeObject): boolean {
  return (
    matchesName(textAt(rule, 'group'), parseApiVersion(object.apiVersion).group) &&
    matchesName(textAt(rule, 'kind'), object.kind) &&
    ['name', 'namespace'].every(field =>
      ['', textAt(object, 'metadata', field)].includes(textAt(rule, field)),
    )
  )
}

/** Source: fluxcd/pkg, ssa/jsondiff/selector.go. */
function matchesFluxTarget(target: unknown, object: KubeObject): boolean {
  const { name, labels, annotations } = object.metadata
  const identity = {
    ...parseApiVersion(object.apiVersion),
    kind: object.kind,
    name,
    namespace: namespaceOf(object),
  }
  return (
    Object.entries(identity).every(([field, value]) =>
      matchesPattern(`^(?:${textAt(target, field) || '.*'})$`, value),
    ) &&
    Object.entries({ labelSelector: labels, annotationSelector: annotations }).every(([field, values]) => {
      const parsed = parseLabelSelector(textAt(target, field))
      return parsed.ok && matchesLabels(parsed.selector, values)
    })
  )
}

function resolvePointer(pointer: string, objects: readonly KubeObject[]): FieldPath {
  const path: (string | number)[] = []
  for (const segment of parsePointer(pointer)) {
    const isIndex = /^\d+$/.test(segment) && objects.some(object => Array.isArray(valueAt(object, path)))
    path.push(isIndex ? Number(segment) : segment)
  }
  return path
}

/** Reads the leading field names and `[]` of an expression. The rest can only select less, unless it has alternatives. */
function parseJqPath(expression: string): {
  readonly segments: readonly string[]
  readonly isComplete: boolean
} {
  const text = expression.trim()
  const matches = /,|\/\//.test(text)
    ? []
    : [...text.matchAll(/(?:\.(\w+)|\."([^"\\]*)"|\.?\["([^"\\]*)"\]|\[\])\??/gy)]
  return {
    segments: matches.map(match => match[1] ?? match[2] ?? match[3] ?? '[]'),
    isComplete: text !== '' && matches.map(([match]) => match).join('') === text,
  }
}
