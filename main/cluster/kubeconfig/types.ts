import type { ReadonlyObservable } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ContextEntry, ContextList } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

/** A certificate or key, as inline base64 or an absolute file path. */
export type TlsMaterial =
  | { readonly type: 'data'; readonly base64: string }
  | { readonly type: 'file'; readonly path: string; readonly rawPath: string }

export interface TlsConfig {
  readonly ca?: TlsMaterial
  /** Overrides the server's host name for SNI and certificate verification. */
  readonly serverName: string
  readonly insecure: boolean
}

export interface ExecPlugin {
  readonly apiVersion: string
  /** A relative path that contains a slash is already resolved against the kubeconfig's folder. */
  readonly command: string
  readonly args: readonly string[]
  readonly env: readonly { readonly name: string; readonly value: string }[]
  readonly installHint: string
  readonly provideClusterInfo: boolean
  readonly interactiveMode: string
  /** Passed to the plugin if `provideClusterInfo` is set. */
  readonly clusterInfo: Readonly<Record<string, unknown>>
}

export interface OidcTokens {
  readonly idToken: string
  readonly refreshToken: string
}

export interface OidcProvider extends OidcTokens {
  /** The kubeconfig file and user entry that refreshed tokens are saved to. */
  readonly file: string
  readonly user: string
  readonly issuer: string
  readonly clientId: string
  readonly clientSecret: string
  readonly ca?: TlsMaterial
}

export interface ClientCertificate {
  readonly certificate: TlsMaterial
  readonly key: TlsMaterial
}

/** How requests are authenticated. A client certificate is separate because it can be combined with these. */
export type Authentication =
  | { readonly type: 'none' }
  | { readonly type: 'token'; readonly token: string }
  | { readonly type: 'tokenFile'; readonly file: string; readonly fallback: string }
  | { readonly type: 'basic'; readonly username: string; readonly password: string }
  | { readonly type: 'exec'; readonly plugin: ExecPlugin }
  | { readonly type: 'oidc'; readonly provider: OidcProvider }

export interface Impersonation {
  readonly user: string
  readonly uid: string
  readonly groups: readonly string[]
  readonly extra: Readonly<Record<string, readonly string[]>>
}

/** Each field that is set replaces the kubeconfig's, as kubectl's flags do. */
export interface ImpersonationOverride {
  readonly user?: string | undefined
  readonly groups?: readonly string[] | undefined
  readonly uid?: string | undefined
}

/** The connection settings of a context. Contains credentials, so never log it or send it to the renderer. */
export interface ResolvedContext {
  readonly id: ContextId
  readonly name: string
  /** Path of the kubeconfig file, for errors. */
  readonly source: string
  /** For error messages, e.g. `cluster "kind-a" in /home/me/.kube/config`. */
  readonly clusterLabel: string
  /** For error messages, e.g. `user "dev" in /home/me/.kube/config`. */
  readonly userLabel: string
  /** An absolute URL without a trailing slash. Can include a path. */
  readonly server: string
  readonly tls: TlsConfig
  readonly proxyUrl: string
  readonly disableCompression: boolean
  readonly namespace: string
  readonly authentication: Authentication
  readonly clientCertificate?: ClientCertificate
  readonly impersonation?: Impersonation
}

export interface Kubeconfig {
  readonly list: ReadonlyObservable<ContextList>
  /** Incremented whenever a file changes, even if only credentials changed and `list` did not. */
  readonly revision: ReadonlyObservable<number>
  find(id: ContextId): ContextEntry | null
  /**
   * Returns a context's connection settings. Performs no I/O.
   * @throws AppError `gone` for an unknown ID, or `badConfig` if the context is invalid or needs consent
   */
  resolve(id: ContextId): ResolvedContext
  /**
   * Adds a file or folder, and saves its path if it is readable.
   * @throws AppError `badConfig` if the path is missing, is not a file or folder, or times out
   */
  addPath(path: string): Promise<void>
  /** Removes an added path. A pasted file is also deleted from disk. */
  removePath(path: string): Promise<void>
  /**
   * Saves kubeconfig text in the data folder and loads it.
   * @throws AppError `invalid`
   */
  paste(text: string): Promise<void>
  /** Reloads changed files. Resolves when the list is up to date. */
  reload(): Promise<void>
  /** The same as `ContextEntry.aliases`, but also for a context that is no longer listed. */
  aliasesOf(id: string): readonly string[]
  /** The name of a context, even if it is no longer listed. */
  nameOf(id: string): string
  close(): void
}

/** The result of parsing a file. It can have both entries and a `problem`. */
export interface ParsedKubeconfig {
  readonly currentContext: string
  readonly contexts: readonly NamedEntry[]
  readonly clusters: readonly NamedEntry[]
  readonly users: readonly NamedEntry[]
  readonly problem?: AppErrorBody
  /** False for unrelated files, such as a stray file in an added folder. */
  readonly isKubeconfig: boolean
}

/** One item of `contexts`, `clusters` or `users`. */
export interface NamedEntry {
  readonly name: string
  readonly fields: unknown
  /** The 1-based line number, or 0 if unknown. */
  readonly line: number
}

/** Parsed YAML with the starting line of each mapping. */
export interface YamlTree {
  readonly root: unknown
  readonly lineOf: (mapping: unknown) => number
}
