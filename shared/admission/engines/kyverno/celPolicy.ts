/** Reads the policy kinds in `policies.kyverno.io`. Only ValidatingPolicy and MutatingPolicy are evaluated. */

import { matchPolicy } from '#shared/admission/matching/policy.ts'
import { getMutationPath, type Policy, readPolicy } from '#shared/admission/model/policies.ts'
import { readSelector, toSelectorConditions } from '#shared/admission/model/selectors.ts'
import { getOrCreate, once } from '#shared/async/index.ts'
import { at, type Fields, fieldsOf, isSet, listAt, stringsOf } from '#shared/kube/index.ts'
import { type Mismatch, noMatch } from '../matcher.ts'
import type {
  CheckOutcome,
  EngineAction,
  EngineCheck,
  EngineContext,
  EngineResource,
  EngineRule,
} from '../model.ts'
import { mismatchToOutcome, notEvaluated, readExpressions } from '../outcomes.ts'
import {
  type AutogenTarget,
  getCelAutogenTargets,
  rewriteMutatingSpec,
  rewriteValidatingSpec,
} from './autogen.ts'
import { withExceptions } from './exceptions.ts'
import { type AllowLists, compileProgram, type Program, runProgram } from './program.ts'
import { createOwnNamespaceMatcher, getOwnNamespaceConditions } from './spec.ts'

interface KindTraits {
  readonly type: EngineRule['type']
  readonly webhookPath: string
  readonly action?: EngineAction
}

export const celKinds: ReadonlyMap<string, KindTraits> = new Map<string, KindTraits>([
  ['ValidatingPolicy', { type: 'validate', webhookPath: 'vpol' }],
  ['MutatingPolicy', { type: 'mutate', webhookPath: 'mpol', action: 'Mutate' }],
  ['GeneratingPolicy', { type: 'generate', webhookPath: 'gpol', action: 'Generate' }],
  ['ImageValidatingPolicy', { type: 'verifyImages', webhookPath: 'ivpol/validate' }],
  ['DeletingPolicy', { type: 'delete', webhookPath: '', action: 'Delete' }],
])

export const getBaseKind = (kind: string): string => kind.replace(/^Namespaced/, '')

function readRule(
  spec: Fields,
  convertedPolicy: Policy,
  type: EngineRule['type'],
  controllers: readonly AutogenTarget[],
): EngineRule {
  return {
    name: '',
    field: 'spec',
    type,
    language: 'cel',
    autogen: controllers.map(({ kind, resource }) => kind || resource),
    expressions: [
      ...readExpressions('condition', 'spec.matchConditions', spec.matchConditions),
      ...readExpressions('variable', 'spec.variables', spec.variables),
      ...readExpressions('validation', 'spec.validations', spec.validations),
      ...convertedPolicy.mutations.map(({ patchType, expression }, index) => ({
        role: 'mutation' as const,
        field: getMutationPath(patchType, index),
        source: expression,
        label: '',
      })),
    ],
  }
}

export function readCelChecks(policy: EngineResource): readonly EngineCheck[] {
  const traits = celKinds.get(getBaseKind(policy.kind))
  if (traits === undefined) return []
  const { type, webhookPath, action } = traits
  const spec = fieldsOf(policy.object.spec)
  const parsed = readPolicy({ ...policy.object, kind: '' })
  const controllers = type === 'generate' || type === 'delete' ? [] : getCelAutogenTargets(spec)
  const autogenRules = controllers.flatMap(({ group, kind, resource }) =>
    parsed.match.rules.map(rule => ({
      ...rule,
      apiGroups: [group],
      apiVersions: [kind ? 'v1' : '*'],
      resources: [resource],
    })),
  )
  const convertedPolicy = {
    ...parsed,
    match: { ...parsed.match, rules: [...parsed.match.rules, ...autogenRules] },
  }
  const isNamespaced = policy.kind !== getBaseKind(policy.kind)
  const runsAtAdmission =
    webhookPath !== '' &&
    at(spec, 'evaluation', 'admission', 'enabled') !== false &&
    at(spec, 'evaluation', 'mode') !== 'JSON'
  const validationActions = stringsOf(spec.validationActions).filter(
    item => item === 'Deny' || item === 'Warn' || item === 'Audit',
  )
  const matchNamespace = createOwnNamespaceMatcher(policy)
  const run = createRunner(spec, type, controllers)
  const failureActions: readonly EngineAction[] = validationActions.length > 0 ? validationActions : ['Deny']
  return [
    {
      rule: readRule(spec, convertedPolicy, type, controllers),
      binding: null,
      actions: action === undefined ? failureActions : [action],
      resources: convertedPolicy.match.rules,
      namespaces: [
        ...getOwnNamespaceConditions(policy),
        ...toSelectorConditions(
          'spec.matchConstraints.namespaceSelector',
          convertedPolicy.match.namespaceSelector,
        ),
      ],
      webhook: runsAtAdmission
        ? {
            phase: type === 'mutate' ? 'mutating' : 'validating',
            path: `/${isNamespaced ? 'n' : ''}${webhookPath}/${policy.ref.name}`,
          }
        : null,
      evaluate: context => {
        const mismatch =
          matchNamespace(context.matchInput) ?? matchConstraints(convertedPolicy, spec, context)
        return [mismatch === null ? run(context) : mismatchToOutcome(mismatch)]
      },
    },
  ]
}

