/**
 * Finds, parses and watches kubeconfig files, and resolves contexts to connection settings. Only refreshed
 * OIDC tokens are written back. Credentials are passed only to sessions.
 */

export { homeFolder } from './home.ts'
export { parseIdTokenClaims } from './idToken.ts'
export { createKubeconfig } from './kubeconfig.ts'
export { describeUnmatchedReadOnly, isReadOnlyContext } from './list.ts'
export { readOidcTokens, tokenUpdatesSettled, updateOidcTokens } from './oidcTokens.ts'
export type * from './types.ts'
