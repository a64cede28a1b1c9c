import { findUnknownField } from '#shared/admission/model/knownFields.ts'
import { once } from '#shared/async/index.ts'
import {
  apiVersionOf,
  at,
  type Fields,
  fieldsOf,
  type KubeObject,
  listAt,
  listOf,
  textAt,
} from '#shared/kube/index.ts'
import { allOf, labelsOf, type Matcher, type Mismatch, matchAll, noMatch } from '../matcher.ts'
import type {
  CheckOutcome,
  EnforcementPoint,
  EngineAction,
  EngineCheck,
  EngineContext,
  EnginePolicy,
  EngineResource,
  PolicyEngine,
  Readiness,
} from '../model.ts'
import { memoizeByObject, mismatchToOutcome, notEvaluated } from '../outcomes.ts'
import { guardUnknownField } from '../unknownFields.ts'
import {
  createConfigMatcher,
  findGatekeeperNamespace,
  getConfigExemptions,
  readConfig,
  readInventory,
} from './config.ts'
import { findRelevantTemplates, getExpandedResources, reviewDerivedObjects } from './expansion.ts'
import {
  appliesTo,
  createMatcher,
  createNamespaceMatcher,
  toNamespaceConditions,
  toResourceRules,
} from './match.ts'
import { readCode, type TemplateCode } from './template.ts'

const templateGroup = 'templates.gatekeeper.sh'
const constraintGroup = 'constraints.gatekeeper.sh'
const mutationGroup = 'mutations.gatekeeper.sh'
const expansionGroup = 'expansion.gatekeeper.sh'

const enforcementPointNames: Readonly<Record<EnforcementPoint, string>> = {
  admission: 'validation.gatekeeper.sh',
  audit: 'audit.gatekeeper.sh',
  test: 'gator.gatekeeper.sh',
}

const actionNames = new Map<unknown, EngineAction>([
  ['deny', 'Deny'],
  ['warn', 'Warn'],
  ['dryrun', 'Audit'],
])

function getActions(spec: Fields, point: string): readonly EngineAction[] {
  const action = spec.enforcementAction || 'deny'
  const scoped = listOf(spec.scopedEnforcementActions).filter(entry =>
    listAt(entry, 'enforcementPoints').some(item => ['*', point].includes(textAt(item, 'name'))),
  )
  const names = action === 'scoped' ? scoped.map(entry => at(entry, 'action')) : [action]
  // Gatekeeper reports violations of a constraint with an unknown action, but does not enforce it.
  return [...new Set(names.map(name => actionNames.get(name) ?? 'Audit'))]
}

function getReadiness(object: KubeObject): Readiness {
  const podStatuses = listAt(object, 'status', 'byPod')
  const errors = [
    ...new Set(podStatuses.flatMap(pod => listAt(pod, 'errors').map(error => textAt(error, 'message')))),
  ]
  const created = at(object, 'status', 'created')
  // An enforced constraint is ready even with errors, such as a failure to generate its binding.
  if (podStatuses.length > 0 && podStatuses.every(pod => at(pod, 'enforced') === true))
    return { state: 'ready', errors }
  if (errors.length > 0 || created === false || podStatuses.some(pod => at(pod, 'enforced') === false))
    return { state: 'notReady', errors }
  return { state: created === true || podStatuses.length > 0 ? 'ready' : 'unknown', errors }
}

/** A constraint applies if it matches the new or the old object. */
function matchNewOrOldObject(matcher: Matcher, { matchInput, request }: EngineContext): Mismatch | null {
  const mismatch = matcher(matchInput)
  if (mismatch === null || request.oldObject === null || matchInput.object === null) return mismatch
  const { oldObject } = request
  const oldMismatch = matcher({
    ...matchInput,
    object: oldObject,
    ...(matchInput.isNamespace ? { namespaceLabels: () => labelsOf(oldObject) } : {}),
  })
  return oldMismatch?.type === 'no' ? mismatch : oldMismatch
}

const knownConstraintFields = {
  '': 'enforcementAction match parameters scopedEnforcementActions',
  match: 'excludedNamespaces kinds labelSelector name namespaceSelector namespaces scope source',
  'match.kinds': 'apiGroups kinds',
  scopedEnforcementActions: 'action enforcementPoints',
}

