import type { CommandTarget } from '#shared/commands/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'

/** The authentication method, determined from the kubeconfig without running any plugin. */
export type AuthMethod =
  | { readonly type: 'clientCertificate' }
  | { readonly type: 'token' }
  | { readonly type: 'tokenFile' }
  | { readonly type: 'exec'; readonly command: string }
  | { readonly type: 'oidc' }
  | { readonly type: 'basic' }
  | { readonly type: 'none' }

/** A kubeconfig context, without credentials. The CLI prints it as JSON, so field names must stay stable. */
export interface ContextEntry {
  readonly id: ContextId
  /** The name in the kubeconfig. Commands, links and exports use it. */
  readonly name: string
  /** The name to show: `shortName`, followed by `subtitle` if another context has the same short name. */
  readonly label: string
  /** The user-defined alias, or the cluster part of a generated name. */
  readonly shortName?: string
  /** Distinguishes contexts with the same short name. Defaults to provider, region and account. */
  readonly subtitle?: string
  readonly initials?: string
  /** The kubeconfig path, the snapshot's paths, or `sample`. */
  readonly source: string
  readonly origin: 'kubeconfig' | 'sample' | 'snapshot'
  readonly cluster: string
  readonly server: string
  readonly user: string
  readonly signIn: AuthMethod
  /** The context's default namespace; empty if unset. */
  readonly namespace: string
  readonly isCurrent: boolean
  readonly isReadOnly: boolean
  /** If unreadable settings make the context read-only, explains the problem and how to fix it. */
  readonly readOnlyReason?: string
  /** Alternate IDs for a symlinked kubeconfig: its real path and any paths marked read-only. */
  readonly aliases?: readonly ContextId[]
  /** A palette index (0–11), set by the user or derived from the name. Differs for duplicate names. */
  readonly color: number
  /** Milliseconds since the epoch; absent when never opened. */
  readonly lastOpened?: number
  /** Entries that came from another file of KUBECONFIG, e.g. `user "dev" comes from /home/me/b.yaml`. */
  readonly mergeNotes: readonly string[]
  /**
   * True until the user approves a risky context: one that sends credentials from one file to a server from
   * another, or an added or pasted kubeconfig that runs a command.
   */
  readonly needsConsent: boolean
  /** The consent prompt. Remains set after approval. */
  readonly consentPrompt?: string
  /** Why the entry cannot be opened; absent when it can. */
  readonly problem?: AppErrorBody
}

export interface KubeconfigFile {
  readonly path: string
  readonly from: 'KUBECONFIG' | 'default' | 'added' | 'pasted'
  /** The number of contexts in the file. */
  readonly contexts: number
  readonly problem?: AppErrorBody
}

export interface ContextList {
  readonly contexts: readonly ContextEntry[]
  readonly files: readonly KubeconfigFile[]
  /** Set to kubectl's current-context if no kubeconfig defines that context. */
  readonly missingCurrent?: string
  /** The login shell failed or timed out, so the contexts in its KUBECONFIG may be missing. */
  readonly hasShellFailed?: boolean
}

export type SessionPhase = 'closed' | 'connecting' | 'ready' | 'loginNeeded' | 'unreachable'

/** A part of a kubeconfig entry, used to report changes. */
export type EntryPart =
  | 'server'
  | 'certificate authority'
  | 'proxy'
  | 'user'
  | 'credentials'
  | 'namespace'
  | 'other fields'

/**
 * A change to an open context's kubeconfig entry. A change that would redirect the connection is not applied
 * until the user confirms it.
 */
export type EntryChange = { /** Milliseconds since the epoch. */ readonly since: number } & (
  | /** New credentials for the same server, already in use. */
  { readonly type: 'applied'; readonly parts: readonly EntryPart[] }
  /** The connection uses the old entry until the context is reopened. */
  | { readonly type: 'changed'; readonly parts: readonly EntryPart[] }
  /** The entry was removed or renamed. `entry` is its last known state. */
  | { readonly type: 'gone'; readonly entry: ContextEntry; readonly renamedTo?: ContextId }
  /** The entry exists but is invalid. */
  | { readonly type: 'broken'; readonly reason: AppErrorBody }
)

/** The API server is reachable, but is returning errors or throttling requests. */
export interface SessionDegradation {
  /** When it began, in milliseconds since the epoch. */
  readonly since: number
  /** The most recent error. */
  readonly reason: AppErrorBody
  /** The retry time that the server requested, if any. */
  readonly retryAt: number | null
}

export interface SessionState {
  readonly context: ContextId
  readonly phase: SessionPhase
  /** Set in every phase except `ready` and `closed`. */
  readonly reason?: AppErrorBody
  /** Milliseconds since the epoch at which this phase began. */
  readonly since: number
  /** When live updates stopped. Unlike `since`, retries do not reset it. Absent while `ready`. */
  readonly lostAt?: number
  /** gitVersion of the server, e.g. `v1.36.3`. */
  readonly serverVersion?: string
  /** Set if part of a snapshot was unreadable, so any list may be incomplete. */
  readonly snapshotError?: AppErrorBody | undefined
  readonly partialLists?: PartialLists | undefined
  /** The username from SelfSubjectReview, if available. */
  readonly userName?: string
  /** Set only in the `ready` phase. */
  readonly degradation?: SessionDegradation
  /** Absent if the entry has not changed since the context was opened. */
  readonly entryChange?: EntryChange
  /** Milliseconds by which the API server's clock is ahead (negative: behind). Absent below a minute. */
  readonly clockSkewMs?: number
}

export const contexts = {
  'contexts.list': stateStream<ContextList>()(noParams, noParams),
  'contexts.sessions': stateStream<readonly SessionState[]>()(noParams, noParams),
  /** Starts connecting and returns immediately. `contexts.sessions` reports progress. */
  'contexts.open': method<null>()(z.strictObject({ context: contextId })),
  'contexts.close': method<null>()(z.strictObject({ context: contextId })),
  /** Drops the connection state and tries again now. */
  'contexts.retry': method<null>()(z.strictObject({ context: contextId })),
  /** How a suggested command selects the context. */
  'commands.target': method<CommandTarget | null>()(z.strictObject({ context: contextId })),
  'contexts.consent': method<null>()(z.strictObject({ context: contextId })),
  'contexts.addPath': method<null>()(z.strictObject({ path: z.string().min(1).max(4096) })),
  'contexts.removePath': method<null>()(z.strictObject({ path: z.string().min(1).max(4096) })),
  /** Saves a pasted kubeconfig in Gatehouse's data folder and adds its contexts. */
  'contexts.paste': method<null>()(z.strictObject({ text: z.string().max(4_000_000) })),
}

/** Why lists in an intact snapshot may lack objects, by `group/resource`. The key `*` applies to all lists. */
export type PartialLists = Readonly<Record<string, AppErrorBody>>
