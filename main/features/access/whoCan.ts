import type { AccessReview, AllowedScope, AllowedSubject, WhoCanResult } from '#shared/ipc/index.ts'
import { explainForbidden } from '#shared/rbac/forbidden.ts'
import type { Grant } from '#shared/rbac/model.ts'
import { apiVerbs } from '#shared/rbac/scope.ts'
import {
  type AccessRequest,
  formatAccessResource,
  identityOfSubject,
  type RbacSubject,
  rbacLabel,
  subjectKey,
} from '#shared/rbac/subjects.ts'
import { pluralize } from '#shared/text/index.ts'
import {
  type AccessQueryInput,
  detectAuthorizer,
  isSystemComponent,
  reviewAccess,
  webhookNote,
} from './queryInput.ts'

const maxReviews = 50
const skippedReview: AccessReview = { state: 'skipped', reason: '' }
const specialVerbs = /^(\*|bind|escalate|approve|sign|attest|use|proxy|post|put|head|options|impersonate.*)$/

interface MatchedSubject extends RbacSubject {
  readonly grants: Grant[]
  readonly byVerb: { readonly request: AccessRequest; readonly grants: readonly Grant[] }[]
}

/** The subjects that have at least one of the verbs. Kubernetes' own components come last. */
function findAllowedSubjects({
  requests,
  rbac,
}: AccessQueryInput): readonly (MatchedSubject & { readonly isDefault: boolean })[] {
  const matches = new Map<string, MatchedSubject>()
  for (const { request, inAnyNamespace } of requests)
    for (const subject of rbac.model.whoCan(request, inAnyNamespace)) {
      const entry = matches.get(subjectKey(subject)) ?? { ...subject, grants: [], byVerb: [] }
      matches.set(subjectKey(subject), entry)
      const rulesByBinding = new Map(entry.grants.map(({ binding, rule }) => [binding, rule]))
      entry.byVerb.push({ request, grants: subject.grants })
      entry.grants.push(...subject.grants.filter(({ binding, rule }) => rulesByBinding.get(binding) !== rule))
    }
  return [...matches.values()]
    .map(entry => ({
      ...entry,
      isDefault: isSystemComponent(entry) && entry.grants.every(({ isDefault }) => isDefault),
    }))
    .sort((a, b) => Number(a.isDefault) - Number(b.isDefault))
}

function groupVerbsByScope(
  byVerb: MatchedSubject['byVerb'],
  review: (request: AccessRequest) => AccessReview,
): readonly AllowedScope[] {
  const scopes = new Map<string, AllowedScope>()
  for (const { request, grants } of byVerb) {
    const boundNamespaces = new Set(grants.map(({ binding }) => binding.namespace))
    const namespaces = boundNamespaces.has('') ? [] : [...boundNamespaces].sort()
    const existing = scopes.get(namespaces.join())
    scopes.set(namespaces.join(), {
      verbs: [...(existing?.verbs ?? []), request.verb],
      namespaces,
      roles: [...new Set([...(existing?.roles ?? []), ...grants.map(({ role }) => role.name)])],
      review:
        existing?.review ?? review({ ...request, namespace: request.namespace || (namespaces[0] ?? '') }),
    })
  }
  return [...scopes.values()]
}

/** Explains which bindings apply to a cluster-scoped resource. Scope `self` is a request for a Namespace. */
function getScopeNotes({ query, request, requests }: AccessQueryInput): readonly string[] {
  const clusterVerbs = requests.filter(({ scope }) => scope === 'cluster').map(item => item.request.verb)
  const isMixed = clusterVerbs.length > 0 && clusterVerbs.length < requests.length
  const isClusterWide = query.namespace === '*' && request.name === ''
  const notes = [
    requests.some(({ scope }) => scope === 'self') &&
      (isClusterWide
        ? 'RoleBindings are not included. Each can allow this on its own Namespace.'
        : 'A RoleBinding allows this only on its own Namespace.'),
    isMixed &&
      query.namespace !== '*' &&
      `Only ClusterRoleBindings can allow ${clusterVerbs.join(' or ')} on ${formatAccessResource(request)}.`,
  ]
  return notes.filter(item => typeof item === 'string')
}

