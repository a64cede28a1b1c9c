/** Finds causes of errors outside admission control. The `Denial` type represents any failed request. */

import type { Sources } from '#main/cluster/live/index.ts'
import type { Denial } from '#shared/admission/trace/denials.ts'
import type { CauseTarget, DenialCause, HelmRevision } from '#shared/ipc/index.ts'
import { itemsOf, type ObjectListState } from '#shared/kube/index.ts'
import { getTextBeforeMask } from '#shared/secrets/index.ts'
import { getShortMessage, joinDetails, toLookupResult, toObjectTarget } from './lookup.ts'
import { findTimeoutCause } from './policiesAndWebhooks.ts'

/** Reads the latest revision of each Helm release. Must be called while a `LiveView` computes its value. */
export interface HelmRevisionReader {
  read(sources: Sources, query: { namespace: string; statusFilter: (status: string) => boolean }): Revisions
}
type Revisions = { readonly lists: readonly ObjectListState[]; readonly revisions: readonly HelmRevision[] }

const crdKind = { group: 'apiextensions.k8s.io', kind: 'CustomResourceDefinition' }
const apiServiceKind = { group: 'apiregistration.k8s.io', kind: 'APIService' }

/** Finds the cause of a CRD, discovery, timeout or Helm error. Returns null for an admission denial. */
export function findFailureCause(
  denial: Denial,
  sources: Sources,
  revisionReader: HelmRevisionReader,
): DenialCause | null {
  const { failure } = denial.attribution
  const findByName = ({ group, kind }: typeof crdKind, namePattern: string, detail: string): DenialCause => {
    const list = sources.readKind(group, kind, { format: 'metadata' })
    const resource = { group, version: 'v1', resource: `${kind.toLowerCase()}s` }
    const targets = itemsOf(list)
      .map(({ metadata }) => metadata.name)
      .filter(name => name === namePattern || name.replace(/^[^.]*/, '*') === namePattern)
      .map(name => toObjectTarget(kind, { resource, namespace: '', name }, detail))
    return toLookupResult(`${kind} ${namePattern}`, [list], targets)
  }
  switch (failure?.type) {
    case undefined:
      return null
    case 'conversion': {
      const { group, kind } = failure
      const info = sources.servedApis.resources.find(
        resource => resource.group === group && resource.kind === kind,
      )
      const detail = joinDetails('Conversion webhook failed', getShortMessage(denial))
      return findByName(crdKind, `${info?.resource ?? kind}.${group}`, detail)
    }
    case 'storedVersions': {
      const detail = `Objects may still be stored as ${failure.version}. Migrate them and remove the version from status.storedVersions first.`
      return findByName(crdKind, failure.crd, detail)
    }
    case 'discovery':
      return findByName(
        apiServiceKind,
        `${failure.version || '*'}.${failure.group}`,
        'The API was unavailable.',
      )
    case 'timeout':
      return findTimeoutCause(sources)
    default:
      return findReleaseCause(denial, sources, revisionReader)
  }
}

/** Most Helm errors do not name the release, so it is found by its status or content. */
function findReleaseCause(
  { attribution: { failure }, namespace, message }: Denial,
  sources: Sources,
  revisionReader: HelmRevisionReader,
): DenialCause {
  const removedApi = failure?.type === 'helmRemovedApi' ? failure.api : ''
  const statusPattern = failure?.type === 'helmPending' ? /^pending/ : /^(failed|uninstalling)/
  const statusFilter = (status: string): boolean => removedApi !== '' || statusPattern.test(status)
  const { lists, revisions } = revisionReader.read(sources, { namespace, statusFilter })
  // Ignore whitespace and backslashes, which change when a message is wrapped or quoted.
  const compactMessage = message.replace(/[\s\\]/g, '')
  const matchesFailure = ({ name, description, apis }: HelmRevision): boolean => {
    if (failure?.type !== 'helmFailed') return removedApi === '' || apis.includes(removedApi)
    const error = getTextBeforeMask(description)
      .replace(/^\w+ "[^"]*" failed: |[\s\\]/g, '')
      .slice(0, 200)
    return compactMessage.startsWith(`"${name}"`) || (error !== '' && compactMessage.includes(error))
  }
  const targets = revisions.filter(matchesFailure).map(
    ({ namespace, name, status, upgradeBlocker, description }): CauseTarget => ({
      type: 'release',
      title: `Helm release ${namespace}/${name}`,
      detail: joinDetails(status, upgradeBlocker || description),
      object: { kind: 'HelmRelease', group: '', namespace, name, ref: null },
    }),
  )
  const loading = revisions.some(({ isLoaded }) => !isLoaded) ? [{ state: 'loading' } as const] : []
  const unreadable = revisions.flatMap(({ error }) =>
    error ? [{ state: 'unreadable', error } as const] : [],
  )
  return toLookupResult('Helm release with this error', [...lists, ...loading, ...unreadable], targets)
}