function matchConstraints(
  convertedPolicy: Policy,
  spec: Fields,
  { request, cluster, enforcementPoint }: EngineContext,
): Mismatch | null {
  if (enforcementPoint === 'audit' && at(spec, 'evaluation', 'background', 'enabled') === false)
    return noMatch('spec.evaluation.background', 'Background scans are off for this policy.')
  if (!isSet(spec, 'matchConstraints'))
    return noMatch('spec.matchConstraints', 'The policy has no matchConstraints.')
  const match = matchPolicy(convertedPolicy, request, cluster)
  const field = match.field === '' ? 'spec.matchConstraints' : `spec.matchConstraints.${match.field}`
  if (match.type === 'notMatched') {
    // Autogen rules are not in the manifest, so report the original rule instead.
    const isAutogenRule =
      /^resourceRules\[[1-9]/.test(match.field) &&
      listAt(spec, 'matchConstraints', 'resourceRules').length === 1
    const toOriginalIndex = (text: string): string =>
      isAutogenRule ? text.replace(/resourceRules\[\d+\]/, 'resourceRules[0]') : text
    return noMatch(toOriginalIndex(field), toOriginalIndex(match.reason))
  }
  if (match.type !== 'matched') return { type: 'unknown', field, reason: match.reason }
  return match.isEquivalent
    ? { type: 'unknown', field, reason: 'The policy matches another API version of this resource.' }
    : null
}

function createRunner(
  spec: Fields,
  type: EngineRule['type'],
  controllers: readonly AutogenTarget[],
): (context: EngineContext) => CheckOutcome {
  if (type !== 'validate' && type !== 'mutate')
    return context =>
      withExceptions(context, '', () =>
        notEvaluated(
          `The policy matches, but Gatehouse does not evaluate ${context.policy.kind} objects.`,
          'spec',
        ),
      )
  const getProgram = once(() => compileProgram(spec, type))
  const runAutogen = createAutogenRunner(spec, type)
  return context =>
    withExceptions(context, '', allowLists => {
      const controller = controllers.find(({ resource }) => resource === context.request.resource.resource)
      if (controller?.kind === '')
        return notEvaluated('Gatehouse does not evaluate autogen for custom controllers.', 'spec.autogen')
      if (isSet(spec, 'targetMatchConstraints'))
        return notEvaluated('The policy mutates other objects.', 'spec.targetMatchConstraints')
      const outcome = controller
        ? runAutogen(controller, context, allowLists)
        : runProgram(getProgram(), context, allowLists)
      // With server-side apply, Kyverno accepts patches that the API server's merge rejects.
      const couldSucceed =
        outcome.outcome === 'error' && at(spec, 'evaluation', 'useServerSideApply') === true
      return couldSucceed ? notEvaluated('The policy uses server-side apply.', outcome.field) : outcome
    })
}

/** Autogen changed in Kyverno 1.19. If the version is unknown, both behaviors must agree. */
function createAutogenRunner(
  spec: Fields,
  type: Program['type'],
): (target: AutogenTarget, context: EngineContext, allowLists: AllowLists) => CheckOutcome {
  const rewrite = type === 'validate' ? rewriteValidatingSpec : rewriteMutatingSpec
  const programs = new Map<string, Program>()
  const field = 'spec.matchConstraints.namespaceSelector'
  const hasNamespaceSelector =
    readSelector(at(spec, 'matchConstraints', 'namespaceSelector')).requirements.length > 0
  return (target, context, allowLists) => {
    const run = (minor: number): CheckOutcome => {
      if (minor < 19 && hasNamespaceSelector)
        return {
          outcome: 'notMatched',
          field,
          reason: 'Before Kyverno 1.19, a namespaceSelector turns off autogen.',
        }
      const compile = (): Program => compileProgram(rewrite(spec, target, minor), type)
      return runProgram(getOrCreate(programs, `${target.kind} ${minor}`, compile), context, allowLists)
    }
    const minor = context.installation.version()
    const outcome = run(minor ?? 19)
    return minor !== null || run(18).outcome === outcome.outcome
      ? outcome
      : notEvaluated('The result depends on Kyverno’s version, which is unknown.', 'spec.autogen')
  }
}
