import type { KubeObject } from '#shared/kube/index.ts'
import type { ScriptedResponse } from '../../cluster/harness/index.ts'
import { hookCaBundle, hookUrl } from '../case.ts'
import { type ExpressionScope, generateCondition, generateStringExpression } from './expressions.ts'
import { customGroup, type FuzzKind } from './kinds.ts'
import type { Random } from './random.ts'
import {
  confineToCell,
  generateNamedRules,
  generateRules,
  generateSelector,
  type RuleTarget,
} from './rules.ts'

type Fields = Readonly<Record<string, unknown>>

/** The name of a cell (an isolated fuzz scenario) and the kinds that its policies mainly target. */
export interface CellScope {
  readonly name: string
  readonly kinds: readonly FuzzKind[]
}

const apiVersion = 'admissionregistration.k8s.io/v1'

/** For webhooks and validating policies. Mutating policies never see DELETE. */
const allOperations: readonly string[] = ['CREATE', 'UPDATE', 'DELETE']

/** Nothing listens on this port, so a call produces a recognizable error. */
const unreachableClientConfig = { url: 'https://127.0.0.1:1/' }

const webhookScope: ExpressionScope = { params: false, authorizer: true, variables: [] }

const generateConditions = (random: Random, scope: ExpressionScope, max: number): readonly Fields[] =>
  random.times(1 + random.int(max), index => ({
    name: `c${index}`,
    expression: generateCondition(random, scope, 1),
  }))

/** A configuration of one to three webhooks, with responses for the reachable ones. */
export interface GeneratedWebhooks {
  readonly object: KubeObject
  /** Keyed by the last segment of the webhook's path. */
  readonly responses: Readonly<Record<string, ScriptedResponse>>
}

export function generateWebhooks(
  random: Random,
  { name: cell, kinds }: CellScope,
  name: string,
): GeneratedWebhooks {
  const isMutating = random.chance(0.4)
  const responses: Record<string, ScriptedResponse> = {}
  const webhooks = random.times(1 + random.int(3), index => {
    const rules = generateRules(random, 3, { operations: allOperations, kinds })
    const hook = `${isMutating ? 'm' : 'v'}-${name}-${index}`
    const response = random.chance(0.45) ? generateResponse(random, isMutating) : null
    if (response !== null) responses[hook] = response
    return {
      name: `w${index}.${name}.example.com`,
      admissionReviewVersions: ['v1'],
      sideEffects: random.chance(0.95) ? 'None' : 'NoneOnDryRun',
      failurePolicy: random.chance(0.8) ? 'Fail' : 'Ignore',
      clientConfig:
        response === null
          ? unreachableClientConfig
          : { url: `${hookUrl}/${cell}/${hook}`, caBundle: hookCaBundle },
      rules,
      ...confineToCell(random, cell, rules),
      ...random.maybe(0.4, () => ({ matchConditions: generateConditions(random, webhookScope, 3) })),
      ...(isMutating ? random.maybe(0.4, () => ({ reinvocationPolicy: 'IfNeeded' })) : {}),
    }
  })
  const kind = isMutating ? 'MutatingWebhookConfiguration' : 'ValidatingWebhookConfiguration'
  return { object: { apiVersion, kind, metadata: { name }, webhooks }, responses }
}

const denials: readonly ScriptedResponse[] = [
  { allowed: false },
  { allowed: false, status: { code: 403, message: 'access denied', reason: 'Forbidden' } },
  { allowed: false, status: { message: 'no code' } },
  { allowed: false, status: { reason: 'NotFound' } },
  { allowed: false, status: { code: 200, message: 'm' } },
  { allowed: false, status: { code: 418, message: 'teapot', reason: 'Teapot' }, warnings: ['a warning'] },
]

const addLabelResponse = (name: string): ScriptedResponse => ({
  patch: [{ op: 'add', path: `/metadata/labels/${name}`, value: '1' }],
})

