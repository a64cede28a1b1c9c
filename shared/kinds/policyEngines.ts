/**
 * Registry entries for Kyverno and Gatekeeper kinds. The Kubernetes admission policies that they generate are
 * found through owner references.
 */
import { at, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { health, withDetails } from './healthRules.ts'
import { kindsIn, namespaceOf, type Reference, referenceByName } from './lookup.ts'
import type { Health, KindEntry } from './types.ts'

export const constraintGroup = 'constraints.gatekeeper.sh'
const kyvernoCelGroup = 'policies.kyverno.io'

const getAdmissionPolicyKinds = (...phases: readonly string[]) =>
  kindsIn(
    'admissionregistration.k8s.io',
    ...phases.flatMap(phase => [`${phase}AdmissionPolicy`, `${phase}AdmissionPolicyBinding`]),
  )

function kyvernoHealth(policy: KubeObject): Health {
  const status = at(policy, 'status', 'conditionStatus')
  const ready = at(status, 'ready')
  if (ready === undefined) return health(null)
  const failedCondition = listAt(status, 'conditions').find(
    condition => textAt(condition, 'status') === 'False',
  )
  return ready === true
    ? health('healthy', 'Ready')
    : withDetails(health('degraded', 'NotReady'), failedCondition, status)
}

/** Gatekeeper omits `enforced` if it is false. The status of a template never has the field. */
const isUnenforced = (podStatus: unknown): boolean =>
  at(podStatus, 'constraintUID') ? at(podStatus, 'enforced') !== true : at(podStatus, 'enforced') === false

/** Ignores `enforcementPointsStatus`, where every constraint without CEL has an error for `vap.k8s.io`. */
function gatekeeperHealth(object: KubeObject, podStatuses = listAt(object, 'status', 'byPod')): Health {
  const [error] = podStatuses.flatMap(pod => listAt(pod, 'errors'))
  const created = at(object, 'status', 'created')
  if (error !== undefined || created === false || podStatuses.some(isUnenforced))
    return withDetails(health('degraded', 'NotReady'), error)
  return created === true || podStatuses.length > 0 ? health('healthy', 'Ready') : health(null)
}

function exceptionReferences(exception: KubeObject): readonly Reference[] {
  return listAt(exception, 'spec', 'policyRefs').flatMap(entry =>
    referenceByName(
      'exempts from',
      { group: kyvernoCelGroup, kind: textAt(entry, 'kind') },
      namespaceOf(exception),
      textAt(entry, 'name'),
      true,
    ),
  )
}

function legacyExceptionReferences(exception: KubeObject): readonly Reference[] {
  return listAt(exception, 'spec', 'exceptions').flatMap(entry => {
    const [name = '', namespace = ''] = textAt(entry, 'policyName').split('/').reverse()
    return referenceByName(
      'exempts from',
      { group: 'kyverno.io', kind: namespace === '' ? 'ClusterPolicy' : 'Policy' },
      namespace,
      name,
      true,
    )
  })
}

/** Applies to every kind in `constraintGroup`. A template's name is its constraint kind in lowercase. */
export const constraintEntry: KindEntry = {
  health: gatekeeperHealth,
  references: ({ kind }) =>
    referenceByName(
      'binds',
      { group: 'templates.gatekeeper.sh', kind: 'ConstraintTemplate' },
      '',
      String(kind).toLowerCase(),
      true,
    ),
  owns: kindsIn('admissionregistration.k8s.io', 'ValidatingAdmissionPolicyBinding'),
}

const kyvernoCelEntries = ['Validating', 'Mutating', 'Generating', 'Deleting', 'ImageValidating'].flatMap(
  type => {
    const entry: KindEntry = {
      health: kyvernoHealth,
      usedBy: kindsIn(kyvernoCelGroup, 'PolicyException'),
      owns: [],
    }
    const owns = type === 'Validating' || type === 'Mutating' ? getAdmissionPolicyKinds(type) : []
    return [
      [`${kyvernoCelGroup}/${type}Policy`, { ...entry, owns }],
      [`${kyvernoCelGroup}/Namespaced${type}Policy`, entry],
    ] as const
  },
)

const legacyExceptionKinds = kindsIn('kyverno.io', 'PolicyException')

export const policyEngineEntries: Readonly<Record<string, KindEntry>> = {
  ...Object.fromEntries(kyvernoCelEntries),
  [`${kyvernoCelGroup}/PolicyException`]: { references: exceptionReferences, owns: [] },
  'kyverno.io/ClusterPolicy': { usedBy: legacyExceptionKinds, owns: getAdmissionPolicyKinds('Validating') },
  'kyverno.io/Policy': { usedBy: legacyExceptionKinds, owns: [] },
  'kyverno.io/PolicyException': { references: legacyExceptionReferences, owns: [] },
  'templates.gatekeeper.sh/ConstraintTemplate': {
    health: gatekeeperHealth,
    owns: kindsIn('admissionregistration.k8s.io', 'ValidatingAdmissionPolicy'),
  },
  'status.gatekeeper.sh/ConstraintPodStatus': {
    health: object => gatekeeperHealth(object, at(object, 'status', 'constraintUID') ? [object.status] : []),
    owns: [],
  },
  ...Object.fromEntries(
    ['Assign', 'AssignMetadata', 'AssignImage', 'ModifySet'].map(kind => [
      `mutations.gatekeeper.sh/${kind}`,
      { health: gatekeeperHealth, owns: [] },
    ]),
  ),
}
