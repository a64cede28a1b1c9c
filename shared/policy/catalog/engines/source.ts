import { policyEngines } from '#shared/admission/engines/engine.ts'
import { engineObjectId, engineRuleId } from '#shared/admission/engines/engineIds.ts'
import type {
  EngineExpression,
  EnginePolicy,
  EngineResource,
  EngineRule,
} from '#shared/admission/engines/model.ts'
import { memoizeByObject } from '#shared/admission/engines/outcomes.ts'
import type { EntryFinding } from '#shared/admission/findings/types.ts'
import { printYaml } from '#shared/diff/index.ts'
import { at, listAt, type SourceLoadState, textAt, timeAt } from '#shared/kube/index.ts'
import { hideSecretData } from '#shared/secrets/index.ts'
import { createField } from '../match.ts'
import { readDescription } from '../summary.ts'
import type { CatalogCode, CatalogPolicy, CatalogRule, CatalogSource } from '../types.ts'
import { getRawRule, toCatalogBindings } from './bindings.ts'
import { type EngineCluster, findEngineProblems, hasAllConstraints } from './problems.ts'

/**
 * Adds Kyverno and Gatekeeper policies to the catalog. A generated admission policy is merged into the entry
 * of the policy that it came from.
 */
export function withEnginePolicies(
  native: CatalogSource,
  cluster: EngineCluster,
  sources: readonly SourceLoadState[],
): CatalogSource {
  const problems = Map.groupBy(findEngineProblems(cluster), ({ resource }) => resource.object)
  const problemsOf = (subject: EngineResource): readonly EntryFinding[] =>
    (problems.get(subject.object) ?? []).map(({ finding }) => finding)
  const nativeByKey = new Map(native.policies.map(policy => [`${policy.kind}/${policy.name}`, policy]))
  const entries = cluster.state.policies.map((policy): CatalogPolicy => {
    const entry = toCatalogPolicy(policy, cluster, problemsOf)
    const key = `${policy.generated?.kind}/${policy.generated?.name}`
    const generated = cluster.hasGeneratedPolicy(policy) ? nativeByKey.get(key) : undefined
    if (!generated?.ref) return entry
    nativeByKey.delete(key)
    return {
      ...entry,
      aliases: [generated.id, ...generated.bindings.map(({ id }) => id)],
      related: [
        ...(entry.related ?? []),
        { role: 'Generated policy', ref: generated.ref, note: generated.kind },
      ],
      problems: [
        ...entry.problems,
        ...generated.problems.filter(
          ({ id }) => id !== 'policy-not-bound' || policy.generated?.replacesWebhook,
        ),
      ],
    }
  })
  return { sources: [...native.sources, ...sources], policies: [...nativeByKey.values(), ...entries] }
}

function toCatalogPolicy(
  policy: EnginePolicy,
  cluster: EngineCluster,
  problemsOf: (subject: EngineResource) => readonly EntryFinding[],
): CatalogPolicy {
  const { kind, ref, checks, exceptions, bindings: constraints } = policy
  const isComplete = constraints === null || hasAllConstraints(policy, cluster)
  const resourceRules = checks.flatMap(check => check.resources)
  const webhooks = checks.flatMap(check => cluster.findWebhooks(policy, check) ?? [])
  return {
    id: engineObjectId(policy),
    engine: policyEngines[policy.engine].name,
    kind,
    name: ref.name,
    description: readDescription(policy.object),
    ref,
    resourceRules: [...new Map(resourceRules.map(rule => [JSON.stringify(rule), rule])).values()],
    excludedRules: [],
    rules: getCatalogRules(policy),
    bindings: checks.flatMap(check =>
      toCatalogBindings(policy, check, cluster).map(binding => ({
        ...binding,
        problems: check.binding === null ? [] : problemsOf(check.binding),
      })),
    ),
    ...(!isComplete && {
      fallbackOutcome: { state: 'unknown', reason: 'Some constraints could not be listed.' },
    }),
    ...(isComplete &&
      constraints?.length === 0 && {
        fallbackOutcome: { state: 'inactive', reason: 'The template has no constraints.' },
      }),
    fields: [
      ...createField('Namespace', ref.namespace),
      ...createField('Failure policy', policy.failurePolicy ?? ''),
      ...createField(
        'API version',
        `${ref.resource.group}/${ref.resource.version}${policy.isDeprecated ? ' (deprecated)' : ''}`,
      ),
    ],
    problems: [policy, ...exceptions].flatMap(problemsOf),
    related: exceptions.map(({ ref, expiresAt, isEnabled }) => ({
      role: 'Exception',
      ref,
      note: [
        expiresAt === null ? '' : `Valid until ${new Date(expiresAt).toISOString().slice(0, 10)}.`,
        isEnabled === null ? 'Could not check whether Kyverno enables exceptions.' : '',
      ]
        .filter(Boolean)
        .join(' '),
    })),
    webhooks: [...new Set(webhooks.map(({ id }) => id))],
    changedAt: Math.max(...[policy, ...(constraints ?? []), ...exceptions].map(getLastChangeTime)),
    supportedTools: ['audit'],
  }
}

/** Status updates do not count, because Gatekeeper writes one after every audit. */
function getLastChangeTime({ object }: EngineResource): number {
  const writes = listAt(object, 'metadata', 'managedFields').filter(
    item => textAt(item, 'subresource') === '',
  )
  return Math.max(0, ...writes.map(item => timeAt(item, 'time')))
}

const roleTitles: Readonly<Record<EngineExpression['role'], string>> = {
  condition: 'Match condition',
  variable: 'Variable',
  validation: 'Validation',
  mutation: 'Mutation',
  rego: 'Rego',
}

const getCatalogRules = memoizeByObject((policy: EnginePolicy): readonly CatalogRule[] =>
  policy.rules.flatMap(rule => {
    if (rule.expressions.length === 0 || rule.language === 'other') return [toYamlRule(policy, rule)]
    const expressions = rule.expressions.map(expression => toExpressionRule(expression, rule))
    // Add a heading entry so that denials, which report only the rule name, can link to it.
    const preconditions = at(getRawRule(policy, rule.field), 'preconditions')
    const code = preconditions ? toYamlCode({ preconditions }) : null
    const heading = { path: engineRuleId(rule.field), title: `Rule ${rule.name}`, code, message: '' }
    return rule.name === '' ? expressions : [heading, ...expressions]
  }),
)

function toExpressionRule(expression: EngineExpression, { expressions }: EngineRule): CatalogRule {
  const { role, field, source, label } = expression
  const sameRoleExpressions = expressions.filter(item => item.role === role)
  const isNumbered = role === 'validation' || role === 'mutation'
  return {
    path: engineRuleId(field),
    title:
      `${roleTitles[role]} ${isNumbered ? `${sameRoleExpressions.indexOf(expression) + 1} of ${sameRoleExpressions.length}` : label}`.trim(),
    code: { language: role === 'rego' ? 'text' : 'cel', text: source, warnings: [] },
    message: role === 'validation' ? label : '',
  }
}

function toYamlCode(value: unknown): CatalogCode {
  return { language: 'text', text: printYaml(hideSecretData(value)).trimEnd(), warnings: [] }
}

/** A rule without expressions is shown as YAML. */
function toYamlRule(policy: EnginePolicy, { field, name }: EngineRule): CatalogRule {
  const rawRule = getRawRule(policy, field) ?? policy.object.spec ?? {}
  return {
    path: engineRuleId(field),
    title: name === '' ? 'Spec' : `Rule ${name}`,
    code: toYamlCode(rawRule),
    message: String(at(rawRule, 'validate', 'message') ?? ''),
  }
}
