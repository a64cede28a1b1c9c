/** Resolves denials from RBAC and built-in admission plugins. Most of these messages omit the namespace. */

import type { Sources } from '#main/cluster/live/index.ts'
import type { Denial } from '#shared/admission/trace/denials.ts'
import type { CauseTarget, DenialCause } from '#shared/ipc/index.ts'
import {
  at,
  getListError,
  itemsOf,
  type KubeObject,
  listAt,
  type ObjectRef,
  quantityToNumber,
  textAt,
  toRef,
} from '#shared/kube/index.ts'
import { getShortMessage, joinDetails, toLookupResult, toObjectTarget } from './lookup.ts'

/** The denial without spaces, because line wrapping can split any word. Patterns for it omit spaces too. */
const compactText = ({ compactPhrase, message }: Denial): string =>
  compactPhrase + message.replaceAll(' ', '')

const inNamespace = (description: string, { namespace }: Denial): string =>
  namespace === '' ? description : `${description} in namespace ${namespace}`

function coreRef(resource: string, { metadata }: KubeObject): ObjectRef {
  return toRef({ group: '', version: 'v1', resource }, metadata.namespace ?? '', metadata.name)
}

function isSameQuantity(stored: unknown, reported: string): boolean {
  return stored !== undefined && quantityToNumber(String(stored)) === quantityToNumber(reported)
}

export function findQuotaCause(denial: Denial, sources: Sources): DenialCause {
  const { name } = denial.attribution
  const quotas = sources.readKind('', 'ResourceQuota', { namespace: denial.namespace, allowPartial: true })
  const candidates = itemsOf(quotas).filter(({ metadata }) => metadata.name === name)
  const matchesReported = (quota: KubeObject, messageKey: string, field: string): boolean => {
    const [, resource = '', value = ''] =
      new RegExp(`${messageKey}:([\\w./-]+)=([\\d.]*\\d(?:[KMGTPE]i|[mkMGT])?)`).exec(compactText(denial)) ??
      []
    return isSameQuantity(at(quota, 'status', field, resource), value)
  }
  // If several namespaces have a quota of this name, keep those whose limit matches the message. Usage
  // changes often, so it is used only for sorting.
  const quotasWithLimit = candidates.filter(quota => matchesReported(quota, 'limited', 'hard'))
  const targets = (quotasWithLimit.length > 0 ? quotasWithLimit : candidates)
    .toSorted(
      (a, b) => Number(matchesReported(b, 'used', 'used')) - Number(matchesReported(a, 'used', 'used')),
    )
    .map(quota =>
      toObjectTarget(
        'ResourceQuota',
        coreRef('resourcequotas', quota),
        getShortMessage(denial).replace(/^, ?/, ''),
      ),
    )
  return toLookupResult(inNamespace(`ResourceQuota ${name}`, denial), [quotas], targets)
}

const limitPattern =
  /^(?:(min|max)imum(.+?)usage|maxlimittorequestratio)per(Container|Pod|PersistentVolumeClaim)is([\d.]*\d[A-Za-z]{0,2})/

/** The message does not name the LimitRange, so it is found by the limit that the message reports. */
export function findLimitRangeCause(denial: Denial, sources: Sources): DenialCause {
  const limitRanges = sources.readKind('', 'LimitRange', { namespace: denial.namespace, allowPartial: true })
  const [, field = 'maxLimitRequestRatio', resource, type = '', value = ''] =
    limitPattern.exec(compactText(denial)) ?? []
  const hasLimit = (limit: unknown): boolean =>
    textAt(limit, 'type') === type &&
    (resource === undefined ? ['cpu', 'memory', 'ephemeral-storage'] : [resource]).some(name =>
      isSameQuantity(at(limit, field, name), value),
    )
  const limitText = [field, resource, value, 'per', type].filter(Boolean).join(' ')
  const targets = itemsOf(limitRanges)
    .filter(range => listAt(range, 'spec', 'limits').some(hasLimit))
    .map(range => toObjectTarget('LimitRange', coreRef('limitranges', range), limitText))
  const description = type === '' ? 'LimitRange' : `LimitRange with ${limitText}`
  return toLookupResult(inNamespace(description, denial), [limitRanges], targets)
}

