/** What a case consists of. Recordings store these types as JSON. */
import type { KubeObject } from '#shared/kube/index.ts'

export interface Reference {
  readonly apiVersion: string
  readonly kind: string
  readonly namespace?: string | null
  readonly name: string
}

export type EditOperation = 'misspell' | 'remove' | 'zero' | 'enlarge' | 'add'

export interface Change {
  readonly operation: EditOperation | 'restrict' | 'delete' | 'drain'
  readonly target: Reference
  /** The edited field, such as `spec/ports/0/name`. */
  readonly field?: string
  readonly value?: unknown
  /** What to apply. Empty for a deletion or drain. */
  readonly manifests: readonly KubeObject[]
}

export interface Symptom {
  readonly type:
    | 'rollout'
    | 'endpoints'
    | 'route'
    | 'write'
    | 'api'
    | 'scale'
    | 'eviction'
    | 'deletion'
    | 'growth'
  readonly object: Reference
  readonly evidence: string
}

export interface Harm extends Symptom {
  readonly when: 'now' | 'later'
}

export interface Case {
  readonly id: string
  readonly change: Change
  /** Earlier draws that the API server rejected, or that changed nothing. */
  readonly discardedDraws: number
  /** Null if the cluster did not settle, so the outcome is unknown. */
  readonly harms: readonly Harm[] | null
}

export function referenceTo({ apiVersion, kind, metadata: { namespace, name } }: KubeObject): Reference {
  return { apiVersion, kind, ...(namespace && { namespace }), name }
}

export function isSameObject(a: Reference, b: Reference): boolean {
  return a.kind === b.kind && a.name === b.name && (a.namespace ?? '') === (b.namespace ?? '')
}

export function describeChange({ operation, target, field, value }: Change): string {
  return [operation, `${target.kind}/${target.name}`, field, JSON.stringify(value)?.slice(0, 120)]
    .filter(Boolean)
    .join(' ')
}

export function describeHarm({ when, type, object }: Harm): string {
  return `${when} ${type} ${object.kind}/${object.name}`
}
