import {
  at,
  type Fields,
  isMapping,
  maxJsonDepth,
  type Resource,
  textAt,
  tryParseJson,
} from '#shared/kube/index.ts'
import { hiddenValueText } from './masks.ts'

export interface SecretField {
  /** `copy` is an annotation that repeats the whole object. */
  readonly type: 'base64' | 'text' | 'copy' | 'token'
  readonly path: readonly (string | number)[]
}

interface Options {
  /** The value belongs to Secrets even if it has no kind, like a patch or the rows of a Table. */
  readonly isSecret?: boolean
  /** Also replaces ConfigMap data, and the data that a Kyverno rule patches into any kind. */
  readonly includeConfigMaps?: boolean
}

/** What a value is a part of. `generate` and `mutate` are the sections of a Kyverno rule. */
type Scope =
  | SecretField['type']
  | 'other'
  | 'secret'
  | 'metadata'
  | 'tokenHolder'
  | 'generate'
  | 'generated'
  | 'mutate'

/** Allows Kyverno's anchors, and ignores case, because a misspelled field still contains the credentials. */
const dataFieldPattern = /^(?:.?\()?(string|binary)?data\)?$/i
const copyAnnotationPattern =
  /\/last-applied(-configuration)?$|^kapp\.k14s\.io\/original$|^objectset\.rio\.cattle\.io\/applied$/
const publicFields: readonly string[] = ['apiVersion', 'kind', 'type', 'immutable']

export function isSecretResource({ group, resource }: Pick<Resource, 'group' | 'resource'>): boolean {
  return group === '' && resource === 'secrets'
}

/**
 * Replaces each Secret value and token at any depth: in lists, custom resources, copies in annotations, and
 * Kyverno rules. Keys stay, and parts without such data keep their identity.
 */
export function replaceSecretData<Value>(
  root: Value,
  replace: (value: unknown, field: SecretField) => unknown,
  options: Options = {},
): Value {
  const path: (string | number)[] = []
  const visitChild = (key: string | number, child: unknown, scope: Scope): unknown => {
    path.push(key)
    const result = path.length > maxJsonDepth ? '(nested too deeply to show)' : visit(child, scope)
    path.pop()
    return result
  }
  const visit = (value: unknown, scope: Scope): unknown => {
    if (value === null || value === undefined) return value
    if (isMapping(value)) {
      let changed: Map<string, unknown> | undefined
      for (const [key, child] of Object.entries(value)) {
        const result = visitChild(
          key,
          child,
          isData(scope) ? scope : getChildScope(value, key, scope, options),
        )
        if (result === child) continue
        changed ??= new Map(Object.entries(value))
        changed.set(key, result)
      }
      return changed === undefined ? value : Object.fromEntries(changed)
    }
    if (isData(scope)) return replace(value, { type: scope, path: [...path] })
    if (!Array.isArray(value)) return value
    const items = value.map((item, index) => visitChild(index, item, scope))
    return items.every((item, index) => item === value[index]) ? value : items
  }
  return visit(root, options.isSecret ? 'secret' : 'other') as Value
}

/** For text that is only read. Where objects are compared, use fingerprints instead. */
export function hideSecretData<Value>(value: Value): Value {
  return replaceSecretData(value, () => hiddenValueText)
}

export function containsSecretData(value: unknown): boolean {
  return replaceSecretData(value, () => null) !== value
}

function isData(scope: Scope): scope is SecretField['type'] {
  return scope === 'base64' || scope === 'text' || scope === 'copy' || scope === 'token'
}

function getChildScope(parent: Fields, key: string, scope: Scope, options: Options): Scope {
  const child = parent[key]
  if (typeof child === 'string' && copyAnnotationPattern.test(key))
    return scope === 'metadata' || containsSecretData(tryParseJson(child)) ? 'copy' : 'other'
  switch (scope) {
    case 'metadata':
      return scope
    case 'tokenHolder':
      return key === 'token' && child !== '' ? 'token' : 'other'
    case 'generate':
      return key === 'data' && hasSecretKind(parent, options) ? 'generated' : scope
    case 'generated':
      return publicFields.includes(key) ? 'other' : (getSecretFieldScope(parent, key) ?? 'text')
    case 'mutate':
      if (key === 'patchesJson6902')
        return /\b(string|binary)?data\b/i.test(JSON.stringify(child)) ? 'text' : 'other'
      return key === 'patchStrategicMerge' ? 'secret' : scope
    default:
      return scope === 'secret' || hasSecretKind(parent, options)
        ? (getSecretFieldScope(parent, key) ?? 'secret')
        : getSectionScope(parent, key, options)
  }
}

/** A kind that is a Kyverno variable can become Secret. */
function hasSecretKind({ kind }: Fields, { includeConfigMaps = false }: Options): boolean {
  return (
    typeof kind === 'string' &&
    (/^secret(list)?$|\{\{/i.test(kind) || (includeConfigMaps && kind === 'ConfigMap'))
  )
}

function getSecretFieldScope(parent: Fields, key: string): Scope | null {
  if (key === 'metadata') return 'metadata'
  // Any value in a JSON Patch can contain Secret data.
  if (key === 'value' && 'op' in parent) return 'text'
  if (!dataFieldPattern.test(key)) return null
  return /string/i.test(key) ? 'text' : 'base64'
}

function getSectionScope(parent: Fields, key: string, options: Options): Scope {
  if (key === 'generate') return key
  if (key === 'mutate') return options.includeConfigMaps || canMutateSecrets(parent) ? key : 'other'
  const isTokenKind = parent.kind === 'TokenRequest' || parent.kind === 'TokenReview'
  return isTokenKind && textAt(parent, 'apiVersion').startsWith('authentication.k8s.io/')
    ? 'tokenHolder'
    : 'other'
}

function canMutateSecrets(rule: Fields): boolean {
  const selection = JSON.stringify([rule.match, at(rule, 'mutate', 'targets')])
  return /"kinds?":\[?[^\]}]*(secret|[*?]|\{\{)/i.test(selection)
}
