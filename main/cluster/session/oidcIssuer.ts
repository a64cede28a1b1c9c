import { createSecureContext } from 'node:tls'
import type { Dispatcher } from 'undici'
import type { OidcProvider, OidcTokens, ResolvedContext } from '#main/cluster/kubeconfig/index.ts'
import { redactText } from '#main/platform/diagnostics/redact.ts'
import { AppError } from '#shared/errors/index.ts'
import { textAt, tryParseJson } from '#shared/kube/index.ts'
import type { Environment } from './command.ts'
import { createConnectionPool, userAgent } from './connectionPool.ts'
import { toNetworkError } from './failure.ts'
import { proxyFromEnvironment } from './proxy.ts'
import { getRedirectUrl, maxRedirects } from './redirect.ts'
import { readLimitedText } from './response.ts'
import { readTlsMaterial } from './tls.ts'
import { getTrustOptions, verifyHostname } from './trust.ts'

export interface IssuerOptions {
  readonly env: Environment
  /** Logs a problem with the local machine's configuration. */
  readonly warn: (message: string) => void
}

type IssuerRequest = Pick<Dispatcher.RequestOptions, 'method' | 'body'> & {
  readonly headers?: Readonly<Record<string, string>>
  readonly signal?: AbortSignal
}
type IssuerResponse = Pick<Dispatcher.ResponseData, 'statusCode' | 'headers'> & { readonly json: unknown }

const timeoutMs = 30_000

/** HTTP client for an OpenID Connect issuer. Failed requests throw an AppError. */
export class OidcIssuer {
  readonly #context: ResolvedContext
  readonly #provider: OidcProvider
  readonly #options: IssuerOptions

  constructor(context: ResolvedContext, provider: OidcProvider, options: IssuerOptions) {
    this.#context = context
    this.#provider = provider
    this.#options = options
  }

  async fetchTokenEndpoint(signal: AbortSignal): Promise<string> {
    const address = `${this.#provider.issuer.replace(/\/+$/, '')}/.well-known/openid-configuration`
    const { json, statusCode } = await this.#fetch(address, { method: 'GET', signal })
    this.#assertAvailable(statusCode)
    const endpoint = textAt(json, 'token_endpoint')
    if (endpoint === '') throw this.loginError(`${address} returned no token_endpoint (status ${statusCode})`)
    return endpoint
  }

  /** Exchanges a refresh token. Either returned token may be empty. */
  async refresh(endpoint: string, refreshToken: string): Promise<OidcTokens> {
    const { clientId, clientSecret } = this.#provider
    const post = (fields: Record<string, string>, headers: Record<string, string>): Promise<IssuerResponse> =>
      this.#fetch(endpoint, {
        method: 'POST',
        headers: { ...headers, 'content-type': 'application/x-www-form-urlencoded' },
        body: String(
          new URLSearchParams({ grant_type: 'refresh_token', refresh_token: refreshToken, ...fields }),
        ),
      })
    // Issuers accept client credentials in the header or in the form. Go tries them in this order.
    const basicAuth = btoa(`${encodeURIComponent(clientId)}:${encodeURIComponent(clientSecret)}`)
    let response = await post({}, { authorization: `Basic ${basicAuth}` })
    if (response.statusCode >= 400) {
      response = await post({ client_id: clientId, ...(clientSecret && { client_secret: clientSecret }) }, {})
    }
    this.#assertAvailable(response.statusCode)
    const field = (name: string): string => textAt(response.json, name)
    if (response.statusCode < 300) return { idToken: field('id_token'), refreshToken: field('refresh_token') }
    const reason =
      field('error_description') || field('error') || `${endpoint} returned status ${response.statusCode}`
    throw this.loginError(reason.replaceAll(refreshToken, '…'))
  }

  loginError(reason: string): AppError {
    const { id, userLabel } = this.#context
    const message = redactText(`Cannot refresh the ID token for ${userLabel}: ${reason}. Sign in again.`)
    return new AppError({ kind: 'loginNeeded', context: id, message, reason: 'Oidc' })
  }

  /** An outage leaves the refresh token valid, so the session retries instead of asking for a sign-in. */
  #assertAvailable(status: number): void {
    if (status !== 429 && status < 500) return
    const message = `Cannot refresh the ID token: the issuer returned status ${status}. Try again later.`
    throw new AppError({ kind: 'unreachable', context: this.#context.id, message, reason: 'Oidc' })
  }

  async #fetch(address: string, request: IssuerRequest, redirects = 0): Promise<IssuerResponse> {
    const url = URL.parse(address)
    const protocols = this.#provider.issuer.startsWith('http:') ? ['http:', 'https:'] : ['https:']
    if (url === null || !protocols.includes(url.protocol))
      throw this.loginError(`${address} is not an HTTPS URL`)
    const response = await this.#send(url, request)
    const redirectUrl = getRedirectUrl(response, address)
    if (redirectUrl === null || redirects === maxRedirects) return response
    // Only the discovery request, which has no credentials, may be redirected to another origin.
    const isSafe =
      request.method === 'GET' || (redirectUrl.origin === url.origin && response.statusCode >= 307)
    return isSafe ? this.#fetch(redirectUrl.href, request, redirects + 1) : response
  }

  async #send({ origin, pathname, search }: URL, request: IssuerRequest): Promise<IssuerResponse> {
    const { env, warn } = this.#options
    const { ca: caSource } = this.#provider
    const { id, userLabel } = this.#context
    const ca =
      caSource && (await readTlsMaterial(caSource, `idp-certificate-authority of the ${userLabel}`, { id }))
    const proxyUrl = proxyFromEnvironment(origin, env)
    const tls = {
      secureContext: createSecureContext(getTrustOptions(ca, warn)),
      checkServerIdentity: verifyHostname,
    }
    const transport = createConnectionPool({ origin, socketPath: '', proxyUrl, tls, warn })
    try {
      const response = await transport.request({
        ...request,
        origin,
        path: pathname + search,
        headers: { ...request.headers, accept: 'application/json', 'user-agent': userAgent },
        headersTimeout: timeoutMs,
        bodyTimeout: timeoutMs,
      })
      return { ...response, json: tryParseJson(await readLimitedText(response)) }
    } catch (error) {
      const destination = {
        context: id,
        server: origin,
        proxyUrl,
        clusterLabel: userLabel,
        tlsServerName: '',
      }
      const { body } = toNetworkError(error, destination, 'refresh the ID token')
      throw new AppError({ ...body, reason: 'Oidc', message: `Cannot refresh the ID token. ${body.message}` })
    } finally {
      void transport.destroy()
    }
  }
}