export function findPodSecurityCause(denial: Denial, sources: Sources): DenialCause {
  const [, quotedLevel = '', rest = ''] = /^([^"]{0,64})" ?:? ?(.*)$/.exec(denial.message) ?? []
  const level = quotedLevel.replaceAll(' ', '')
  const checks = [...rest.matchAll(/(?:^|, ?)([^(),]{1,64}\([^()]*\))/gy)].map(([, check = '']) => check)
  const checkNames = checks.map(check => check.slice(0, check.indexOf('(')).trim())
  const detail = joinDetails(denial.isWarning ? 'Warning' : '', checkNames.join(', '))
  const resource = { group: '', version: 'v1', resource: 'namespaces' }
  const toTarget = (name: string): CauseTarget => ({
    ...toObjectTarget('Namespace', { resource, namespace: '', name }, detail),
    title: `Pod Security ${level} in namespace ${name}`,
    violation: { level, checks },
  })
  const hasLevel = ({ metadata: { labels } }: KubeObject): boolean =>
    // The API server also warns about workloads whose Pods the enforced level would deny.
    (denial.isWarning ? ['warn', 'enforce'] : ['enforce']).some(mode => {
      const key = `pod-security.kubernetes.io/${mode}`
      return `${textAt(labels, key)}:${textAt(labels, `${key}-version`) || 'latest'}` === level
    })
  const namespaces = sources.readKind('', 'Namespace', { format: 'metadata', allowPartial: true })
  const description = denial.namespace
    ? `Namespace ${denial.namespace}`
    : `Namespace with Pod Security ${level}`
  // The error names the namespace, so the other namespaces do not matter.
  if (getListError(namespaces) !== null && denial.namespace !== '')
    return toLookupResult(description, [], [toTarget(denial.namespace)])
  const targets = itemsOf(namespaces)
    .filter(namespace =>
      denial.namespace === '' ? hasLevel(namespace) : namespace.metadata.name === denial.namespace,
    )
    .map(({ metadata }) => toTarget(metadata.name))
  return toLookupResult(description, [namespaces], targets)
}

const forbiddenPattern =
  /^User"([^"]*)"cannot(.+?)(?:resource|path)"([^"]*)"(?:inAPIgroup"([^"]*)")?(?:inthenamespace"([a-z\d-]{1,63})")?/

export function findRbacCause(denial: Denial): DenialCause {
  const [, compactUser, verb = '', resource = '', group, namespace = ''] =
    forbiddenPattern.exec(compactText(denial)) ?? []
  if (compactUser === undefined) return causeWithNote('RBAC denied the request, but the error is incomplete.')
  const user = denial.user || compactUser
  const qualifiedResource = group ? resource.replace(/^[^/]*/, plural => `${plural}.${group}`) : resource
  const { name } = denial
  const action = name === '' ? `${verb} ${qualifiedResource}` : `${verb} ${qualifiedResource} "${name}"`
  const [, accountNamespace = '', serviceAccount] = /^system:serviceaccount:([^:]+):(.+)$/.exec(user) ?? []
  const kind = serviceAccount ? 'ServiceAccount' : 'User'
  const subject = `User:${user}`
  const target: CauseTarget = {
    type: 'access',
    object: { kind, namespace: accountNamespace, name: serviceAccount ?? user, ref: null },
    title: 'Forbidden by RBAC',
    detail:
      namespace === ''
        ? `No ClusterRoleBinding allowed ${user} to ${action}.`
        : `No RoleBinding or ClusterRoleBinding allowed ${user} to ${action} in namespace ${namespace}.`,
    request: { subject, verb, resource: qualifiedResource, namespace: namespace || '*', name },
  }
  return { state: 'found', targets: [target], note: '' }
}

const pluginExplanations: Readonly<Record<string, string>> = {
  ServiceAccount: 'The Pod’s ServiceAccount does not exist or cannot be used. Check serviceAccountName.',
  Priority: 'The Pod’s PriorityClass does not exist or sets another priority. Check priorityClassName.',
  RuntimeClass: 'The Pod’s RuntimeClass does not exist or conflicts with the Pod. Check runtimeClassName.',
  NamespaceLifecycle: 'The namespace does not exist, is being deleted, or is protected from deletion.',
}

export function findPluginCause({ attribution }: Denial): DenialCause {
  return causeWithNote(
    pluginExplanations[attribution.kind] ?? `The ${attribution.kind} admission plugin denied the request.`,
  )
}

const causeWithNote = (note: string): DenialCause => ({ state: 'found', targets: [], note })
