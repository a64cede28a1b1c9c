/** Random policies for each engine. Each applies only to the namespaces whose label `case` is its name. */
import type { KubeObject } from '#shared/kube/index.ts'
import { podSecurityKind } from '#shared/policy/audit/types.ts'
import type { RolloutPolicy } from '#shared/policy/rollout/types.ts'
import type { SeededRandom } from '../patchRandom.ts'
import { binding, type Flaw, manifest, nativePolicy, requestRule, toPolicy } from './manifests.ts'

export interface GeneratedPolicy {
  readonly policy: RolloutPolicy
  readonly objects: readonly KubeObject[]
  readonly matchesNamespace: boolean
  /** Whether an exception can lift one flaw without the others. */
  readonly isExact: boolean
  /** Labels for one namespace. */
  createLabels(): object
  getRule?(flaw: Flaw): string
}

export type Generator = (random: SeededRandom, name: string, namespaces: readonly string[]) => GeneratedPolicy

/** Every policy forbids these. */
export const hostFlaws: readonly Flaw[] = ['hostIPC', 'hostPID']
const tiers = ['gold', 'silver']

function createValidations(matchesNamespace: boolean, object = 'object'): readonly object[] {
  const guard = matchesNamespace ? "request.kind.kind != 'Pod' || " : ''
  const label = {
    expression: `!has(${object}.metadata.labels) || !('flawed' in ${object}.metadata.labels)`,
    message: 'No label.',
  }
  return [
    ...hostFlaws.map(flaw => ({
      expression: `${guard}!has(${object}.spec.${flaw}) || !${object}.spec.${flaw}`,
      message: `No ${flaw}.`,
    })),
    ...(matchesNamespace ? [label] : []),
  ]
}

function createMatch(name: string, matchesNamespace: boolean, operations?: readonly string[]): object {
  const priorityClass = {
    ...requestRule('priorityclasses', ['CREATE'], 'scheduling.k8s.io'),
    resourceNames: [name],
  }
  return {
    namespaceSelector: { matchLabels: { case: name } },
    resourceRules: [
      requestRule('pods', operations),
      ...(matchesNamespace ? [requestRule('namespaces'), priorityClass] : []),
    ],
  }
}

export const generateNative: Generator = (random, name) => {
  const matchesNamespace = random.isOneIn(2)
  const select = (matchLabels: object): object => ({ matchResources: { namespaceSelector: { matchLabels } } })
  const key = `example.com/${name}`
  const bindings = random.pick([
    [binding(name, name, random.pick(['Warn', 'Audit']))],
    tiers.map(tier =>
      binding(`${name}-${tier}`, name, random.pick(['Warn', 'Audit', 'Deny']), select({ tier })),
    ),
    [
      binding(name, name, 'Warn', select({ [key]: 'warn' })),
      binding(`${name}-deny`, name, 'Deny', select({ [key]: 'deny' })),
    ],
    [
      binding(name, name, 'Warn'),
      binding(`${name}-db`, name, 'Deny', {
        matchResources: { objectSelector: { matchLabels: { app: 'db' } } },
      }),
    ],
  ])
  const match = createMatch(name, matchesNamespace, random.isOneIn(5) ? ['CREATE', 'DELETE'] : undefined)
  return {
    policy: toPolicy(name),
    objects: [nativePolicy(name, match, createValidations(matchesNamespace)), ...bindings],
    matchesNamespace,
    isExact: true,
    createLabels: () => ({ tier: random.pick(tiers), [key]: random.pick(['warn', 'warn', 'deny']) }),
  }
}

export const generatePodSecurity: Generator = random => {
  const versions = ['v1.21', 'v1.28', 'v1.33', 'latest']
  const toLabels = (mode: string, level: string, version: string): object => ({
    [`pod-security.kubernetes.io/${mode}`]: level,
    [`pod-security.kubernetes.io/${mode}-version`]: version,
  })
  const level = random.pick(['baseline', 'restricted'])
  const version = random.pick(versions)
  return {
    policy: toPolicy(`${level}:${version}`, podSecurityKind),
    objects: [],
    matchesNamespace: false,
    isExact: false,
    createLabels: () => ({
      ...toLabels('enforce', random.pick(['privileged', 'baseline', 'restricted']), random.pick(versions)),
      ...toLabels(random.pick(['warn', 'audit']), level, version),
    }),
  }
}