function createConstraintCheck(
  constraint: EngineResource,
  code: TemplateCode,
  allExpansions: readonly KubeObject[],
): EngineCheck {
  const { kind, ref, object } = constraint
  const spec = fieldsOf(object.spec)
  const match = fieldsOf(spec.match)
  const matcher = createMatcher(match)
  const admissionActions = getActions(spec, enforcementPointNames.admission)
  const source = { kind, ref }
  const expansions = findRelevantTemplates(match, allExpansions)
  const matchNamespace = createNamespaceMatcher(match)
  const review = (context: EngineContext, actions: readonly EngineAction[]): CheckOutcome => {
    const mismatch = matchNewOrOldObject(matcher, context)
    return {
      ...(mismatch === null ? code.run(object, context) : { ...mismatchToOutcome(mismatch), source }),
      actions,
    }
  }
  const check: EngineCheck = {
    rule: code.rule,
    binding: {
      ...constraint,
      readiness: getReadiness(object),
      generatedNames: [`gatekeeper-${kind.toLowerCase()}-${ref.name}`, `gatekeeper-${ref.name}`],
    },
    actions: [admissionActions, getActions(spec, 'vap.k8s.io')].find(item => item.length > 0) ?? ['Audit'],
    resources: [...toResourceRules(match.kinds, match), ...getExpandedResources(expansions)],
    namespaces: toNamespaceConditions(match),
    webhook: { phase: 'validating', path: '/v1/admit' },
    evaluate: context => {
      const point = enforcementPointNames[context.enforcementPoint]
      const actions = getActions(spec, point)
      if (actions.length === 0) {
        const reason = `The constraint has no action for ${point}.`
        return [{ outcome: 'notMatched', field: 'spec.scopedEnforcementActions', reason, source }]
      }
      const outcome = review(context, actions)
      if (expansions.length === 0 || matchNamespace(context.matchInput)?.type === 'no') return [outcome]
      const derived = reviewDerivedObjects(expansions, context, (derivedContext, template) => {
        const override = textAt(template, 'spec', 'enforcementAction')
        return review(derivedContext, override === '' ? actions : [actionNames.get(override) ?? 'Audit'])
      })
      const matched = [outcome, ...derived].filter(item => item.outcome !== 'notMatched')
      return matched.length > 0 ? matched : [outcome]
    },
  }
  return guardUnknownField(check, code.unknownField ?? findUnknownField(spec, 'spec', knownConstraintFields))
}

const policyDefaults = {
  engine: 'gatekeeper',
  isDeprecated: false,
  failurePolicy: null,
  exceptions: [],
} as const

const readTemplate = memoizeByObject(({ object }: EngineResource) => {
  const code = readCode(object)
  return {
    code,
    getCheck: memoizeByObject((constraint: EngineResource) => createConstraintCheck(constraint, code, [])),
  }
})

function toTemplatePolicy(
  template: EngineResource,
  constraints: readonly EngineResource[],
  expansions: readonly KubeObject[],
): EnginePolicy {
  const { code, getCheck } = readTemplate(template)
  const checks = constraints.map(item =>
    expansions.length === 0 ? getCheck(item) : createConstraintCheck(item, code, expansions),
  )
  const name = `gatekeeper-${template.ref.name}`
  return {
    ...template,
    ...policyDefaults,
    readiness: getReadiness(template.object),
    rules: [code.rule],
    bindings: checks.flatMap(({ binding }) => binding ?? []),
    checks,
    generated:
      code.rule.language === 'cel'
        ? { kind: 'ValidatingAdmissionPolicy', name, replacesWebhook: false }
        : null,
  }
}

function createPlaceholderPolicy(
  kind: string,
  constraints: readonly EngineResource[],
  expansions: readonly KubeObject[],
): EnginePolicy {
  const name = kind.toLowerCase()
  const resource = { group: templateGroup, version: 'v1', resource: 'constrainttemplates' }
  const object = { apiVersion: apiVersionOf(resource), kind: 'ConstraintTemplate', metadata: { name } }
  const template = { kind: object.kind, object, ref: { resource, namespace: '', name } }
  const code = {
    rule: readCode(object).rule,
    run: () => notEvaluated(`The constraint matches, but ConstraintTemplate ${name} is not loaded.`, ''),
  }
  return {
    ...toTemplatePolicy(template, [], []),
    checks: constraints.map(item => createConstraintCheck(item, code, expansions)),
  }
}

