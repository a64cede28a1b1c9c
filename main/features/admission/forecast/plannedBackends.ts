/** The failures of conversion webhooks and aggregated APIs. */

import type { FoundFailures } from '#main/cluster/forecast/index.ts'
import type { Sources } from '#main/cluster/live/index.ts'
import { toServiceSources } from '#main/cluster/model/index.ts'
import type { FindingObject } from '#shared/admission/findings/types.ts'
import { resolveCallPath } from '#shared/admission/inventory/callPath.ts'
import { readClientConfig } from '#shared/admission/model/webhooks.ts'
import type { Steps } from '#shared/async/index.ts'
import {
  at,
  fieldsOf,
  hasCondition,
  isEqual,
  isSet,
  itemsOf,
  type KubeObject,
  listAt,
  type ObjectListState,
  parseApiVersion,
  textAt,
  toRef,
} from '#shared/kube/index.ts'
import { buildCheckInput, type FindingDraft } from '#shared/policy/findings/checkInput.ts'
import { checkBackends } from '#shared/policy/findings/checks/backends.ts'
import { toFindingDraft } from '#shared/policy/findings/checks/entries.ts'
import { isBundleInjected, type TlsTarget } from './caInjection.ts'
import { createEmptySources, type FailureOptions, toFailures } from './failureChecks.ts'
import type { SourcePair } from './readCache.ts'
import { checkTrust, describeUnverifiedTrust } from './trust.ts'

export type CrdPair = Readonly<Record<keyof SourcePair, readonly KubeObject[]>>

const toList = (items: readonly KubeObject[]): ObjectListState => ({
  state: 'known',
  staleSince: null,
  items,
})
const readApiServices = (sources: Sources): readonly KubeObject[] =>
  itemsOf(sources.readKind('apiregistration.k8s.io', 'APIService'))

export function* checkPlannedBackends(
  sources: SourcePair,
  options: FailureOptions,
  crds: CrdPair,
): Steps<FoundFailures> {
  const { current, planned } = sources
  const before = indexTargets([...crds.current, ...readApiServices(current)])
  const after = indexTargets([...crds.planned, ...readApiServices(planned)])
  const context = { current: before, changes: options.overlay.changes, planned }
  const input = yield* buildCheckInput({
    ...createEmptySources(planned, options),
    crds: toList(crds.planned),
    apiServices: toList(readApiServices(planned)),
  })
  const drafts = checkBackends(input).filter(({ id, objects: [object] }) => {
    const target = after.get(`${object?.kind}/${object?.ref.name}`)
    if (target === undefined) return true
    if (id.startsWith('ca-bundle-')) return !isBundleInjected(target, context)
    if (id !== 'api-service-unavailable') return true
    // The stored condition describes the current spec and endpoints.
    const stored = before.get(target.id)
    return stored !== undefined && isEqual(getRoute(stored, current), getRoute(target, planned))
  })
  const verified = [...after.values()].filter(
    ({ object }) => at(object, 'spec', 'insecureSkipTLSVerify') !== true,
  )
  const untrusted = verified.flatMap(target => {
    const stored = before.get(target.id)
    const error = checkTrust(target, context)
    if (!error || !stored || resolveCallPath(stored, toServiceSources(current)).service?.state === 'missing')
      return []
    if (stored.object.kind === 'APIService' && !hasCondition(stored.object, 'Available')) return []
    return toFindingDraft(error, [toFindingObject(target.object)]) ?? []
  })
  const detached = readApiServices(planned)
    .filter(object => before.has(idOf(object)) && !after.has(idOf(object)))
    .filter(
      object => !crds.planned.some(crd => textAt(crd, 'spec', 'group') === textAt(object, 'spec', 'group')),
    )
  const failures = toFailures([...drafts, ...untrusted, ...detached.map(toDetachedDraft)], input)
  return {
    failures: [...Map.groupBy(failures, ({ id }) => id).values()].flatMap(same => same.slice(0, 1)),
    gaps: verified.flatMap(target => describeUnverifiedTrust(target, context) ?? []),
  }
}

const idOf = ({ kind, metadata }: KubeObject): string => `${kind}/${metadata.name}`

function indexTargets(objects: readonly KubeObject[]): ReadonlyMap<string, TlsTarget> {
  const targets = new Map<string, TlsTarget>()
  for (const object of objects) {
    const isConverted = listAt(object, 'spec', 'versions').length > 1
    const config = isConverted ? at(object, 'spec', 'conversion', 'webhook', 'clientConfig') : object.spec
    if (!isSet(config, 'service') && !isSet(config, 'url')) continue
    const id = idOf(object)
    targets.set(id, {
      id,
      object,
      client: readClientConfig(fieldsOf(config)),
      caBundle: textAt(config, 'caBundle'),
    })
  }
  return targets
}

function getRoute(target: TlsTarget, sources: Sources): unknown {
  const { address, service } = resolveCallPath(target, toServiceSources(sources))
  const skipsVerification = at(target.object, 'spec', 'insecureSkipTLSVerify') === true
  return [
    address,
    target.caBundle,
    skipsVerification,
    service?.servicePort,
    service?.podLabels,
    service?.ready === 0,
  ]
}

function toFindingObject({ apiVersion, kind, metadata }: KubeObject): FindingObject {
  return {
    kind,
    ref: toRef({ ...parseApiVersion(apiVersion), resource: `${kind.toLowerCase()}s` }, '', metadata.name),
  }
}

function toDetachedDraft(object: KubeObject): FindingDraft {
  return {
    id: 'api-service-unavailable',
    severity: 'high',
    objects: [toFindingObject(object)],
    evidence: [
      `APIService ${object.metadata.name} has no spec.service, and the API server does not serve this API itself.`,
    ],
    fix: 'Restore `spec.service`, or delete the APIService.',
  }
}
