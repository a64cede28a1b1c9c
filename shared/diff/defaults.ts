import type { MergeSchema } from './mergeSchema.ts'
import { canonicalize } from './normalize.ts'

/**
 * A default that the API server sets on an absent field. `*` matches one path segment, and a leading `**` any
 * number. OpenAPI omits these for built-in kinds; they come from the `defaults.go` files in
 * kubernetes/pkg/apis.
 */
export interface DefaultRule {
  readonly path: readonly string[]
  readonly value: unknown
}

const rule = (path: string, value: unknown): DefaultRule => ({ path: path.split('.'), value })

const webhookRules: readonly DefaultRule[] = [
  rule('webhooks.*.failurePolicy', 'Fail'),
  rule('webhooks.*.matchPolicy', 'Equivalent'),
  rule('webhooks.*.namespaceSelector', {}),
  rule('webhooks.*.objectSelector', {}),
  rule('webhooks.*.timeoutSeconds', 10),
  rule('webhooks.*.reinvocationPolicy', 'Never'),
  rule('webhooks.*.clientConfig.service.port', 443),
  rule('webhooks.*.rules.*.scope', '*'),
]

const policyRules: readonly DefaultRule[] = [
  rule('spec.failurePolicy', 'Fail'),
  rule('spec.matchConstraints.matchPolicy', 'Equivalent'),
  rule('spec.matchConstraints.namespaceSelector', {}),
  rule('spec.matchConstraints.objectSelector', {}),
  rule('spec.matchConstraints.resourceRules.*.scope', '*'),
]

const podRules: readonly DefaultRule[] = [
  rule('**.spec.restartPolicy', 'Always'),
  rule('**.spec.dnsPolicy', 'ClusterFirst'),
  rule('**.spec.schedulerName', 'default-scheduler'),
  rule('**.spec.securityContext', {}),
  rule('**.spec.terminationGracePeriodSeconds', 30),
  rule('**.spec.enableServiceLinks', true),
  rule('**.terminationMessagePath', '/dev/termination-log'),
  rule('**.terminationMessagePolicy', 'File'),
  rule('**.resources', {}),
  rule('**.ports.*.protocol', 'TCP'),
  rule('**.defaultMode', 420),
  rule('**.fieldRef.apiVersion', 'v1'),
  rule('**.httpGet.scheme', 'HTTP'),
  rule('**.timeoutSeconds', 1),
  rule('**.periodSeconds', 10),
  rule('**.successThreshold', 1),
  rule('**.failureThreshold', 3),
]

const workloadRules: readonly DefaultRule[] = [
  ...podRules,
  rule('spec.replicas', 1),
  rule('spec.revisionHistoryLimit', 10),
  rule('spec.progressDeadlineSeconds', 600),
  rule('spec.strategy', { type: 'RollingUpdate', rollingUpdate: { maxSurge: '25%', maxUnavailable: '25%' } }),
  rule('spec.podManagementPolicy', 'OrderedReady'),
  rule('spec.template.metadata.creationTimestamp', null),
]

const serviceRules: readonly DefaultRule[] = [
  rule('spec.type', 'ClusterIP'),
  rule('spec.sessionAffinity', 'None'),
  rule('spec.internalTrafficPolicy', 'Cluster'),
  rule('spec.ports.*.protocol', 'TCP'),
]

const rulesByKind: ReadonlyMap<string, readonly DefaultRule[]> = new Map([
  ['ValidatingWebhookConfiguration', webhookRules],
  ['MutatingWebhookConfiguration', webhookRules],
  ['ValidatingAdmissionPolicy', policyRules],
  ['MutatingAdmissionPolicy', policyRules],
  ['Pod', podRules],
  ['Deployment', workloadRules],
  ['StatefulSet', workloadRules],
  ['DaemonSet', workloadRules],
  ['ReplicaSet', workloadRules],
  ['Job', workloadRules],
  ['CronJob', workloadRules],
  ['Service', serviceRules],
])

export function getDefaultRules(kind: string): readonly DefaultRule[] {
  return rulesByKind.get(kind) ?? []
}

/** Whether the value equals the default from the schema or a matching rule. */
export function isDefaulted(
  value: unknown,
  path: readonly string[],
  schema: MergeSchema,
  rules: readonly DefaultRule[],
): boolean {
  const schemaDefault = schema.defaultValue()
  if (schemaDefault !== undefined && canonicalize(schemaDefault) === canonicalize(value)) return true
  return rules.some(
    candidate => matchesPath(candidate.path, path) && canonicalize(candidate.value) === canonicalize(value),
  )
}

function matchesPath(pattern: readonly string[], path: readonly string[]): boolean {
  const isSuffix = pattern[0] === '**'
  const segments = isSuffix ? pattern.slice(1) : pattern
  if (isSuffix ? path.length < segments.length : path.length !== segments.length) return false
  const offset = path.length - segments.length
  return segments.every((segment, index) => segment === '*' || segment === path[offset + index])
}
