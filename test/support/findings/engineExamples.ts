const stored = "creationTimestamp: '2026-01-01T00:00:00Z'"
const rules = (resource: string) =>
  `[{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [${resource}]}]`

export const documents = (...parts: readonly string[]) => parts.join('\n---\n')
export const engineObject = (apiVersion: string, kind: string, name: string, rest: string, metadata = '') =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}, ${stored}, ${metadata}}, ${rest}}`
export const validatingPolicy = (status = '{}') =>
  engineObject(
    'policies.kyverno.io/v1',
    'ValidatingPolicy',
    'v',
    `spec: {matchConstraints: {resourceRules: ${rules('configmaps')}}, validations: [{expression: 'true'}]}, status: ${status}`,
  )
export const clusterPolicy = (validate = '') =>
  engineObject(
    'kyverno.io/v1',
    'ClusterPolicy',
    'c',
    `spec: {rules: [{name: r, match: {any: [{resources: {kinds: [ConfigMap]}}]}, validate: {pattern: {data: {}}, ${validate}}}]}`,
  )
export const template = (status = '{created: true}') =>
  engineObject(
    'templates.gatekeeper.sh/v1',
    'ConstraintTemplate',
    'labels',
    `spec: {crd: {spec: {names: {kind: Labels}}}, targets: [{rego: package labels}]}, status: ${status}`,
  )
export const constraint = (action = 'deny', status = '{}') =>
  engineObject(
    'constraints.gatekeeper.sh/v1beta1',
    'Labels',
    'owner',
    `spec: {enforcementAction: ${action}, match: {kinds: [{apiGroups: [''], kinds: [ConfigMap]}]}}, status: ${status}`,
  )
export const exception = (name = 'v', more = '') =>
  engineObject(
    'policies.kyverno.io/v1',
    'PolicyException',
    'e',
    `spec: {policyRefs: [{kind: ValidatingPolicy, name: ${name}}], ${more}}`,
    'namespace: shop',
  )
const legacyException = (rule: string) =>
  engineObject(
    'kyverno.io/v2',
    'PolicyException',
    'e',
    `spec: {exceptions: [{policyName: c, ruleNames: ['${rule}']}]}`,
    'namespace: shop',
  )
const controller = (args: string) =>
  engineObject(
    'apps/v1',
    'Deployment',
    'kyverno',
    `spec: {template: {spec: {containers: [{name: kyverno, args: [${args}]}]}}}`,
    'namespace: kyverno',
  )
const webhook = (configuration: string, name: string, path: string, resource: string, more: string) =>
  engineObject(
    'admissionregistration.k8s.io/v1',
    'ValidatingWebhookConfiguration',
    configuration,
    `webhooks: [{name: ${name}, admissionReviewVersions: [v1], rules: ${rules(resource)}, clientConfig: {caBundle: good, service: {namespace: acme, name: hook, port: 443, path: ${path}}}, ${more}}]`,
  )
export const kyvernoWebhook = (path = '/vpol/v', resource = 'configmaps') =>
  webhook('kyverno-resource-validating-webhook-cfg', 'validate.kyverno.svc', path, resource, '')
export const gatekeeperWebhook = (more = 'failurePolicy: Ignore') =>
  webhook('gatekeeper', 'validation.gatekeeper.sh', '/v1/admit', 'configmaps', more)

const down = { endpoints: [false] }
const enforcing = documents(template(), constraint(), gatekeeperWebhook())

export const engineCases = {
  'engine-policy-not-ready': [
    {
      fires: validatingPolicy('{conditionStatus: {ready: false}}'),
      quiet: validatingPolicy('{conditionStatus: {ready: true}}'),
    },
    { fires: documents(template(), constraint('deny', '{byPod: [{enforced: false}]}')), quiet: enforcing },
  ],
  'template-errors': [
    { fires: template('{byPod: [{errors: [{message: parse error}]}]}'), quiet: template() },
  ],
  'template-without-constraints': [{ fires: template(), quiet: enforcing }],
  'engine-policy-not-received': [
    {
      fires: documents(validatingPolicy(), kyvernoWebhook('/vpol/other')),
      quiet: documents(validatingPolicy(), kyvernoWebhook()),
    },
    {
      fires: documents(validatingPolicy(), kyvernoWebhook('/vpol/v', 'pods')),
      quiet: validatingPolicy('{generated: true}'),
    },
    { fires: documents(template(), constraint()), quiet: documents(template(), constraint('dryrun')) },
  ],
  'engine-fails-open': [
    { fires: enforcing, around: down, quiet: enforcing },
    { fires: enforcing, around: { measures: { calls: 2, failed: 2 } }, quiet: enforcing },
    {
      fires: enforcing,
      around: down,
      quiet: documents(template(), constraint('warn'), gatekeeperWebhook()),
      quietAround: down,
    },
    {
      fires: enforcing,
      around: down,
      quiet: documents(template(), constraint(), gatekeeperWebhook('')),
      quietAround: down,
    },
  ],
  'exception-disabled': [
    {
      fires: documents(exception(), controller('')),
      quiet: documents(exception(), controller('--enablePolicyException=true')),
    },
    {
      fires: documents(exception(), controller('--enablePolicyException, --exceptionNamespace=other')),
      quiet: exception(),
    },
  ],
  'exception-expired': [
    {
      fires: exception('v', "expiresAt: '2026-01-01T00:00:00Z'"),
      quiet: exception('v', "expiresAt: '2027-01-01T00:00:00Z'"),
    },
  ],
  'exception-matches-nothing': [
    {
      fires: documents(validatingPolicy(), exception('other')),
      quiet: documents(validatingPolicy(), exception()),
    },
    {
      fires: documents(clusterPolicy(), legacyException('x')),
      quiet: documents(clusterPolicy(), legacyException('r*')),
    },
  ],
  'kyverno-kind-deprecated': [{ fires: clusterPolicy(), quiet: validatingPolicy() }],
}
