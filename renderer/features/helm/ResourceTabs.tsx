import type { ReactNode } from 'react'
import {
  Button,
  Chip,
  type DataColumn,
  DataTable,
  EmptyState,
  type Tone,
} from '#renderer/components/ui/index.ts'
import { toAssumption, useCaveats } from '#renderer/components/view/CaveatScope.tsx'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import { urlFor } from '#renderer/routing/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { HelmDrift, HelmResource, HelmResources } from '#shared/ipc/index.ts'
import { healthLabel, healthTone } from '#shared/kinds/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { type DiffEntry, DiffList } from './DiffList.tsx'
import styles from './Helm.module.css'
import type { RevisionProps } from './RevisionSelect.tsx'
import { formatStatus, useInvalidDocumentsCaveat } from './status.tsx'

interface ResourcesProps extends RevisionProps {
  readonly value: HelmResources | null
  readonly error: AppErrorBody | null
}

const driftLabels: Readonly<Record<HelmDrift['state'], readonly [string, Tone | undefined]>> = {
  loading: ['Checking…', undefined],
  inSync: ['In sync', undefined],
  drifted: ['Drifted', 'warning'],
  missing: ['Missing', 'bad'],
  unknown: ['Unknown', 'unknown'],
}

function DriftChip({ drift }: { readonly drift: HelmDrift }): ReactNode {
  const [label, tone] = driftLabels[drift.state]
  return <Chip tone={tone}>{label}</Chip>
}

function renderLink(context: ContextId, { ref, drift }: HelmResource, text: string): ReactNode {
  return ref === null || drift.state === 'missing' ? text : <a href={urlFor.object(context, ref)}>{text}</a>
}

function HealthChip({ health }: Pick<HelmResource, 'health'>): ReactNode {
  if (health === null || health.state === null) return null
  return (
    <Chip tone={healthTone(health.state) ?? undefined}>
      {healthLabel(health) || formatStatus(health.state)}
    </Chip>
  )
}

export function ResourcesTab(props: ResourcesProps & { readonly onShowDrift: () => void }): ReactNode {
  const { context, value, onShowDrift } = props
  const error = props.error ?? value?.error ?? null
  useInvalidDocumentsCaveat(value?.invalidDocumentCount)
  if (value === null || value.isLoading || error !== null)
    return <LoadingOrError noun="resources" error={error} />
  if (value.resources.length + value.invalidDocumentCount === 0)
    return <EmptyState title="No resources" detail="The manifest of this revision is empty." />
  const columns: DataColumn<HelmResource>[] = [
    { title: 'Kind', cell: row => row.kind },
    { title: 'Name', className: 'mono-text', cell: row => renderLink(context, row, row.name) },
    { title: 'Namespace', cell: row => row.namespace },
    { title: 'Health', cell: row => <HealthChip health={row.health} /> },
    {
      title: 'Drift',
      cell: ({ drift }) => (
        <>
          <DriftChip drift={drift} />{' '}
          {['drifted', 'unknown'].includes(drift.state) && (
            <Button variant="quiet" onPress={onShowDrift}>
              Details
            </Button>
          )}
        </>
      ),
    },
  ]
  return (
    <DataTable className={styles.table} aria-label="Resources" columns={columns} rows={value.resources} />
  )
}

function toDiffEntry(context: ContextId, resource: HelmResource): DiffEntry {
  const { kind, name, drift } = resource
  const missingNote = drift.state === 'missing' ? 'The object is in the manifest but not in the cluster.' : ''
  return {
    title: renderLink(context, resource, `${kind} ${name}`),
    chip: <DriftChip drift={drift} />,
    rows: drift.state === 'drifted' ? drift.rows : null,
    note: drift.state === 'unknown' ? drift.reason : missingNote,
  }
}

export function DriftTab({ context, revision, value, ...props }: ResourcesProps): ReactNode {
  const error = props.error ?? value?.error ?? null
  useInvalidDocumentsCaveat(value?.invalidDocumentCount)
  useCaveats([toAssumption('Only fields that the manifest sets are compared.')])
  if (value === null || value.isLoading || error !== null)
    return <LoadingOrError noun="drift" error={error} />
  const { resources, invalidDocumentCount } = value
  const outOfSync = resources.filter(({ drift }) => drift.state !== 'inSync')
  const total = pluralize(resources.length, 'object')
  if (outOfSync.length > 0 && outOfSync.every(({ drift }) => drift.state === 'loading'))
    return <LoadingOrError noun="drift" error={null} />
  if (outOfSync.length + invalidDocumentCount === 0)
    return (
      <EmptyState
        tone="good"
        title="No drift"
        detail={`Checked ${total}. Every field that revision ${revision.revision} sets has the same value in the cluster.`}
      />
    )
  return (
    <>
      <div className="toolbar">
        <span className="note-text">
          {`${resources.length - outOfSync.length} of ${total} in sync${invalidDocumentCount > 0 ? ', incomplete' : ''}`}
        </span>
      </div>
      <DiffList
        entries={outOfSync.map(resource => toDiffEntry(context, resource))}
        beforeLabel={`Revision ${revision.revision}`}
        afterLabel="Live"
      />
    </>
  )
}
