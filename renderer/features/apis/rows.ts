import { column, type LocalRow } from '#renderer/components/table/index.ts'
import { getBackendStatus } from '#renderer/components/view/backendStatus.ts'
import { type StatusProps, statusCell } from '#renderer/components/view/Status.tsx'
import { type Finding, toneOfFinding } from '#shared/admission/findings/types.ts'
import type { BackendEntry } from '#shared/admission/inventory/backendHealth.ts'
import { compareVersions } from '#shared/apiserver/schema/deprecation.ts'
import type { ApiEntry, Column, CrdScan, CrdUsage } from '#shared/ipc/index.ts'
import { refKey } from '#shared/kube/index.ts'

export const columns: readonly Column[] = [
  column('Name'),
  column('Findings'),
  column('Action'),
  column('Served'),
  column('Stored', 'string', 'Versions in status.storedVersions'),
  column('Deprecated'),
  column('Objects', 'integer'),
  column('Conversion', 'string', 'Status of the conversion webhook, or of the server behind an APIService'),
  column('Owner'),
  column('Type'),
]

export interface ApiRow extends LocalRow {
  readonly entry: ApiEntry
  readonly usage: CrdUsage | undefined
  readonly findings: readonly Finding[]
  readonly status: StatusProps | undefined
  readonly backend: StatusProps | undefined
  readonly owner: string
  readonly release: { readonly namespace: string; readonly name: string } | undefined
  readonly retirable: string | undefined
}

interface RowSources {
  readonly scan: CrdScan | null
  readonly findings: readonly Finding[]
  readonly backends: readonly BackendEntry[]
  readonly isOutdated: boolean
}

export function toRows(entries: readonly ApiEntry[], sources: RowSources): readonly ApiRow[] {
  const mentions = sources.findings.flatMap(finding => finding.objects.map(({ ref }) => ({ ref, finding })))
  const mentionsByRef = Map.groupBy(mentions, ({ ref }) => refKey(ref))
  const usageByName = new Map(sources.scan?.usage.map(usage => [usage.name, usage]))
  const releases = new Map(
    sources.scan?.chartCrds.map(crd => [crd.name, { namespace: crd.storage.namespace, name: crd.release }]),
  )
  return entries.map(entry => {
    const { ref, type, versions, owner: manager, releaseNamespace } = entry
    const { name } = ref
    const usage = usageByName.get(name)
    const findings = [...new Set(mentionsByRef.get(refKey(ref))?.map(({ finding }) => finding))]
    const status = getStatus(entry, findings)
    const backend = entry.hasBackend ? findBackendStatus(name, sources) : undefined
    // Helm does not annotate the CRDs of a crds/ folder.
    const release =
      manager?.tool === 'Helm'
        ? { namespace: releaseNamespace, name: manager.name }
        : manager
          ? undefined
          : releases.get(name)
    const owner = manager ? `${manager.tool} ${manager.name}` : release ? `Helm ${release.name}` : ''
    const retirable = findRetirable(entry, usage)
    const cells = [
      name,
      status ? statusCell(status) : '',
      retirable ? 'Retirable' : '',
      ...[versions.served, versions.stored, versions.deprecated].map(names => names.join(', ')),
      usage ? (usage.count ?? 'Unknown') : type === 'CRD' ? '…' : '',
      backend ? statusCell(backend) : type === 'CRD' ? 'None' : 'Local',
      owner,
      type,
    ]
    const row = { key: name, namespace: '', name, cells }
    return { ...row, entry, usage, findings, status, backend, owner, release, retirable }
  })
}

function getStatus({ health }: ApiEntry, findings: readonly Finding[]): StatusProps | undefined {
  const [worst] = findings
  if (worst) return { tone: toneOfFinding(worst), label: String(findings.length) }
  return health.state === 'degraded' ? { tone: 'bad', label: health.reason } : undefined
}

function findBackendStatus(name: string, { backends, isOutdated, findings }: RowSources): StatusProps {
  const backend = backends.find(({ ref }) => ref.name === name)
  return backend ? getBackendStatus(backend, isOutdated, findings) : { tone: 'unknown', label: 'Unknown' }
}

/** A served version that is newer than the storage version is being introduced, so it is not suggested. */
function findRetirable({ versions }: ApiEntry, usage: CrdUsage | undefined): string | undefined {
  const { served, stored, deprecated, storage } = versions
  if (!served.includes(storage)) return undefined
  const superseded = served.filter(name => deprecated.includes(name) || compareVersions(name, storage) < 0)
  return [...stored, ...(usage?.staleVersions ?? []), ...superseded].find(name => name !== storage)
}
