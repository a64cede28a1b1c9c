/**
 * The IDs of all checks. Users rely on them in suppressions, CI rules and documentation links, so never
 * change an ID's meaning or reuse a removed ID.
 */
export const findingIds = [
  // Connectivity of admission webhooks, conversion webhooks and aggregated APIs
  'no-target',
  'address-refused',
  'service-missing',
  'service-port-missing',
  'service-no-endpoints',
  'service-not-ready',
  'service-single-endpoint',
  'service-path-odd',
  'ca-bundle-missing',
  'ca-bundle-unreadable',
  'ca-bundle-expired',
  'ca-bundle-not-yet-valid',
  'ca-bundle-no-authority',
  'ca-bundle-expires',
  'serving-certificate-untrusted',
  'serving-certificate-name',
  'serving-certificate-expires',
  'review-versions',
  'review-version-deprecated',
  'api-service-unavailable',
  'api-service-insecure',
  // Cluster availability
  'webhook-deadlock',
  'blocks-own-namespace',
  'kube-system-not-excluded',
  'wildcard-blast-radius',
  'intercepts-reviews',
  'intercepts-leases',
  'slow-chain',
  'blocks-dry-run',
  'webhook-failing',
  'webhook-failing-open',
  'webhook-slow',
  // Rules and selectors
  'no-rules',
  'rules-not-served',
  'rules-exempt',
  'rule-redundant',
  'rules-excluded',
  'rules-disjoint',
  'reaches-nothing',
  'connect-never-matches',
  'exact-misses-versions',
  'equivalent-converts',
  'object-selector-dodgeable',
  'scale-not-covered',
  'ephemeral-containers-not-covered',
  // Policies, bindings, parameters
  'policy-not-bound',
  'binding-without-policy',
  'copy-outdated',
  'parameter-missing',
  'parameter-kind-not-served',
  'parameter-invalid',
  'parameter-ignored',
  'parameter-null',
  'parameter-action-unset',
  'parameter-deadlock',
  'parameter-locks-new-namespaces',
  'parameter-builtin-kind',
  // Expressions
  'expression-invalid',
  'expression-fails',
  'condition-constant',
  'condition-namespace-object',
  'object-null-on-delete',
  'type-warnings',
  'cost-near-limit',
  'cost-grows',
  // Mutations
  'mutation-atomic',
  'mutation-panics-server',
  'mutation-not-idempotent',
  'mutation-equivalent-version',
  'mutation-two-writers',
  'reinvocation-mutual',
  // Invalid or deprecated configuration objects
  'duplicate-webhook-name',
  'deprecated-version',
  'declaration-refused',
  // CRD versions
  'rules-version-missing',
  'crd-stored-versions-stale',
  // Kyverno and Gatekeeper
  'engine-policy-not-ready',
  'template-errors',
  'template-without-constraints',
  'engine-policy-not-received',
  'engine-fails-open',
  'exception-disabled',
  'exception-expired',
  'exception-matches-nothing',
  'kyverno-kind-deprecated',
] as const

export type FindingId = (typeof findingIds)[number]

/** Checks that read custom resources or Helm releases, and so do not run in the background. */
export type ScanFindingId = 'crd-managed-fields-stale' | 'crd-outdated'

/** Checks that `gatehouse findings` runs only with `--include`. Their names are stable too. */
export type OptionalFindingId =
  | `rbac-${'escalation' | 'anonymous' | 'missing-reference'}`
  | `network-${'selects-nothing' | 'blocks-dns' | 'service-port' | 'blocks-webhook'}`
