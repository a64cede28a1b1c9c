import type { Dispatcher } from 'undici'
import type { Clock } from '#shared/async/index.ts'
import { createConnectionPool, type TransportTarget } from './connectionPool.ts'
import { type CredentialOptions, createCredential, noCredential } from './credential.ts'
import type { CredentialProvider, Credentials } from './credentialProvider.ts'
import type { Destination } from './failure.ts'
import { impersonationHeaders } from './impersonation.ts'
import { proxyFromEnvironment } from './proxy.ts'
import { type CertificatePair, loadTls, type TlsHooks } from './tls.ts'
import type { SessionTarget } from './types.ts'

/** The dispatchers, base URL and credentials for one request attempt. */
export interface RequestConfig {
  readonly dispatcher: Dispatcher
  /** Opens a new connection for each WebSocket, because a pooled one may have died silently. */
  readonly webSocketDispatcher: Dispatcher
  readonly origin: string
  /** The path prefix from the server URL. */
  readonly basePath: string
  readonly headers: Readonly<Record<string, string | readonly string[]>>
  readonly canCompress: boolean
  readonly credentials: Credentials
}

/**
 * Separate pools for HTTP requests and WebSockets. A replaced WebSocket pool is not closed: it
 * has no idle connections, its sockets may still work, and their heartbeats detect dead ones.
 */
interface Pools {
  readonly requests: Dispatcher
  readonly webSockets: Dispatcher
}

type TransportOptions = CredentialOptions & TlsHooks

/** Placeholder origin for requests over a local socket. It is never resolved. */
const socketOrigin = 'http://localhost'

/** Certificate files can be rotated while in use. */
const rereadIntervalMs = 30_000

/**
 * Manages the connection pools for one target. When certificates change, new requests use a new pool and the
 * old pool closes after its last stream.
 */
export class Transport {
  readonly destination: Destination
  /** Null if there is no client certificate. */
  clientCertExpiry: Date | null = null
  readonly #tlsHooks: TlsHooks
  readonly #onSecret: TransportOptions['onSecret']
  #registeredCredentials: Credentials | null = null
  readonly #target: SessionTarget
  readonly #clock: Clock
  readonly #credentialProvider: CredentialProvider
  readonly #retiredPools = new Set<Dispatcher>()
  #pools: Pools | null = null
  #fingerprint = ''
  #certificate: CertificatePair | null = null
  #certsReadAt = Number.NEGATIVE_INFINITY
  #pendingLoad: Promise<Pools> | null = null
  #isClosed = false

  constructor(context: string, target: SessionTarget, options: TransportOptions) {
    this.#tlsHooks = { onCertificates: options.onCertificates, warn: options.warn }
    this.#onSecret = options.onSecret
    this.#target = target
    this.#clock = options.clock
    if (target.type === 'socket') {
      this.#credentialProvider = noCredential
      const server = 'the in-memory API server'
      this.destination = { context, server, proxyUrl: '', clusterLabel: server, tlsServerName: '' }
    } else {
      this.#credentialProvider = createCredential(target.resolved, options)
      const { server, clusterLabel, tls } = target.resolved
      const proxyUrl = target.resolved.proxyUrl || proxyFromEnvironment(server, options.env)
      this.destination = { context, server, proxyUrl, clusterLabel, tlsServerName: tls.serverName }
    }
  }