/** `list` and `watch` also return Secret contents, so a query for `get` alone can miss readers. */
function getSecretReaderNotes(
  input: AccessQueryInput,
  shownSubjects: readonly RbacSubject[],
): readonly string[] {
  const getRequest = input.requests.find(({ request }) => request.verb === 'get')
  if (getRequest === undefined || formatAccessResource(getRequest.request) !== 'secrets') return []
  const requests = ['list', 'watch']
    .filter(verb => !input.requests.some(({ request }) => request.verb === verb))
    .map(verb => ({ ...getRequest, request: { ...getRequest.request, verb } }))
  const shownKeys = new Set(shownSubjects.map(subjectKey))
  const others = findAllowedSubjects({ ...input, requests }).filter(
    entry => !entry.isDefault && !shownKeys.has(subjectKey(entry)),
  )
  const note = `${pluralize(others.length, 'other subject')} can read Secrets with list or watch. Ask about get,list,watch to see all readers.`
  return others.length === 0 ? [] : [note]
}

export function whoCan(input: AccessQueryInput): WhoCanResult {
  const { request, requests, isUnknownResource, rbac, self } = input
  const subjects = findAllowedSubjects(input).map(({ byVerb, ...subject }, index): AllowedSubject => {
    const scopes = groupVerbsByScope(byVerb, scoped =>
      index < maxReviews ? reviewAccess(input, identityOfSubject(subject), scoped, true) : skippedReview,
    )
    const worstScope = scopes.find(({ review }) => review.state !== 'allowed') ?? scopes[0]
    const verbs = byVerb.map(entry => entry.request.verb)
    return { ...subject, verbs, scopes, review: worstScope?.review ?? skippedReview }
  })
  const authorizer = detectAuthorizer(input)
  const ownReviews = requests.flatMap(entry =>
    self === null || rbac.model.can(self, entry.request)
      ? []
      : reviewAccess(input, self, entry.request, false),
  )
  const failedSubject = subjects.find(({ review }) => review.state === 'failed')
  const denied = subjects.filter(({ review }) => review.state === 'denied')
  const isComplete = rbac.loadStates.every(({ state }) => state === 'live')
  const disagreements = [
    denied.length > 0 &&
      `Another authorizer disagrees with RBAC: the API server denies ${denied.slice(0, 3).map(rbacLabel).join(', ')}${denied.length > 3 ? ' and others' : ''}.`,
    ownReviews.some(({ state }) => state === 'allowed') &&
      `The API server also allows you (${self?.username}), through ${isComplete ? 'another authorizer' : 'a binding that you cannot read or another authorizer'}. Other subjects may be missing too.`,
    authorizer === 'webhook' && webhookNote,
  ]
  return {
    type: 'whoCan',
    request: { ...request, namespace: requests.map(entry => entry.request.namespace).find(Boolean) ?? '' },
    subjects,
    disagreements: disagreements.filter(entry => typeof entry === 'string'),
    warnings: [
      ...requests
        .map(entry => entry.request.verb)
        .filter(verb => !apiVerbs.includes(verb) && !specialVerbs.test(verb))
        .map(verb => `"${verb}" is not a standard verb. It is used as typed.`),
      ...(failedSubject
        ? [
            `Could not confirm the subjects with access reviews: ${explainForbidden(failedSubject.review.reason)}`,
          ]
        : []),
    ],
    notes: [...getScopeNotes(input), ...getSecretReaderNotes(input, subjects)],
    isUnknownResource,
    isReviewing:
      authorizer === 'pending' ||
      [...ownReviews, ...subjects.map(({ review }) => review)].some(({ state }) => state === 'pending'),
  }
}
