import { formatNameList } from '#shared/admission/model/format.ts'
import type { ChartCrd, ChartCrds, CrdScan } from '#shared/ipc/index.ts'
import { getCrdVersions } from '#shared/kinds/index.ts'
import { getListError, type ObjectListState, textAt } from '#shared/kube/index.ts'
import { type FindingDraft, toFinding } from '#shared/policy/findings/checkInput.ts'
import { crdObject } from '#shared/policy/findings/checks/crds.ts'
import { pluralize } from '#shared/text/index.ts'
import type { ObjectScan } from './objects.ts'

const maxListedObjects = 20

export function toCrdScan(
  crds: ObjectListState,
  results: readonly (ObjectScan | undefined)[],
  { chartCrds, notes, pendingCount }: ChartCrds,
): CrdScan {
  const scans = results.filter(scan => scan !== undefined)
  const usage = scans.map(scan => {
    const { crd, count, gap } = scan
    return { name: crd.metadata.name, count, gap, staleVersions: listStale(scan, 'version') }
  })
  const objectNotes = [...Map.groupBy(usage, ({ gap }) => gap)].flatMap(([gap, group]) => {
    const names = formatNameList(group.map(({ name }) => name))
    return gap === '' ? [] : `The managedFields of ${names} were not fully checked. ${gap}`
  })
  const chartNotes = chartCrds
    .filter(({ installed }) => installed === 'different')
    .map(
      ({ name, release, storage }) =>
        `CRD ${name} differs from the one in Helm release ${storage.namespace}/${release}. Which is newer is unknown.`,
    )
  const error = getListError(crds)
  return {
    usage,
    chartCrds,
    findings: [...scans.flatMap(checkManagedFields), ...chartCrds.flatMap(checkOutdated)].map(toFinding),
    notes: [...(error ? [error.message] : []), ...objectNotes, ...notes, ...chartNotes],
    pendingCount: Number(crds.state === 'loading') + results.length - scans.length + pendingCount,
  }
}

function listStale({ stale }: ObjectScan, field: 'manager' | 'version'): readonly string[] {
  return [...new Set(stale.flatMap(({ entries }) => entries.map(entry => entry[field])))]
}

function checkManagedFields(scan: ObjectScan): readonly FindingDraft[] {
  const { crd, stale } = scan
  if (stale.length === 0) return []
  const versions = listStale(scan, 'version')
  const isRemoved = versions.some(version => !getCrdVersions(crd).defined.includes(version))
  const kind = textAt(crd, 'spec', 'names', 'kind')
  const examples = stale.slice(0, maxListedObjects).map(({ ref }) => ({ kind, ref }))
  const objects = [crdObject(crd.metadata.name), ...examples]
  const evidence = [
    `The managedFields of ${pluralize(stale.length, 'object')} name ${formatNameList(versions)}, which the CRD no longer serves.`,
    `Field managers: ${formatNameList(listStale(scan, 'manager'))}.`,
  ]
  return [{ id: 'crd-managed-fields-stale', severity: isRemoved ? 'medium' : 'low', objects, evidence }]
}

function checkOutdated({ name, release, storage, installed, changes }: ChartCrd): readonly FindingDraft[] {
  if (installed !== 'older') return []
  const kind = storage.resource.resource === 'secrets' ? 'Secret' : 'ConfigMap'
  const releaseName = `${storage.namespace}/${release}`
  const objects = [crdObject(name), { kind, ref: storage }]
  const evidence = [`Helm release ${releaseName} has a newer revision of this CRD.`, `Changes: ${changes}.`]
  return [{ id: 'crd-outdated', objects, evidence, discriminator: releaseName }]
}
