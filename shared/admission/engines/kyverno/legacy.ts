/** ClusterPolicy, Policy and the cleanup policies. Only `validate.cel` is evaluated. */

import { operations, type Rule } from '#shared/admission/model/rules.ts'
import { once } from '#shared/async/index.ts'
import {
  at,
  type Fields,
  fieldsOf,
  findObject,
  isSet,
  listAt,
  listOf,
  objectOf,
  parseApiVersion,
  resourceOfKind,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import { allOf, matchesWildcard } from '../matcher.ts'
import type {
  EngineAction,
  EngineCheck,
  EngineContext,
  EngineResource,
  EngineRule,
  Outcome,
} from '../model.ts'
import { compileAsNative, evaluateAsNative, expressionsAt, notEvaluated, outcomeOf } from '../outcomes.ts'
import { type Controller, legacyAutogen, legacyRuleFor } from './autogen.ts'
import { withExceptions } from './exceptions.ts'
import {
  filtersOf,
  namespaceScope,
  parseKind,
  readExclude,
  readMatch,
  testWildcardSelector,
} from './match.ts'
import { failurePolicyOf, ownNamespace, ownScope } from './spec.ts'

export function legacyChecks(policy: EngineResource): readonly EngineCheck[] {
  const spec = fieldsOf(policy.object.spec)
  if (policy.kind.endsWith('CleanupPolicy')) return [readCheck(policy, spec, 'spec', 'delete')]
  return listOf(spec.rules).map((entry, index) => {
    const type = (['mutate', 'generate', 'verifyImages'] as const).find(
      key => Object.keys(at(entry, key) ?? {}).length > 0,
    )
    return readCheck(policy, fieldsOf(entry), `spec.rules[${index}]`, type ?? 'validate')
  })
}

function readCheck(
  policy: EngineResource,
  written: Fields,
  field: string,
  type: EngineRule['type'],
): EngineCheck {
  const spec = fieldsOf(policy.object.spec)
  const controllers = type === 'delete' ? [] : legacyAutogen(policy.object, written)
  const cel = at(written, 'validate', 'cel')
  const rule: EngineRule = {
    name: textAt(written, 'name'),
    field,
    type,
    language: cel ? 'cel' : 'other',
    autogen: controllers.map(({ kind }) => kind),
    expressions: [
      ...expressionsAt('condition', `${field}.celPreconditions`, written.celPreconditions),
      ...expressionsAt('variable', `${field}.validate.cel.variables`, at(cel, 'variables')),
      ...expressionsAt('validation', `${field}.validate.cel.expressions`, at(cel, 'expressions')),
    ],
  }
  const original = readVariant(policy, written, rule)
  const generated = controllers.map(target => ({
    target,
    variant: once(() => readVariant(policy, legacyRuleFor(written, target), rule)),
  }))
  const configured =
    textAt(written, 'validate', 'failureAction') ||
    textAt(listAt(written, 'verifyImages')[0], 'failureAction')
  return {
    rule,
    binding: null,
    actions: actionsOf(type, configured || textAt(spec, 'validationFailureAction'), spec),
    resources: resourcesOf(written, type, controllers),
    namespaces: [...ownScope(policy), ...namespaceScope(written, field)],
    webhook: webhookOf(policy, written, type),
    evaluate: context => {
      if (context.point === 'audit' && spec.background === false)
        return [
          {
            outcome: 'notMatched',
            field: 'spec.background',
            reason: 'Background scans are off for this policy.',
          },
        ]
      const { group, kind } = context.request.kind
      const extra = generated.filter(({ target }) => target.kind === kind && target.group === group)
      const outcomes = [original, ...extra.map(({ variant }) => variant())].map(each => each(context))
      const matched = outcomes.filter(({ outcome }) => outcome !== 'notMatched')
      return matched.length > 0 ? matched : outcomes.slice(-1)
    },
  }
}

function actionsOf(type: EngineRule['type'], failureAction: string, spec: Fields): readonly EngineAction[] {
  if (type === 'mutate') return ['Mutate']
  if (type === 'generate') return ['Generate']
  if (type === 'delete') return ['Delete']
  const actions: EngineAction[] = type === 'verifyImages' ? ['Mutate'] : []
  if (failureAction.toLowerCase() === 'enforce') return ['Deny', ...actions]
  return spec.emitWarning === true ? ['Audit', 'Warn', ...actions] : ['Audit', ...actions]
}

function webhookOf(
  { object, ref }: EngineResource,
  rule: Fields,
  type: EngineRule['type'],
): EngineCheck['webhook'] {
  if (type === 'delete' || at(object, 'spec', 'admission') === false) return null
  const mutates = type === 'verifyImages' || (type === 'mutate' && !isSet(rule, 'mutate', 'targets'))
  const isFineGrained = listAt(object, 'spec', 'webhookConfiguration', 'matchConditions').length > 0
  const suffix = isFineGrained ? ['finegrained', ref.namespace, ref.name] : []
  const segments = [mutates ? 'mutate' : 'validate', failurePolicyOf(object).toLowerCase(), ...suffix]
  return { phase: mutates ? 'mutating' : 'validating', path: `/${segments.filter(Boolean).join('/')}` }
}

function resourcesOf(
  rule: Fields,
  type: EngineRule['type'],
  controllers: readonly Controller[],
): readonly Rule[] {
  const defaults = type === 'mutate' || type === 'verifyImages' ? ['CREATE', 'UPDATE'] : operations
  return filtersOf(rule.match).flatMap(({ resources }) => {
    const listed = stringsOf(at(resources, 'operations'))
    const ruleFor = (group: string, version: string, resource: string): Rule => ({
      operations: listed.length > 0 ? listed : defaults,
      apiGroups: [group],
      apiVersions: [version],
      resources: [resource],
      resourceNames: [],
      scope: '*',
    })
    return stringsOf(at(resources, 'kinds'))
      .map(parseKind)
      .flatMap(({ group, version, kind, subresource }) => {
        const resource = /[*?]/.test(kind) ? '*' : resourceOfKind(kind)
        const own = ruleFor(group, version, subresource === '' ? resource : `${resource}/${subresource}`)
        return kind === 'Pod'
          ? [own, ...controllers.map(each => ruleFor(each.group, 'v1', each.resource))]
          : [own]
      })
  })
}

/** A rule as written, or as generated for one controller. */
type Variant = (context: EngineContext) => Outcome

function readVariant(policy: EngineResource, written: Fields, rule: EngineRule): Variant {
  const { field } = rule
  const ruleName = textAt(written, 'name')
  const matcher = allOf([
    readMatch(written.match, `${field}.match`),
    ownNamespace(policy),
    readExclude(written.exclude, `${field}.exclude`),
  ])
  const run =
    rule.language === 'cel'
      ? celRunner(policy, written, field)
      : () =>
          notEvaluated('The rule matches, but Gatehouse evaluates only Kyverno rules that use CEL.', field)
  return context => {
    const mismatch = matcher(context.subject)
    if (mismatch?.type === 'no') return { ...outcomeOf(mismatch), ruleName }
    const outcome =
      mismatch === null ? withExceptions(context, ruleName, () => run(context)) : outcomeOf(mismatch)
    return { ...outcome, ruleName, ...overriddenActions(written, rule, context) }
  }
}

function overriddenActions(
  written: Fields,
  { type }: EngineRule,
  { policy, subject }: EngineContext,
): Pick<Outcome, 'actions' | 'doubt'> {
  const spec = fieldsOf(policy.object.spec)
  const own = listAt(written, 'validate', 'failureActionOverrides')
  for (const override of own.length > 0 ? own : listOf(spec.validationFailureActionOverrides)) {
    const { action, namespaces, namespaceSelector } = fieldsOf(override)
    if (
      namespaces
        ? !stringsOf(namespaces).some(each => matchesWildcard(each, subject.namespace))
        : !namespaceSelector
    )
      continue
    const mismatch = namespaceSelector
      ? testWildcardSelector(
          'failureActionOverrides',
          namespaceSelector,
          subject.namespaceLabels(),
          `namespace ${subject.namespace}`,
        )
      : null
    if (mismatch === null) return { actions: actionsOf(type, String(action), spec) }
    if (mismatch.type === 'unknown')
      return { actions: actionsOf(type, 'Enforce', spec), doubt: mismatch.reason }
  }
  return {}
}

function celRunner(
  { object }: EngineResource,
  rule: Fields,
  field: string,
): (context: EngineContext) => Outcome {
  const cel = fieldsOf(at(rule, 'validate', 'cel'))
  const program = once(() =>
    compileAsNative({
      paramKind: cel.paramKind ?? null,
      matchConditions: listOf(rule.celPreconditions),
      variables: listOf(cel.variables),
      validations: listOf(cel.expressions).map(each => ({
        ...fieldsOf(each),
        message: textAt(each, 'message') || textAt(rule, 'validate', 'message'),
      })),
    }),
  )
  const locate = (path: string): string =>
    path
      .replace('spec.validations', `${field}.validate.cel.expressions`)
      .replace('spec.matchConditions', `${field}.celPreconditions`)
  return context => {
    if (Object.keys(rule.preconditions ?? {}).length > 0)
      return notEvaluated('The rule matches, but its preconditions use JMESPath.', `${field}.preconditions`)
    if (at(object, 'spec', 'applyRules') === 'One' && field !== 'spec.rules[0]')
      return notEvaluated('The rule runs only if no earlier rule applies.', 'spec.applyRules')
    const params = cel.paramKind ? findParams(cel, context) : null
    if (params === undefined)
      return notEvaluated(
        'The rule’s parameter object was not found by name.',
        `${field}.validate.cel.paramRef`,
      )
    const outcome = evaluateAsNative(program(), params && objectOf(params), locate, context)
    // Kyverno reports only the first failed validation.
    return outcome.messages === undefined ? outcome : { ...outcome, messages: outcome.messages.slice(0, 1) }
  }
}

function findParams(cel: Fields, { world, request }: EngineContext): unknown {
  const kind = {
    ...parseApiVersion(textAt(cel, 'paramKind', 'apiVersion')),
    kind: textAt(cel, 'paramKind', 'kind'),
  }
  const info = world.served.resources.find(each => each.group === kind.group && each.kind === kind.kind)
  const name = textAt(cel, 'paramRef', 'name')
  if (info === undefined || name === '') return undefined
  const found = findObject(
    world,
    kind,
    info.namespaced ? textAt(cel, 'paramRef', 'namespace') || request.namespace : '',
    name,
  )
  return found.state === 'found' ? found.object : undefined
}
