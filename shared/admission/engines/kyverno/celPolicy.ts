/** The kinds in `policies.kyverno.io`. ValidatingPolicy and MutatingPolicy are evaluated. */

import { matchPolicy } from '#shared/admission/matching/policy.ts'
import { type Policy, readPolicy } from '#shared/admission/model/policies.ts'
import { once } from '#shared/async/index.ts'
import { at, type Fields, fieldsOf, isSet, listAt, stringsOf } from '#shared/kube/index.ts'
import { type Mismatch, no } from '../matcher.ts'
import type {
  EngineAction,
  EngineCheck,
  EngineContext,
  EngineResource,
  EngineRule,
  Outcome,
} from '../model.ts'
import { expressionsAt, notEvaluated, outcomeOf, selectorCondition } from '../outcomes.ts'
import { type Controller, celAutogen, mutatingSpecFor, validatingSpecFor } from './autogen.ts'
import { withExceptions } from './exceptions.ts'
import { compileProgram, mutationField, runProgram } from './program.ts'
import { ownNamespace, ownScope } from './spec.ts'

interface KindTraits {
  readonly type: EngineRule['type']
  readonly path: string
  readonly action?: EngineAction
}

export const celKinds: ReadonlyMap<string, KindTraits> = new Map<string, KindTraits>([
  ['ValidatingPolicy', { type: 'validate', path: 'vpol' }],
  ['MutatingPolicy', { type: 'mutate', path: 'mpol', action: 'Mutate' }],
  ['GeneratingPolicy', { type: 'generate', path: 'gpol', action: 'Generate' }],
  ['ImageValidatingPolicy', { type: 'verifyImages', path: 'ivpol/validate' }],
  ['DeletingPolicy', { type: 'delete', path: '', action: 'Delete' }],
])

export const baseKind = (kind: string): string => kind.replace(/^Namespaced/, '')

function readRule(
  spec: Fields,
  native: Policy,
  type: EngineRule['type'],
  controllers: readonly Controller[],
): EngineRule {
  return {
    name: '',
    field: 'spec',
    type,
    language: 'cel',
    autogen: controllers.map(({ kind, resource }) => kind || resource),
    expressions: [
      ...expressionsAt('condition', 'spec.matchConditions', spec.matchConditions),
      ...expressionsAt('variable', 'spec.variables', spec.variables),
      ...expressionsAt('validation', 'spec.validations', spec.validations),
      ...native.mutations.map(({ patchType, expression }, index) => ({
        role: 'mutation' as const,
        field: mutationField(patchType, index),
        source: expression,
        label: '',
      })),
    ],
  }
}

export function celChecks(policy: EngineResource): readonly EngineCheck[] {
  const traits = celKinds.get(baseKind(policy.kind))
  if (traits === undefined) return []
  const { type, path, action } = traits
  const spec = fieldsOf(policy.object.spec)
  const written = readPolicy({ ...policy.object, kind: '' })
  const controllers = type === 'generate' || type === 'delete' ? [] : celAutogen(spec)
  const generatedRules = controllers.flatMap(({ group, kind, resource }) =>
    written.match.rules.map(rule => ({
      ...rule,
      apiGroups: [group],
      apiVersions: [kind ? 'v1' : '*'],
      resources: [resource],
    })),
  )
  const native = {
    ...written,
    match: { ...written.match, rules: [...written.match.rules, ...generatedRules] },
  }
  const isNamespaced = policy.kind !== baseKind(policy.kind)
  const isAdmitted =
    path !== '' &&
    at(spec, 'evaluation', 'admission', 'enabled') !== false &&
    at(spec, 'evaluation', 'mode') !== 'JSON'
  const listed = stringsOf(spec.validationActions).filter(
    each => each === 'Deny' || each === 'Warn' || each === 'Audit',
  )
  const inNamespace = ownNamespace(policy)
  const run = runner(spec, type, controllers)
  const defaultActions: readonly EngineAction[] = listed.length > 0 ? listed : ['Deny']
  return [
    {
      rule: readRule(spec, native, type, controllers),
      binding: null,
      actions: action === undefined ? defaultActions : [action],
      resources: native.match.rules,
      namespaces: [
        ...ownScope(policy),
        ...selectorCondition('spec.matchConstraints.namespaceSelector', native.match.namespaceSelector),
      ],
      webhook: isAdmitted
        ? {
            phase: type === 'mutate' ? 'mutating' : 'validating',
            path: `/${isNamespaced ? 'n' : ''}${path}/${policy.ref.name}`,
          }
        : null,
      evaluate: context => {
        const mismatch = inNamespace(context.subject) ?? matchConstraints(native, spec, context)
        return [mismatch === null ? run(context) : outcomeOf(mismatch)]
      },
    },
  ]
}

function matchConstraints(
  native: Policy,
  spec: Fields,
  { request, world, point }: EngineContext,
): Mismatch | null {
  if (point === 'audit' && at(spec, 'evaluation', 'background', 'enabled') === false)
    return no('spec.evaluation.background', 'Background scans are off for this policy.')
  if (!isSet(spec, 'matchConstraints'))
    return no('spec.matchConstraints', 'The policy has no matchConstraints.')
  const match = matchPolicy(native, request, world)
  const field = match.field === '' ? 'spec.matchConstraints' : `spec.matchConstraints.${match.field}`
  if (match.type === 'notMatched') {
    // Generated rules are not part of the policy's text.
    const isGenerated =
      /^resourceRules\[[1-9]/.test(match.field) &&
      listAt(spec, 'matchConstraints', 'resourceRules').length === 1
    const written = (text: string): string =>
      isGenerated ? text.replace(/resourceRules\[\d+\]/, 'resourceRules[0]') : text
    return no(written(field), written(match.reason))
  }
  if (match.type !== 'matched') return { type: 'unknown', field, reason: match.reason }
  return match.isEquivalent
    ? { type: 'unknown', field, reason: 'The policy matches another API version of this resource.' }
    : null
}

function runner(
  spec: Fields,
  type: EngineRule['type'],
  controllers: readonly Controller[],
): (context: EngineContext) => Outcome {
  if (type !== 'validate' && type !== 'mutate')
    return context =>
      withExceptions(context, '', () =>
        notEvaluated(
          `The policy matches, but Gatehouse does not evaluate ${context.policy.kind} objects.`,
          'spec',
        ),
      )
  const rewrite = type === 'validate' ? validatingSpecFor : mutatingSpecFor
  const original = once(() => compileProgram(spec, type))
  const generated = new Map(
    controllers.map(each => [each, once(() => compileProgram(rewrite(spec, each), type))]),
  )
  return context =>
    withExceptions(context, '', allowances => {
      const controller = controllers.find(({ resource }) => resource === context.request.resource.resource)
      if (controller?.kind === '')
        return notEvaluated('Gatehouse does not evaluate autogen for custom controllers.', 'spec.autogen')
      if (isSet(spec, 'targetMatchConstraints'))
        return notEvaluated('The policy mutates other objects.', 'spec.targetMatchConstraints')
      const outcome = runProgram(
        ((controller && generated.get(controller)) ?? original)(),
        context,
        allowances,
      )
      // With server-side apply, Kyverno accepts patches that the API server's merge rejects.
      const mayApply = outcome.outcome === 'error' && at(spec, 'evaluation', 'useServerSideApply') === true
      return mayApply ? notEvaluated('The policy uses server-side apply.', outcome.field) : outcome
    })
}
