import type { CertificatePair } from './tls.ts'

/** The credentials currently used to authenticate requests. */
export interface Credentials {
  /** The Authorization header value, or '' for none. */
  readonly authorization: string
  /** The client certificate returned by an exec plugin, if any. */
  readonly certificate: CertificatePair | null
}

/** Provides and renews a session's credentials. */
export interface CredentialProvider {
  /** @throws AppError `loginNeeded` or `badConfig` if credentials are unavailable */
  getCredentials(): Promise<Credentials>
  /** Renews rejected credentials, even if they have not expired. Returns false if there are no newer ones. */
  renew(rejected: Credentials): Promise<boolean>
  /** Whether new credentials are available without running a plugin or prompting the user. */
  hasChanged(rejected: Credentials | null): Promise<boolean>
  close(): void
}
