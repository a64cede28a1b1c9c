/**
 * The session of an open context: its HTTP client, connection state and authentication (certificates, tokens,
 * exec plugins, OIDC and impersonation).
 */
export { type ConsentedRequest, createConsent } from './consent.ts'
export { createPluginPathLoader, loadShellEnvironment } from './loginShell.ts'
export { raceWithAbort } from './raceWithAbort.ts'
export type { RequestLimit } from './requestLimit.ts'
export { parseJson } from './response.ts'
export { formatQuery } from './send.ts'
export { openSession } from './session.ts'
export { SignIns } from './signIns.ts'
export { getSnapshotGap } from './snapshotGap.ts'
export { getSignatureOptions, getTrustOptions, trustExtraCas, verifyHostname } from './trust.ts'
export * from './typed/index.ts'
export type * from './types.ts'
export {
  buildDryRunDeleteBody,
  dryRunDeleteBody,
  explainNoDryRun,
  readOnlyContextError,
  supportsDryRun,
} from './writeGuard.ts'
