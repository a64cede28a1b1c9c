/** Runs Gatekeeper's Rego templates on the user's `opa` program, without network access or an environment. */
export { Opa } from './opa.ts'
