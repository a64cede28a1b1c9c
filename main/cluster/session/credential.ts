import { readFile } from 'node:fs/promises'
import type { ResolvedContext } from '#main/cluster/kubeconfig/index.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError, errorMessage } from '#shared/errors/index.ts'
import type { CredentialProvider, Credentials } from './credentialProvider.ts'
import { ExecCredential, type ExecOptions } from './execCredential.ts'
import { OidcCredential, type OidcOptions } from './oidc.ts'

export type CredentialOptions = ExecOptions & OidcOptions

export function createCredential(context: ResolvedContext, options: CredentialOptions): CredentialProvider {
  const { authentication } = context
  switch (authentication.type) {
    case 'none':
      return staticCredential('')
    case 'token':
      return staticCredential(`Bearer ${authentication.token}`)
    case 'basic': {
      const pair = `${authentication.username}:${authentication.password}`
      return staticCredential(`Basic ${Buffer.from(pair, 'utf8').toString('base64')}`)
    }
    case 'tokenFile':
      return new TokenFileCredential(context, authentication.file, authentication.fallback, options.clock)
    case 'exec':
      return new ExecCredential(context, authentication.plugin, options)
    case 'oidc':
      return new OidcCredential(context, authentication.provider, options)
  }
}

/** Used for the in-memory API server's socket. */
export const noCredential: CredentialProvider = staticCredential('')

function staticCredential(authorization: string): CredentialProvider {
  const auth: Credentials = { authorization, certificate: null }
  return {
    getCredentials: async () => auth,
    renew: async () => false,
    hasChanged: async () => false,
    close: () => undefined,
  }
}

/** Projected tokens are rotated in place. This is half of client-go's one-minute interval. */
const rereadIntervalMs = 30_000

class TokenFileCredential implements CredentialProvider {
  readonly #context: ResolvedContext
  readonly #file: string
  readonly #fallbackToken: string
  readonly #clock: Clock
  #auth: Credentials | null = null
  #readAt = Number.NEGATIVE_INFINITY

  constructor(context: ResolvedContext, file: string, fallback: string, clock: Clock) {
    this.#context = context
    this.#file = file
    this.#fallbackToken = fallback
    this.#clock = clock
  }

  async getCredentials(): Promise<Credentials> {
    if (this.#auth !== null && this.#clock.elapsed() - this.#readAt < rereadIntervalMs) return this.#auth
    return this.#read()
  }

  async renew(rejected: Credentials): Promise<boolean> {
    const fresh = await this.#read()
    return fresh.authorization !== rejected.authorization
  }

  async hasChanged(rejected: Credentials | null): Promise<boolean> {
    return rejected !== null && this.renew(rejected)
  }

  close(): void {
    this.#auth = null
  }

  /** Keeps the last token if the file is temporarily unreadable. */
  async #read(): Promise<Credentials> {
    try {
      const token = (await readFile(this.#file, 'utf8')).trim()
      if (token === '') throw new Error('the file is empty')
      this.#auth = { authorization: `Bearer ${token}`, certificate: null }
    } catch (error) {
      if (this.#auth === null && this.#fallbackToken === '') throw this.#toReadError(error)
      this.#auth ??= { authorization: `Bearer ${this.#fallbackToken}`, certificate: null }
    }
    this.#readAt = this.#clock.elapsed()
    return this.#auth
  }

  #toReadError(error: unknown): AppError {
    const reason = errorMessage(error)
    const message = `Cannot use the token file ${this.#file} of the ${this.#context.userLabel}: ${reason}.`
    return new AppError({ kind: 'badConfig', context: this.#context.id, message }, { cause: error })
  }
}
