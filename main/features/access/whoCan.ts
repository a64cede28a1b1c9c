import type { AccessReview, AllowedScope, AllowedSubject, WhoCanAnswer } from '#shared/ipc/index.ts'
import type { Grant } from '#shared/rbac/model.ts'
import { apiVerbs } from '#shared/rbac/scope.ts'
import {
  type AccessRequest,
  identityOfSubject,
  type RbacSubject,
  rbacLabel,
  resourceText,
  subjectKey,
} from '#shared/rbac/subjects.ts'
import { counted } from '#shared/text/index.ts'
import { authorizerOf, isComponent, type Question, reviewOf, webhookNote } from './question.ts'

const maxReviews = 50
const skipped: AccessReview = { state: 'skipped', reason: '' }
const specialVerbs = /^(\*|bind|escalate|approve|sign|attest|use|proxy|post|put|head|options|impersonate.*)$/

interface Match extends RbacSubject {
  readonly grants: Grant[]
  readonly byVerb: { readonly request: AccessRequest; readonly grants: readonly Grant[] }[]
}

/** The subjects that have at least one of the verbs. Kubernetes' own components come last. */
function allowedSubjects({ requests, rbac }: Question): readonly (Match & { readonly isDefault: boolean })[] {
  const found = new Map<string, Match>()
  for (const { request, inAnyNamespace } of requests)
    for (const subject of rbac.model.whoCan(request, inAnyNamespace)) {
      const entry = found.get(subjectKey(subject)) ?? { ...subject, grants: [], byVerb: [] }
      found.set(subjectKey(subject), entry)
      const known = new Map(entry.grants.map(({ binding, rule }) => [binding, rule]))
      entry.byVerb.push({ request, grants: subject.grants })
      entry.grants.push(...subject.grants.filter(({ binding, rule }) => known.get(binding) !== rule))
    }
  return [...found.values()]
    .map(each => ({
      ...each,
      isDefault: isComponent(each) && each.grants.every(({ isDefault }) => isDefault),
    }))
    .sort((a, b) => Number(a.isDefault) - Number(b.isDefault))
}

function scopesOf(
  byVerb: Match['byVerb'],
  review: (request: AccessRequest) => AccessReview,
): readonly AllowedScope[] {
  const scopes = new Map<string, AllowedScope>()
  for (const { request, grants } of byVerb) {
    const bound = new Set(grants.map(({ binding }) => binding.namespace))
    const namespaces = bound.has('') ? [] : [...bound].sort()
    const same = scopes.get(namespaces.join())
    scopes.set(namespaces.join(), {
      verbs: [...(same?.verbs ?? []), request.verb],
      namespaces,
      roles: [...new Set([...(same?.roles ?? []), ...grants.map(({ role }) => role.name)])],
      review: same?.review ?? review({ ...request, namespace: request.namespace || (namespaces[0] ?? '') }),
    })
  }
  return [...scopes.values()]
}

/** Explains which RoleBindings count for a cluster-scoped resource. */
function scopeNotes({ query, request, requests }: Question): readonly string[] {
  const clusterVerbs = requests.filter(({ scope }) => scope === 'cluster').map(each => each.request.verb)
  const isMixed = clusterVerbs.length > 0 && clusterVerbs.length < requests.length
  const isClusterWide = query.namespace === '*' && request.name === ''
  const notes = [
    requests.some(({ scope }) => scope === 'self') &&
      (isClusterWide
        ? 'RoleBindings are not included. Each can allow this on its own Namespace.'
        : 'A RoleBinding allows this only on its own Namespace.'),
    isMixed &&
      query.namespace !== '*' &&
      `Only ClusterRoleBindings can allow ${clusterVerbs.join(' or ')} on ${resourceText(request)}.`,
  ]
  return notes.filter(each => typeof each === 'string')
}

/** `list` and `watch` also return Secret contents, so a query for `get` alone can miss readers. */
function secretReaderNotes(question: Question, listed: readonly RbacSubject[]): readonly string[] {
  const get = question.requests.find(({ request }) => request.verb === 'get')
  if (get === undefined || resourceText(get.request) !== 'secrets') return []
  const requests = ['list', 'watch']
    .filter(verb => !question.requests.some(({ request }) => request.verb === verb))
    .map(verb => ({ ...get, request: { ...get.request, verb } }))
  const keys = new Set(listed.map(subjectKey))
  const others = allowedSubjects({ ...question, requests }).filter(
    each => !each.isDefault && !keys.has(subjectKey(each)),
  )
  return others.length === 0
    ? []
    : [
        `${counted(others.length, 'other subject')} can read Secrets with list or watch. Ask about get,list,watch to see all readers.`,
      ]
}

export function whoCan(question: Question): WhoCanAnswer {
  const { request, requests, isUnknownResource, rbac, self } = question
  const subjects = allowedSubjects(question).map(({ byVerb, ...subject }, index): AllowedSubject => {
    const scopes = scopesOf(byVerb, each =>
      index < maxReviews ? reviewOf(question, identityOfSubject(subject), each, true) : skipped,
    )
    const worst = scopes.find(({ review }) => review.state !== 'allowed') ?? scopes[0]
    const verbs = byVerb.map(each => each.request.verb)
    return { ...subject, verbs, scopes, review: worst?.review ?? skipped }
  })
  const authorizer = authorizerOf(question)
  const own = requests.flatMap(each =>
    self === null || rbac.model.can(self, each.request) ? [] : reviewOf(question, self, each.request, false),
  )
  const failed = subjects.find(({ review }) => review.state === 'failed')
  const denied = subjects.filter(({ review }) => review.state === 'denied')
  const isComplete = rbac.notes.every(({ state }) => state === 'live')
  const disagreements = [
    denied.length > 0 &&
      `Another authorizer disagrees with RBAC: the API server denies ${denied.slice(0, 3).map(rbacLabel).join(', ')}${denied.length > 3 ? ' and others' : ''}.`,
    own.some(({ state }) => state === 'allowed') &&
      `The API server also allows you (${self?.username}), through ${isComplete ? 'another authorizer' : 'a binding that you cannot read or another authorizer'}. Other subjects may be missing too.`,
    authorizer === 'webhook' && webhookNote,
  ]
  return {
    type: 'whoCan',
    request: { ...request, namespace: requests.map(each => each.request.namespace).find(Boolean) ?? '' },
    subjects,
    disagreements: disagreements.filter(each => typeof each === 'string'),
    warnings: [
      ...requests
        .map(each => each.request.verb)
        .filter(verb => !apiVerbs.includes(verb) && !specialVerbs.test(verb))
        .map(verb => `"${verb}" is not a standard verb. It is used as typed.`),
      ...(failed ? [`Could not confirm the subjects with access reviews: ${failed.review.reason}`] : []),
    ],
    notes: [...scopeNotes(question), ...secretReaderNotes(question, subjects)],
    isUnknownResource,
    isReviewing:
      authorizer === 'pending' ||
      [...own, ...subjects.map(({ review }) => review)].some(({ state }) => state === 'pending'),
  }
}
