const creationTimestamp = "creationTimestamp: '2026-01-01T00:00:00Z'"
const rules = (resource: string) =>
  `[{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [${resource}]}]`

export const documents = (...parts: readonly string[]) => parts.join('\n---\n')
export const engineObject = (apiVersion: string, kind: string, name: string, rest: string, metadata = '') =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}, ${creationTimestamp}, ${metadata}}, ${rest}}`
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
export const exception = (name = 'v', extraFields = '') =>
  engineObject(
    'policies.kyverno.io/v1',
    'PolicyException',
    'e',
    `spec: {policyRefs: [{kind: ValidatingPolicy, name: ${name}}], ${extraFields}}`,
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
const webhook = (configuration: string, name: string, path: string, resource: string, extraFields: string) =>
  engineObject(
    'admissionregistration.k8s.io/v1',
    'ValidatingWebhookConfiguration',
    configuration,
    `webhooks: [{name: ${name}, admissionReviewVersions: [v1], rules: ${rules(resource)}, clientConfig: {caBundle: good, service: {namespace: acme, name: hook, port: 443, path: ${path}}}, ${extraFields}}]`,
  )
export const kyvernoWebhook = (path = '/vpol/v', resource = 'configmaps') =>
  webhook('kyverno-resource-validating-webhook-cfg', 'validate.kyverno.svc', path, resource, '')
export const gatekeeperWebhook = (extraFields = 'failurePolicy: Ignore') =>
  webhook('gatekeeper', 'validation.gatekeeper.sh', '/v1/admit', 'configmaps', extraFields)

const backendDown = { endpoints: [false] }
const enforcedConstraint = documents(template(), constraint(), gatekeeperWebhook())

/** For each Kyverno and Gatekeeper check, YAML that triggers it and similar YAML that does not. */
export const engineCases = {
  'engine-policy-not-ready': [
    {
      failing: validatingPolicy('{conditionStatus: {ready: false}}'),
      passing: validatingPolicy('{conditionStatus: {ready: true}}'),
    },
    {
      failing: documents(template(), constraint('deny', '{byPod: [{enforced: false}]}')),
      passing: enforcedConstraint,
    },
  ],
  'template-errors': [
    { failing: template('{byPod: [{errors: [{message: parse error}]}]}'), passing: template() },
  ],
  'template-without-constraints': [{ failing: template(), passing: enforcedConstraint }],
  'engine-policy-not-received': [
    {
      failing: documents(validatingPolicy(), kyvernoWebhook('/vpol/other')),
      passing: documents(validatingPolicy(), kyvernoWebhook()),
    },
    {
      failing: documents(validatingPolicy(), kyvernoWebhook('/vpol/v', 'pods')),
      passing: validatingPolicy('{generated: true}'),
    },
    { failing: documents(template(), constraint()), passing: documents(template(), constraint('dryrun')) },
  ],
  'engine-fails-open': [
    { failing: enforcedConstraint, failingState: backendDown, passing: enforcedConstraint },
    {
      failing: enforcedConstraint,
      failingState: { metrics: { calls: 2, failed: 2 } },
      passing: enforcedConstraint,
    },
    {
      failing: enforcedConstraint,
      failingState: backendDown,
      passing: documents(template(), constraint('warn'), gatekeeperWebhook()),
      passingState: backendDown,
    },
    {
      failing: enforcedConstraint,
      failingState: backendDown,
      passing: documents(template(), constraint(), gatekeeperWebhook('')),
      passingState: backendDown,
    },
  ],
  'exception-disabled': [
    {
      failing: documents(exception(), controller('')),
      passing: documents(exception(), controller('--enablePolicyException=true')),
    },
    {
      failing: documents(exception(), controller('--enablePolicyException, --exceptionNamespace=other')),
      passing: exception(),
    },
  ],
  'exception-expired': [
    {
      failing: exception('v', "expiresAt: '2026-01-01T00:00:00Z'"),
      passing: exception('v', "expiresAt: '2027-01-01T00:00:00Z'"),
    },
  ],
  'exception-matches-nothing': [
    {
      failing: documents(validatingPolicy(), exception('other')),
      passing: documents(validatingPolicy(), exception()),
    },
    {
      failing: documents(clusterPolicy(), legacyException('x')),
      passing: documents(clusterPolicy(), legacyException('r*')),
    },
  ],
  'kyverno-kind-deprecated': [{ failing: clusterPolicy(), passing: validatingPolicy() }],
}
