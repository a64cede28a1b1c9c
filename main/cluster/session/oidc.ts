import {
  type OidcProvider,
  type OidcTokens,
  parseIdTokenClaims,
  type ResolvedContext,
  readOidcTokens,
  updateOidcTokens,
} from '#main/cluster/kubeconfig/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { CredentialProvider, Credentials } from './credentialProvider.ts'
import { type IssuerOptions, OidcIssuer } from './oidcIssuer.ts'

const expiryMarginMs = 10_000

/**
 * Refreshed tokens that could not be saved, keyed by file and user. The next attempt saves these instead of
 * reusing the consumed refresh token.
 */
const unsavedTokens = new Map<string, { readonly usedToken: string; readonly tokens: OidcTokens }>()

export interface OidcOptions extends IssuerOptions {
  readonly clock: Clock
  /** Registers a credential to be masked in logs. */
  readonly onSecret?: (value: string) => void
}

/**
 * The `oidc` auth-provider. Refresh tokens are often single-use and shared with kubectl, so every refresh
 * reads from and writes to the kubeconfig file.
 */
export class OidcCredential implements CredentialProvider {
  readonly #provider: OidcProvider
  readonly #options: OidcOptions
  readonly #issuer: OidcIssuer
  readonly #abortController = new AbortController()
  /** The tokens last seen in the file. */
  #tokens: OidcTokens
  readonly #userKey: string
  #credentials: Credentials | null = null
  #activeRefresh: Promise<void> | null = null

  constructor(context: ResolvedContext, provider: OidcProvider, options: OidcOptions) {
    this.#options = options
    this.#provider = provider
    this.#issuer = new OidcIssuer(context, provider, options)
    this.#tokens = provider
    this.#userKey = JSON.stringify([provider.file, provider.user])
  }

  async getCredentials(): Promise<Credentials> {
    if (this.#isExpired(this.#tokens)) await this.#refresh()
    const authorization = `Bearer ${this.#tokens.idToken}`
    if (this.#credentials?.authorization !== authorization)
      this.#credentials = { authorization, certificate: null }
    return this.#credentials
  }

  async renew(rejected: Credentials): Promise<boolean> {
    if (rejected.authorization === `Bearer ${this.#tokens.idToken}`) await this.#refresh()
    return true
  }

  async hasChanged(): Promise<boolean> {
    const { idToken, refreshToken } = await readOidcTokens(this.#provider)
    return idToken !== this.#tokens.idToken || refreshToken !== this.#tokens.refreshToken
  }

  close(): void {
    this.#abortController.abort()
  }

  #isExpired({ idToken }: OidcTokens): boolean {
    return parseIdTokenClaims(idToken).expiresAt - expiryMarginMs <= this.#options.clock.now()
  }

  #refresh(): Promise<void> {
    this.#activeRefresh ??= this.#refreshOnce().finally(() => {
      this.#activeRefresh = null
    })
    return this.#activeRefresh
  }

  async #refreshOnce(): Promise<void> {
    const staleIdToken = this.#tokens.idToken
    const isFresh = (tokens: OidcTokens): boolean =>
      tokens.idToken !== staleIdToken && !this.#isExpired(tokens)
    this.#tokens = this.#registerSecrets(await readOidcTokens(this.#provider))
    if (isFresh(this.#tokens)) return
    const { issuer, clientId } = this.#provider
    if (this.#tokens.refreshToken === '' || issuer === '' || clientId === '') {
      throw this.#issuer.loginError(
        'the token has expired or was rejected, and the kubeconfig is missing refresh-token, idp-issuer-url or client-id',
      )
    }
    const { signal } = this.#abortController
    const endpoint = await this.#issuer.fetchTokenEndpoint(signal)
    this.#tokens = await updateOidcTokens(
      this.#provider,
      { clock: this.#options.clock, signal },
      async stored =>
        this.#registerSecrets(isFresh(stored) ? stored : await this.#exchange(endpoint, stored.refreshToken)),
    )
    unsavedTokens.delete(this.#userKey)
    if (this.#tokens.idToken === '') throw this.#issuer.loginError('the issuer returned no id_token')
  }

  async #exchange(endpoint: string, usedToken: string): Promise<OidcTokens> {
    const pending = unsavedTokens.get(this.#userKey)
    if (pending?.usedToken === usedToken) return pending.tokens
    const { idToken, refreshToken } = await this.#issuer.refresh(endpoint, usedToken)
    const tokens = { idToken, refreshToken: refreshToken || usedToken }
    unsavedTokens.set(this.#userKey, { usedToken, tokens })
    return tokens
  }

  #registerSecrets(tokens: OidcTokens): OidcTokens {
    this.#options.onSecret?.(tokens.idToken)
    this.#options.onSecret?.(tokens.refreshToken)
    return tokens
  }
}