const toMutatorPolicy = memoizeByObject((mutator: EngineResource): EnginePolicy => {
  const spec = fieldsOf(mutator.object.spec)
  const match = fieldsOf(spec.match)
  const applyTo = mutator.kind === 'AssignMetadata' ? null : listOf(spec.applyTo)
  const matcher = allOf([
    ({ request: { kind } }) =>
      applyTo === null || appliesTo(applyTo, kind)
        ? null
        : noMatch('spec.applyTo', `spec.applyTo does not include ${apiVersionOf(kind)} ${kind.kind}.`),
    createMatcher(match),
  ])
  const rule = {
    name: '',
    field: 'spec',
    type: 'mutate',
    language: 'other',
    expressions: [],
    autogen: [],
  } as const
  const matchedOutcome = notEvaluated(
    `The mutator matches and may change ${textAt(spec, 'location')}.`,
    'spec.location',
  )
  const check: EngineCheck = {
    rule,
    binding: null,
    actions: ['Mutate'],
    resources: toResourceRules(applyTo ?? match.kinds, match),
    namespaces: toNamespaceConditions(match),
    webhook: { phase: 'mutating', path: '/v1/mutate' },
    evaluate: ({ matchInput }) => {
      const mismatch = matcher(matchInput)
      return [mismatch === null ? matchedOutcome : mismatchToOutcome(mismatch)]
    },
  }
  return {
    ...mutator,
    ...policyDefaults,
    readiness: getReadiness(mutator.object),
    rules: [rule],
    bindings: null,
    checks: [check],
    generated: null,
  }
})

/** Builds the webhook's admission response. Source: gatekeeper, pkg/webhook/policy.go. */
const respond: PolicyEngine['buildResponse'] = results => {
  const getMessages = (action: EngineAction): readonly string[] =>
    results
      // Gatekeeper reports Rego errors as violations. CEL errors are skipped, because they have the outcome
      // `error` only under failurePolicy Ignore.
      .filter(
        ({ outcome, check }) => outcome === 'fail' || (outcome === 'error' && check.rule.language === 'rego'),
      )
      .filter(({ actions }) => actions.includes(action))
      .flatMap(({ check, messages = [] }) =>
        messages.map(message => `[${check.binding?.ref.name}] ${message}`),
      )
  const denials = getMessages('Deny')
  return {
    denial: denials.length === 0 ? null : { code: 403, message: denials.join('\n') },
    warnings: getMessages('Warn'),
  }
}

const getProcessName = ({ rule }: EngineCheck): string =>
  rule.type === 'mutate' ? 'mutation-webhook' : 'webhook'

export const gatekeeper: PolicyEngine = {
  id: 'gatekeeper',
  name: 'Gatekeeper',
  ownsResource: ({ group }) =>
    [templateGroup, constraintGroup, mutationGroup, expansionGroup].includes(group),
  ownsWebhook: ({ name }) => name === 'validation.gatekeeper.sh' || name === 'mutation.gatekeeper.sh',
  buildResponse: respond,
  read: (objects, source, isOffline) => {
    const getObjectsInGroup = (group: string): readonly EngineResource[] =>
      objects.filter(({ ref }) => ref.resource.group === group)
    const constraints = Map.groupBy(getObjectsInGroup(constraintGroup), ({ kind }) => kind)
    const expansions = getObjectsInGroup(expansionGroup).map(({ object }) => object)
    const getConfig = once(() => readConfig(source))
    const getNamespace = once(() => findGatekeeperNamespace(source))
    const getConstraintKind = ({ object }: EngineResource): string =>
      textAt(object, 'spec', 'crd', 'spec', 'names', 'kind')
    const definedKinds = new Set(getObjectsInGroup(templateGroup).map(getConstraintKind))
    return {
      engine: 'gatekeeper',
      policies: [
        ...getObjectsInGroup(mutationGroup).map(toMutatorPolicy),
        ...getObjectsInGroup(templateGroup).map(template =>
          toTemplatePolicy(template, constraints.get(getConstraintKind(template)) ?? [], expansions),
        ),
      ],
      placeholderPolicies: [...constraints].flatMap(([kind, constraintsOfKind]) =>
        definedKinds.has(kind) ? [] : createPlaceholderPolicy(kind, constraintsOfKind, expansions),
      ),
      exceptions: [],
      filter: (check, point) =>
        point === 'test'
          ? matchAll
          : createConfigMatcher(
              getConfig(),
              point === 'audit' ? 'audit' : getProcessName(check),
              getNamespace() ?? undefined,
            ),
      getExemptions: check => getConfigExemptions(getConfig(), getProcessName(check)),
      version: () => null,
      exceptionNamespace: () => '',
      expansions,
      inventory: once(() => readInventory(source, isOffline)),
    }
  },
}