export const generateKyvernoCel: Generator = (random, name) => {
  const matchesNamespace = random.isOneIn(2)
  const spec = {
    validationActions: [random.pick(['Warn', 'Audit', 'Deny'])],
    matchConstraints: createMatch(name, matchesNamespace),
    validations: createValidations(matchesNamespace),
  }
  const objects = [manifest('policies.kyverno.io/v1', 'ValidatingPolicy', name, { spec })]
  return {
    policy: toPolicy(name, 'ValidatingPolicy'),
    objects,
    matchesNamespace,
    isExact: false,
    createLabels: () => ({}),
  }
}

export const generateKyvernoClassic: Generator = (random, name, namespaces) => {
  const pickAction = (): string => random.pick(['Audit', 'Audit', 'Enforce'])
  const pickOverrides = (): readonly object[] => {
    const criteria = [
      { namespaces: [random.pick(namespaces)] },
      { namespaces: [`${name}-*`] },
      { namespaceSelector: { matchLabels: { tier: 'gold' } } },
    ]
    return random.isOneIn(2) ? [] : [{ action: pickAction(), ...random.pick<object>(criteria) }]
  }
  const match = { any: [{ resources: { kinds: ['Pod'], namespaces } }] }
  const toRule = (ruleName: string, check: object): object => ({
    name: ruleName,
    match,
    validate: {
      ...check,
      ...(random.isOneIn(2) && { failureAction: pickAction() }),
      failureActionOverrides: pickOverrides(),
    },
  })
  const toCheck = (flaw: Flaw): object =>
    random.isOneIn(3)
      ? { cel: { expressions: [{ expression: `!has(object.spec.${flaw}) || !object.spec.${flaw}` }] } }
      : { pattern: { spec: { [`=(${flaw})`]: false } } }
  const isLevel = random.isOneIn(3)
  const rules = isLevel
    ? [toRule('level', { podSecurity: { level: 'restricted', version: 'latest' } })]
    : hostFlaws.map(flaw => toRule(flaw, toCheck(flaw)))
  const spec = {
    validationFailureAction: pickAction(),
    validationFailureActionOverrides: pickOverrides(),
    rules,
  }
  return {
    policy: toPolicy(name, 'ClusterPolicy'),
    objects: [manifest('kyverno.io/v1', 'ClusterPolicy', name, { spec })],
    matchesNamespace: false,
    isExact: true,
    createLabels: () => ({ tier: random.pick(tiers) }),
    getRule: flaw => (isLevel ? 'level' : flaw),
  }
}

export const generateGatekeeper: Generator = (random, name) => {
  const matchesNamespace = random.isOneIn(2)
  const generateVAP = random.isOneIn(2)
  const kind = generateVAP ? 'FlawsNative' : 'Flaws'
  const code = [
    {
      engine: 'K8sNativeValidation',
      source: { generateVAP, validations: createValidations(true, 'variables.anyObject') },
    },
  ]
  const template = {
    crd: { spec: { names: { kind } } },
    targets: [{ target: 'admission.k8s.gatekeeper.sh', code }],
  }
  const action = random.pick(['warn', 'dryrun', 'deny'])
  const scoped = {
    enforcementAction: 'scoped',
    scopedEnforcementActions: [{ action, enforcementPoints: [{ name: '*' }] }],
  }
  const kinds = [
    'Pod',
    ...(matchesNamespace ? ['Namespace'] : []),
    ...(random.isOneIn(2) ? ['PersistentVolume'] : []),
  ]
  const match = { kinds: [{ apiGroups: [''], kinds }], namespaceSelector: { matchLabels: { case: name } } }
  const spec = { match, ...(random.isOneIn(3) ? scoped : { enforcementAction: action }) }
  const constraint = random.isOneIn(3) ? name.padEnd(60, 'x') : name
  return {
    policy: { ...toPolicy(kind.toLowerCase(), 'ConstraintTemplate'), constraint },
    objects: [
      manifest('templates.gatekeeper.sh/v1', 'ConstraintTemplate', kind.toLowerCase(), { spec: template }),
      manifest('constraints.gatekeeper.sh/v1beta1', kind, constraint, { spec }),
    ],
    matchesNamespace,
    isExact: false,
    createLabels: () => ({}),
  }
}
