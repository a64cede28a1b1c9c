import { once } from '#shared/async/index.ts'
import { needsQuotes, yamlKey, yamlScalar } from '#shared/diff/index.ts'
import { at, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { matchAll } from '../matcher.ts'
import type { EnginePolicy, EngineResource, EngineResult, PolicyEngine, Readiness } from '../model.ts'
import { memoizeByObject } from '../outcomes.ts'
import { guardUnknownField } from '../unknownFields.ts'
import { celKinds, getBaseKind, readCelChecks } from './celPolicy.ts'
import { readConfig } from './config.ts'
import { getExceptionNamespace, readController } from './controller.ts'
import { findTargets, readException } from './exceptions.ts'
import { findUnknownKyvernoField } from './fields.ts'
import { readLegacyChecks } from './legacy.ts'
import { failurePolicyOf, isLegacy } from './spec.ts'

const legacyKinds = ['ClusterPolicy', 'Policy', 'CleanupPolicy', 'ClusterCleanupPolicy', 'PolicyException']

function getReadiness(object: KubeObject): Readiness {
  const conditions = [
    ...listAt(object, 'status', 'conditions').filter(condition => textAt(condition, 'type') === 'Ready'),
    ...listAt(object, 'status', 'conditionStatus', 'conditions'),
  ]
  const failed = conditions.filter(condition => textAt(condition, 'status') === 'False')
  const ready =
    at(object, 'status', 'conditionStatus', 'ready') ?? (conditions.length > 0 ? failed.length === 0 : null)
  if (ready === null) return { state: 'unknown', errors: [] }
  return {
    state: ready === true ? 'ready' : 'notReady',
    errors: failed.map(condition => textAt(condition, 'message')).filter(Boolean),
  }
}

const generatedNamePrefixes = new Map([
  ['ClusterPolicy', 'cpol'],
  ['ValidatingPolicy', 'vpol'],
  ['MutatingPolicy', 'mpol'],
])

const readKyvernoPolicy = memoizeByObject((resource: EngineResource): EnginePolicy => {
  const { kind, ref, object } = resource
  const unknownField = findUnknownKyvernoField(resource)
  const readChecks = isLegacy(resource) ? readLegacyChecks : readCelChecks
  const checks = readChecks(resource).map(check => guardUnknownField(check, unknownField))
  const prefix = checks.some(({ rule }) => rule.language === 'cel')
    ? generatedNamePrefixes.get(kind)
    : undefined
  return {
    ...resource,
    engine: 'kyverno',
    isDeprecated: isLegacy(resource),
    readiness: getReadiness(object),
    failurePolicy: failurePolicyOf(object),
    rules: checks.map(({ rule }) => rule),
    bindings: null,
    checks,
    exceptions: [],
    generated:
      prefix === undefined
        ? null
        : {
            kind: prefix === 'mpol' ? 'MutatingAdmissionPolicy' : 'ValidatingAdmissionPolicy',
            name: `${prefix}-${ref.name}`,
            replacesWebhook:
              (at(object, 'status', 'generated') ??
                at(object, 'status', 'validatingadmissionpolicy', 'generated')) === true,
          },
  }
})

const messageOf = ({ messages = [] }: EngineResult): string => messages.join('; ')

const formatCelMessage = (result: EngineResult): string =>
  `Policy ${result.policy.ref.name} ${result.outcome === 'fail' ? 'failed' : 'error'}: ${messageOf(result)}`

/** Go's YAML library prefers single quotes. */
function formatRuleDenial(result: EngineResult): string {
  const text = messageOf(result)
  const isSingleQuoted = needsQuotes(text) && /^[ -~]+$/.test(text)
  const scalar = isSingleQuoted ? `'${text.replaceAll("'", "''")}'` : yamlScalar(text)
  return `  ${yamlKey(result.ruleName ?? '')}: ${scalar}\n`
}

/** Source: kyverno, pkg/webhooks/utils/block.go and pkg/webhooks/resource/vpol. */
const respond: PolicyEngine['buildResponse'] = (results, { kind, namespace, name, operation }) => {
  const failed = results.filter(({ outcome }) => outcome === 'fail' || outcome === 'error')
  const denied = failed.filter(({ actions }) => actions.includes('Deny'))
  const warnings = failed
    .filter(({ actions }) => actions.includes('Warn'))
    .map(result =>
      isLegacy(result.policy)
        ? `policy ${result.policy.ref.name}.${result.ruleName}: ${messageOf(result)}`
        : formatCelMessage(result),
    )
  if (denied.length === 0) return { denial: null, warnings }
  const legacyDenials = denied.filter(({ policy }) => isLegacy(policy))
  if (legacyDenials.length === 0)
    return { denial: { code: 400, message: denied.map(formatCelMessage).join('; ') }, warnings }
  const denialsYaml = [...Map.groupBy(legacyDenials, ({ policy }) => policy.ref.name)]
    .flatMap(([policy, rules]) => [`${yamlKey(policy)}:\n`, ...rules.map(formatRuleDenial)])
    .join('')
  // The options object of a connection has no name.
  const resource = `${kind.kind}/${namespace}/${operation === 'CONNECT' ? '' : name}`
  const message = `\n\nresource ${resource} was blocked due to the following policies \n\n${denialsYaml}`
  return { denial: { code: 400, message }, warnings }
}

export const kyverno: PolicyEngine = {
  id: 'kyverno',
  name: 'Kyverno',
  ownsResource: ({ group, kind }) =>
    group === 'kyverno.io'
      ? legacyKinds.includes(kind)
      : group === 'policies.kyverno.io' && (kind === 'PolicyException' || celKinds.has(getBaseKind(kind))),
  ownsWebhook: ({ configuration }) =>
    /^kyverno-resource-(validating|mutating)-webhook-cfg/.test(configuration),
  buildResponse: respond,
  read: (objects, source, isOffline) => {
    const getController = once(() => readController(source))
    const getConfig = once(() => readConfig(source, getController()))
    const exceptionNamespace = (isLegacyKind: boolean): string | null =>
      isOffline ? '*' : getExceptionNamespace(getController(), isLegacyKind)
    const exceptions = objects
      .filter(({ kind }) => kind === 'PolicyException')
      .map(resource => readException(resource, exceptionNamespace(isLegacy(resource))))
    const policies = objects
      .filter(({ kind }) => kind !== 'PolicyException')
      .map(resource => {
        const policyExceptions = exceptions.filter(exception => findTargets(exception, resource).length > 0)
        const policy = readKyvernoPolicy(resource)
        return policyExceptions.length === 0 ? policy : { ...policy, exceptions: policyExceptions }
      })
    return {
      engine: 'kyverno',
      policies,
      exceptions,
      // Background scans ignore the resource filters by default.
      filter: (_check, enforcementPoint) =>
        enforcementPoint === 'admission' ? getConfig().filter : matchAll,
      getExemptions: () => getConfig().exemptions,
      settings: () => (isOffline ? {} : getConfig().settings),
      version: () => getController().minor,
      exceptionNamespace,
      expansions: [],
      inventory: () => ({ json: '{}', hasSecrets: false }),
    }
  },
}