  /** @throws AppError if credentials or certificates cannot be loaded */
  async open(): Promise<RequestConfig> {
    if (this.#target.type === 'socket') await this.#target.ready?.()
    const credentials = await this.#credentialProvider.getCredentials()
    this.#registerSecrets(credentials)
    const { requests: dispatcher, webSockets } = await this.#getPools(credentials.certificate)
    const target = this.#target
    const authorization = credentials.authorization === '' ? {} : { authorization: credentials.authorization }
    if (target.type === 'socket') {
      const socketConfig = { origin: socketOrigin, basePath: '', headers: {}, canCompress: false }
      return { dispatcher, webSocketDispatcher: webSockets, credentials, ...socketConfig }
    }
    const { server, impersonation, disableCompression } = target.resolved
    const url = new URL(server)
    return {
      dispatcher,
      webSocketDispatcher: webSockets,
      credentials,
      origin: url.origin,
      basePath: url.pathname.replace(/\/+$/, ''),
      headers: { ...authorization, ...impersonationHeaders(impersonation) },
      canCompress: !disableCompression,
    }
  }

  /** Renews rejected credentials. Returns false if there are no newer ones. */
  async renew(rejected: Credentials): Promise<boolean> {
    const oldFingerprint = this.#fingerprint
    const isRenewed = await this.#credentialProvider.renew(rejected)
    if (!this.#usesFiles) return isRenewed
    this.#certsReadAt = Number.NEGATIVE_INFINITY
    await this.#getPools(rejected.certificate)
    return isRenewed || this.#fingerprint !== oldFingerprint
  }

  /** Whether new credentials are available without running a plugin or prompting the user. */
  async credentialsChanged(rejected: Credentials | null): Promise<boolean> {
    const oldFingerprint = this.#fingerprint
    if (this.#usesFiles && rejected !== null) {
      this.#certsReadAt = Number.NEGATIVE_INFINITY
      await this.#getPools(rejected.certificate)
    }
    return this.#fingerprint !== oldFingerprint || (await this.#credentialProvider.hasChanged(rejected))
  }

  /**
   * Moves new requests to new connections. Returns a function that destroys the old connections and their
   * streams, to be called once the new ones have been tested.
   */
  replaceConnections(): () => void {
    const old = this.#pools?.requests ?? null
    this.#pools = null
    this.#fingerprint = ''
    this.#certsReadAt = Number.NEGATIVE_INFINITY
    if (old === null) return () => undefined
    this.#retiredPools.add(old)
    return () => {
      this.#retiredPools.delete(old)
      void old.destroy()
    }
  }

  /** Registers the current credentials for redaction in logs. */
  #registerSecrets(credentials: Credentials): void {
    if (credentials === this.#registeredCredentials) return
    this.#registeredCredentials = credentials
    const [, token = ''] = /^\S+\s+(.+)$/.exec(credentials.authorization) ?? []
    this.#onSecret?.(token)
    this.#onSecret?.(credentials.certificate?.key ?? '')
  }

  close(): void {
    this.#isClosed = true
    this.#credentialProvider.close()
    if (this.#pools !== null) destroyPools(this.#pools)
    for (const pool of this.#retiredPools) void pool.destroy()
    this.#pools = null
    this.#retiredPools.clear()
  }

  get #usesFiles(): boolean {
    if (this.#target.type === 'socket') return false
    const { tls, clientCertificate } = this.#target.resolved
    const materials = [tls.ca, clientCertificate?.certificate, clientCertificate?.key]
    return materials.some(material => material?.type === 'file')
  }

  async #getPools(certificate: CertificatePair | null): Promise<Pools> {
    const isCurrent =
      certificate === this.#certificate &&
      (!this.#usesFiles || this.#clock.elapsed() - this.#certsReadAt < rereadIntervalMs)
    if (this.#pools !== null && isCurrent) return this.#pools
    this.#pendingLoad ??= this.#load(certificate).finally(() => {
      this.#pendingLoad = null
    })
    return this.#pendingLoad
  }

  async #load(certificate: CertificatePair | null): Promise<Pools> {
    const { fingerprint, transport } = await this.#loadTransport(certificate)
    this.#certificate = certificate
    this.#certsReadAt = this.#clock.elapsed()
    if (this.#pools !== null && fingerprint === this.#fingerprint) return this.#pools
    if (this.#pools !== null) this.#retire(this.#pools.requests)
    const pools = { requests: createConnectionPool(transport), webSockets: createConnectionPool(transport) }
    if (this.#isClosed) destroyPools(pools)
    this.#fingerprint = fingerprint
    this.#pools = pools
    return pools
  }

  async #loadTransport(
    certificate: CertificatePair | null,
  ): Promise<{ readonly fingerprint: string; readonly transport: TransportTarget }> {
    const target = this.#target
    if (target.type === 'socket') {
      const { socketPath } = target
      return {
        fingerprint: socketPath,
        transport: { origin: socketOrigin, socketPath, proxyUrl: '', tls: {} },
      }
    }
    const { proxyUrl } = this.destination
    const loaded = await loadTls(target.resolved, certificate, this.#tlsHooks)
    const { options: tls, fingerprint } = loaded
    this.clientCertExpiry = loaded.clientCertExpiry
    const { origin } = new URL(target.resolved.server)
    return { fingerprint, transport: { origin, socketPath: '', proxyUrl, tls, warn: this.#tlsHooks.warn } }
  }

  #retire(pool: Dispatcher): void {
    this.#retiredPools.add(pool)
    const remove = (): unknown => this.#retiredPools.delete(pool)
    pool.close().then(remove, remove)
  }
}

function destroyPools({ requests, webSockets }: Pools): void {
  void requests.destroy()
  void webSockets.destroy()
}