const patches: readonly ScriptedResponse[] = [
  addLabelResponse('hooked'),
  addLabelResponse('tier'),
  { patch: [{ op: 'add', path: '/metadata/annotations', value: { hooked: '1' } }] },
  { patch: [{ op: 'replace', path: '/metadata/labels/tier', value: 'db' }] },
  { patch: [{ op: 'remove', path: '/metadata/labels/tier' }] },
  { patch: [{ op: 'remove', path: '/metadata/labels/env' }], warnings: ['label removed'] },
  { patch: [{ op: 'add', path: '/metadata/labels', value: { only: '1' } }] },
  {
    patch: [
      { op: 'test', path: '/kind', value: 'ConfigMap' },
      { op: 'add', path: '/data', value: { k: 'w' } },
    ],
  },
  { patch: [{ op: 'add', path: '/spec/unknownField', value: 1 }] },
  { patch: [{ op: 'replace', path: '/spec/replicas', value: 'many' }] },
  { patch: [] },
  { patchRaw: 'nonsense' },
]

function generateResponse(random: Random, isMutating: boolean): ScriptedResponse {
  if (random.chance(0.25)) return random.pick(denials)
  if (isMutating) return random.pick(patches)
  return random.pick<ScriptedResponse>([
    {},
    { warnings: ['first warning', 'second warning'] },
    { auditAnnotations: { note: 'x' } },
    { httpStatus: 500, body: 'broken webhook' },
  ])
}

interface ParamChoice {
  readonly kind: Fields
  readonly isNamespaced: boolean
}

const paramKinds: readonly ParamChoice[] = [
  { kind: { apiVersion: 'v1', kind: 'ConfigMap' }, isNamespaced: true },
  { kind: { apiVersion: `${customGroup}/v1`, kind: 'Widget' }, isNamespaced: true },
  { kind: { apiVersion: `${customGroup}/v1`, kind: 'Limit' }, isNamespaced: false },
]

function generateParamRef(random: Random, { isNamespaced }: ParamChoice, cell: string): Fields {
  const target = random.chance(0.6)
    ? {
        name: isNamespaced
          ? random.pick(['param-a', 'param-b', 'absent'])
          : random.pick([`${cell}-a`, 'absent']),
      }
    : {
        selector: { ...random.maybe(0.2, () => generateSelector(random)), matchLabels: { 'param-of': cell } },
      }
  return {
    ...target,
    parameterNotFoundAction: random.pick(['Allow', 'Deny']),
    ...(isNamespaced
      ? random.maybe(0.4, () => ({ namespace: cell }))
      : random.maybe(0.05, () => ({ namespace: cell }))),
  }
}

/** Generates the fields shared by validating and mutating policies and their bindings. */
function generatePolicyBase(random: Random, cell: string, param: ParamChoice | null, target: RuleTarget) {
  const rules = generateNamedRules(random, 3, target)
  const variables: { readonly name: string; readonly expression: string }[] = []
  for (let remaining = random.chance(0.35) ? 1 + random.int(2) : 0; remaining > 0; remaining--) {
    const scope = { params: param !== null, authorizer: true, variables: variables.map(({ name }) => name) }
    variables.push({ name: `v${variables.length}`, expression: generateCondition(random, scope, 1) })
  }
  const scope: ExpressionScope = {
    params: param !== null,
    authorizer: true,
    variables: variables.map(({ name }) => name),
  }
  const spec = {
    failurePolicy: random.pick(['Fail', 'Fail', 'Ignore']),
    ...(param === null ? {} : { paramKind: param.kind }),
    matchConstraints: {
      resourceRules: rules,
      ...confineToCell(random, cell, rules),
      ...random.maybe(0.15, () => ({ excludeResourceRules: generateNamedRules(random, 1, target) })),
    },
    ...(variables.length === 0 ? {} : { variables }),
    ...random.maybe(0.3, () => ({
      matchConditions: generateConditions(random, { ...scope, variables: [] }, 2),
    })),
  }
  const generateBinding = (): Fields => ({
    ...(param === null || random.chance(0.08) ? {} : { paramRef: generateParamRef(random, param, cell) }),
    ...random.maybe(0.2, () => ({
      matchResources: {
        ...random.maybe(0.5, () => ({ resourceRules: generateNamedRules(random, 2, target) })),
        ...random.maybe(0.5, () => ({ objectSelector: generateSelector(random) })),
        ...random.maybe(0.3, () => ({ namespaceSelector: generateSelector(random) })),
      },
    })),
  })
  return { spec, scope, generateBinding }
}

