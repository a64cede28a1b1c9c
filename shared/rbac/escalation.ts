/** Finds the shortest chain of steps by which each subject can become a cluster administrator. */
import { newestMinor } from '#shared/kube/index.ts'
import type { EscalationContext, ServiceAccountUsage } from './escalationRules.ts'
import { type EscalationCandidate, EscalatorIndex } from './escalatorIndex.ts'
import { type AccessModel, type Binding, findGrant, type Grant, mastersGroup } from './model.ts'
import {
  type AccessRequest,
  accessRequest,
  identityOfSubject,
  type RbacSubject,
  subjectKey,
} from './subjects.ts'

export interface EscalationStep {
  /** The ID of the escalation rule. */
  readonly rule: string
  readonly summary: string
  readonly from: RbacSubject
  /** Null if the step makes `from` a cluster administrator. */
  readonly to: RbacSubject | null
  /** The permissions that the step uses, which an access review can confirm. */
  readonly permissions: readonly { readonly request: AccessRequest; readonly grant: Grant }[]
  /** True if the step needs a Pod or token Secret, and those could not be listed. */
  readonly isAssumed: boolean
}

export interface EscalationPath {
  readonly subject: RbacSubject
  /** Empty if the subject is a cluster administrator already. */
  readonly steps: readonly EscalationStep[]
  /** True if the subject's admin access, or its first step, comes only from Kubernetes' default bindings. */
  readonly isDefault: boolean
}

/** The Pods and token Secrets that belong to ServiceAccounts. A list is null if it could not be read. */
export interface ServiceAccountUsages {
  readonly pods: readonly ServiceAccountUsage[] | null
  readonly tokens: readonly ServiceAccountUsage[] | null
}

/** A subject that has this permission cluster-wide is a cluster administrator. */
const wildcardRequest = accessRequest('*', '*.*')

/** Sorts default bindings last, so that user-created bindings are reported first. */
const sortDefaultsLast = (bindings: readonly Binding[]): readonly Binding[] =>
  bindings.toSorted((a, b) => Number(a.isDefault) - Number(b.isDefault))

/** @param minor the Kubernetes minor version, or null if it is unknown */
export function findEscalationPaths(
  model: AccessModel,
  usages: ServiceAccountUsages,
  minor: number | null = newestMinor,
): readonly EscalationPath[] {
  // Before AuthorizePodWebsocketUpgradeCreatePermission (1.35), `get` opens a WebSocket shell.
  const execVerbs = (minor ?? 0) < 35 ? ['create', 'get'] : ['create']
  const paths: EscalationPath[] = [{ subject: mastersGroup, steps: [], isDefault: true }]
  const unvisited = new Set<RbacSubject>()
  for (const subject of getCandidateSubjects(model)) {
    const adminGrant = findGrant(
      sortDefaultsLast(model.bindingsOf(identityOfSubject(subject), '')),
      wildcardRequest,
    )
    if (adminGrant === null) unvisited.add(subject)
    else paths.push({ subject, steps: [], isDefault: adminGrant.isDefault })
  }
  const candidates = new EscalatorIndex(model, [...unvisited])
  const adminRoles = [...new Set(['cluster-admin', ...model.clusterRolesAllowing(wildcardRequest)])]
  const [podsOf, tokensOf] = [indexByServiceAccount(usages.pods), indexByServiceAccount(usages.tokens)]
  // A breadth-first search backward from the administrators. The loop also visits the paths that it adds.
  for (const { subject: target, steps } of paths) {
    const targetInfo = { pods: podsOf(target), tokens: tokensOf(target), isAdmin: steps.length === 0 }
    const context = { ...targetInfo, adminRoles, execVerbs }
    for (const candidate of candidates.getCandidates(target, targetInfo)) {
      const { subject } = candidate
      const step = unvisited.has(subject) ? findStep(model, candidate, target, context) : null
      if (step === null) continue
      unvisited.delete(subject)
      paths.push({
        subject,
        steps: [step, ...steps],
        isDefault: step.permissions.every(({ grant }) => grant.isDefault),
      })
    }
  }
  return paths
}

/**
 * Returns all subjects that appear in bindings. For a `system:serviceaccounts` group, also adds the `default`
 * ServiceAccount as a representative member.
 */
function getCandidateSubjects(model: AccessModel): readonly RbacSubject[] {
  const subjects = model.subjects().flatMap((subject): readonly RbacSubject[] => {
    const match = subject.kind === 'Group' ? /^system:serviceaccounts(?::(.+))?$/.exec(subject.name) : null
    return match === null
      ? [subject]
      : [subject, { kind: 'ServiceAccount', name: 'default', namespace: match[1] ?? 'default' }]
  })
  const byKey = new Map(subjects.map(subject => [subjectKey(subject), subject]))
  byKey.delete(subjectKey(mastersGroup))
  return [...byKey.values()]
}

function indexByServiceAccount(
  usages: readonly ServiceAccountUsage[] | null,
): (subject: RbacSubject) => readonly ServiceAccountUsage[] {
  const byAccount = Map.groupBy(usages ?? [], usage => `${usage.namespace}/${usage.serviceAccount}`)
  return ({ namespace, name }) =>
    usages === null
      ? [{ namespace, name: '', serviceAccount: name }] // A placeholder, because the list is unreadable.
      : (byAccount.get(`${namespace}/${name}`) ?? [])
}

function findStep(
  model: AccessModel,
  { subject: from, identity, rules, impersonationNamespaces }: EscalationCandidate,
  target: RbacSubject,
  targetInfo: Omit<EscalationContext, 'bindings' | 'impersonationNamespaces'>,
): EscalationStep | null {
  const bindings = sortDefaultsLast(model.bindingsOf(identity, target.namespace))
  const findRequestGrant = (request: AccessRequest): Grant | null =>
    findGrant(
      ['', target.namespace].includes(request.namespace)
        ? bindings
        : model.bindingsOf(identity, request.namespace),
      request,
    )
  const context = { ...targetInfo, bindings, impersonationNamespaces }
  const isListed = ({ name }: ServiceAccountUsage): boolean => name !== ''
  const listedContext = {
    ...context,
    pods: context.pods.filter(isListed),
    tokens: context.tokens.filter(isListed),
  }
  const hasPlaceholders = ![...context.pods, ...context.tokens].every(isListed)
  for (const variant of hasPlaceholders ? [listedContext, context] : [listedContext])
    for (const { id, summary, getRequirements } of rules)
      for (const requests of getRequirements(target, variant)) {
        if (!requests.every(request => findRequestGrant(request) !== null)) continue
        const permissions = requests.flatMap(request => {
          const grant = findRequestGrant(request)
          return grant === null ? [] : { request, grant }
        })
        const to = target === mastersGroup && id !== 'impersonate' ? null : target
        return { rule: id, summary, from, to, permissions, isAssumed: variant === context }
      }
  return null
}
