import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import type { KubeObject } from '#shared/kube/index.ts'
import type { ScriptedResponse } from '../cluster/harness/index.ts'

/** An admission test case: requests and the API server's expected behavior. */
export interface AdmissionCase {
  readonly id: string
  /** The webhook that the case needs: `S` for one that responds, `T` for an unreachable one, `R` for none. */
  readonly class: string
  /** A description of the behavior under test. */
  readonly text: string
  readonly note?: string
  readonly variants: readonly Variant[]
}

/** A set of objects and the requests to run against them. */
export interface Variant {
  readonly id: string
  readonly setup: readonly KubeObject[]
  /** API paths to poll after setup, until each returns the given status code. */
  readonly wait?: readonly { readonly path: string; readonly code: number }[]
  /** Scripted webhook responses, keyed by the last segment of the webhook's path. */
  readonly webhookAnswers?: Readonly<Record<string, ScriptedResponse>>
  readonly requests: readonly CaseRequest[]
}

export interface CaseRequest {
  readonly id: string
  readonly operation:
    | 'create'
    | 'update'
    | 'patch'
    | 'apply'
    | 'delete'
    | 'deletecollection'
    | 'connect'
    | 'get'
    | 'list'
  readonly group: string
  readonly version: string
  readonly resource: string
  readonly subresource?: string
  readonly namespace?: string
  readonly name?: string
  readonly object?: KubeObject
  /** A JSON merge patch. */
  readonly patch?: unknown
  /** Merged into the stored object, which is then sent with PUT. */
  readonly replaceFrom?: unknown
  readonly dryRun?: boolean
  readonly as?: { readonly user: string; readonly groups?: readonly string[] }
  readonly query?: Readonly<Record<string, string>>
  /** Objects to write before the request. */
  readonly before?: readonly KubeObject[]
  /** Maximum attempts, for outcomes that depend on a nondeterministic order. */
  readonly tries?: number
  /** The policy kind to touch before each attempt, which makes the API server reorder its policies. */
  readonly recompute?: string
  readonly expect: Expectation
}

export interface Expectation {
  /** `dropped`: the server closes the connection without responding. */
  readonly outcome: 'called' | 'notCalled' | 'allowed' | 'rejected' | 'dropped'
  readonly code?: number
  readonly reason?: string
  readonly message?: readonly string[]
  readonly notMessage?: readonly string[]
  readonly messageEquals?: string
  readonly warnings?: readonly string[]
  readonly warningCount?: number
  /** Maps an annotation key prefix to a substring of its value, or to `<absent>`. */
  readonly audit?: Readonly<Record<string, string>>
  readonly causes?: readonly unknown[]
  readonly object?: unknown
  /** Expected webhook calls in order, each a name or a partial AdmissionRequest. */
  readonly calls?: readonly (string | Readonly<Record<string, unknown>>)[]
}

const folder = join(import.meta.dirname, '../cases/admission')

/** Reads the case files in `test/cases/admission/<suite>`, sorted by name. */
export function readCases(suite: 'core' | 'own'): readonly AdmissionCase[] {
  return readdirSync(join(folder, suite))
    .filter(name => name.endsWith('.yaml'))
    .sort()
    .map(name => parse(readFileSync(join(folder, suite, name), 'utf8')) as AdmissionCase)
}

/** Placeholders for the webhook server in case files. */
export const hookUrl = `$${'{HOOK}'}`
export const hookCaBundle = `$${'{HOOK_CA}'}`

export interface HookEndpoint {
  readonly url: string
  /** Base64-encoded. */
  readonly caBundle: string
}

/** Substitutes the webhook server's URL and CA bundle for their placeholders. */
export function withHook<T>(template: T, { url, caBundle }: HookEndpoint): T {
  const text = JSON.stringify(template).replaceAll(hookCaBundle, caBundle).replaceAll(hookUrl, url)
  return JSON.parse(text) as T
}