export function generateValidatingPolicy(
  random: Random,
  { name: cell, kinds }: CellScope,
  name: string,
): readonly KubeObject[] {
  const { spec, scope, generateBinding } = generatePolicyBase(
    random,
    cell,
    random.chance(0.35) ? random.pick(paramKinds) : null,
    { operations: allOperations, kinds },
  )
  const validations = random.times(1 + random.int(3), () => ({
    expression: generateCondition(random, scope),
    ...random.maybe(0.3, () => ({ message: random.pick(['not allowed', ' padded ', 'a “quoted” one']) })),
    ...random.maybe(0.25, () => ({ messageExpression: generateStringExpression(random, scope) })),
    ...random.maybe(0.25, () => ({ reason: random.pick(['Forbidden', 'Invalid', 'RequestEntityTooLarge']) })),
  }))
  const auditAnnotations = random.times(1, () => ({
    key: 'note',
    valueExpression: generateStringExpression(random, scope),
  }))
  const policy = {
    apiVersion,
    kind: 'ValidatingAdmissionPolicy',
    metadata: { name },
    spec: { ...spec, validations, ...random.maybe(0.12, () => ({ auditAnnotations })) },
  }
  const bindings = random.times(random.pick([1, 1, 1, 2]), index => ({
    apiVersion,
    kind: 'ValidatingAdmissionPolicyBinding',
    metadata: { name: `${name}-b${index}` },
    spec: {
      policyName: name,
      validationActions: random.pick([
        ['Deny'],
        ['Deny'],
        ['Deny', 'Audit'],
        ['Warn'],
        ['Audit'],
        ['Warn', 'Audit'],
      ]),
      ...generateBinding(),
    },
  }))
  return [policy, ...bindings]
}

type Mutation = (random: Random) => Fields

const applyMutation = (expression: string): Fields => ({
  patchType: 'ApplyConfiguration',
  applyConfiguration: { expression },
})
const patchMutation = (expression: string): Fields => ({ patchType: 'JSONPatch', jsonPatch: { expression } })

/** Policy order is nondeterministic, so these mutations do not depend on other policies. */
const orderIndependentMutations: readonly Mutation[] = [
  () => applyMutation('Object{metadata: Object.metadata{annotations: {"second": "1"}}}'),
  () => applyMutation('Object{metadata: Object.metadata{annotations: {"second": request.operation}}}'),
]

