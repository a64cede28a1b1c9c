/**
 * Kubeconfig files: which there are, what contexts they hold, and what it takes to reach one.
 * Only refreshed OIDC tokens are written back. Credentials go to the session only.
 */

export { homeFolder } from './home.ts'
export { idTokenClaims } from './idToken.ts'
export { createKubeconfig } from './kubeconfig.ts'
export { isProtectedBy } from './list.ts'
export { readOidcTokens, tokenUpdatesSettled, updateOidcTokens } from './oidcTokens.ts'
export type {
  Authentication,
  ExecPlugin,
  Impersonation,
  ImpersonationOverride,
  Kubeconfig,
  Material,
  OidcProvider,
  OidcTokens,
  ResolvedContext,
} from './types.ts'