const mutations: readonly Mutation[] = [
  ...orderIndependentMutations,
  () => applyMutation('Object{metadata: Object.metadata{labels: {"added": "1"}}}'),
  () => applyMutation('Object{metadata: Object.metadata{labels: {"of": object.metadata.name}}}'),
  () =>
    applyMutation(
      'Object{metadata: Object.metadata{labels: {"tier": "web", "added": string(has(object.spec))}}}',
    ),
  random =>
    applyMutation(`Object{spec: Object.spec{replicas: ${random.pick(['0', 'object.spec.replicas', '2'])}}}`),
  () => applyMutation('Object{spec: Object.spec{minReadySeconds: 4}}'),
  () =>
    applyMutation(
      'Object{spec: Object.spec{template: Object.spec.template{spec: Object.spec.template.spec{containers: object.spec.template.spec.containers.map(c, Object.spec.template.spec.containers{name: c.name, env: [Object.spec.template.spec.containers.env{name: "B", value: "2"}]})}}}}',
    ),
  () =>
    applyMutation(
      'Object{spec: Object.spec{template: Object.spec.template{spec: Object.spec.template.spec{initContainers: [Object.spec.template.spec.initContainers{name: "first", image: "init:1"}]}}}}',
    ),
  () =>
    applyMutation(
      'Object{spec: Object.spec{containers: [Object.spec.containers{name: "c0", resources: Object.spec.containers.resources{limits: {"cpu": "1000m"}}}]}}',
    ),
  () => applyMutation('Object{spec: Object.spec{selector: Object.spec.selector{matchLabels: {"app": "z"}}}}'),
  () => applyMutation('Object{data: {"added": "1"}}'),
  () => applyMutation('Object{spec: Object.spec{size: 4}}'),
  () => applyMutation('Object{spec: Object.spec{names: ["z"]}}'),
  () => applyMutation('Object{spec: Object.spec{maxReplicas: 9}}'),
  () => applyMutation('Object{unknownField: 1}'),
  () => patchMutation('[JSONPatch{op: "add", path: "/metadata/labels/added", value: "1"}]'),
  () => patchMutation('[JSONPatch{op: "replace", path: "/metadata/labels/tier", value: "db"}]'),
  () => patchMutation('[JSONPatch{op: "remove", path: "/metadata/labels/tier"}]'),
  () => patchMutation('[JSONPatch{op: "add", path: "/metadata/annotations", value: {"only": "1"}}]'),
  () =>
    patchMutation(
      '[JSONPatch{op: "test", path: "/spec/replicas", value: 0}, JSONPatch{op: "replace", path: "/spec/replicas", value: 3}]',
    ),
  () => patchMutation('[JSONPatch{op: "add", path: "/data/" + jsonpatch.escapeKey("a/b~c"), value: "x"}]'),
  () => patchMutation('[JSONPatch{op: "copy", from: "/metadata/name", path: "/metadata/labels/copied"}]'),
  () =>
    patchMutation('[JSONPatch{op: "move", from: "/metadata/labels/tier", path: "/metadata/labels/moved"}]'),
  () =>
    patchMutation(
      'has(object.metadata.labels) ? [JSONPatch{op: "add", path: "/metadata/labels/added", value: "1"}] : [JSONPatch{op: "add", path: "/metadata/labels", value: {"added": "1"}}]',
    ),
  () =>
    patchMutation(
      '[JSONPatch{op: "replace", path: "/spec/template/spec/containers/0/image", value: "web:2"}]',
    ),
  () =>
    patchMutation(
      '[JSONPatch{op: "add", path: "/spec/template/spec/containers/-", value: Object.spec.template.spec.containers{name: "side", image: "side:1"}}]',
    ),
  () =>
    patchMutation('[JSONPatch{op: "replace", path: "/spec/template/spec/containers/7/image", value: "x"}]'),
]

/**
 * Generates a mutating policy and its binding.
 * @param isOrderIndependent set if another policy mutates the same objects
 */
export function generateMutatingPolicy(
  random: Random,
  { name: cell, kinds }: CellScope,
  name: string,
  isOrderIndependent: boolean,
): readonly KubeObject[] {
  const param = !isOrderIndependent && random.chance(0.15) ? (paramKinds[0] ?? null) : null
  const { spec, generateBinding } = generatePolicyBase(random, cell, param, {
    operations: ['CREATE', 'UPDATE'],
    kinds,
  })
  const { variables: _, ...specWithoutVariables } = spec
  const policy = {
    apiVersion,
    kind: 'MutatingAdmissionPolicy',
    metadata: { name },
    spec: {
      ...(isOrderIndependent ? specWithoutVariables : spec),
      reinvocationPolicy: random.pick(['Never', 'IfNeeded']),
      mutations: isOrderIndependent
        ? [random.pick(orderIndependentMutations)(random)]
        : random.times(1 + random.int(2), () => random.pick(mutations)(random)),
    },
  }
  const binding = {
    apiVersion,
    kind: 'MutatingAdmissionPolicyBinding',
    metadata: { name: `${name}-b` },
    spec: { policyName: name, ...generateBinding() },
  }
  return [policy, binding]
}
