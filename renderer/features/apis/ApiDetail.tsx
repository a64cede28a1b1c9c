import type { ReactNode } from 'react'
import { openOperation } from '#renderer/components/panels/operationDialog.ts'
import { Button, DefinitionList } from '#renderer/components/ui/index.ts'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { ReviewCrdButton } from '#renderer/components/view/ReviewCrdButton.tsx'
import { Status } from '#renderer/components/view/Status.tsx'
import { TryInClusterButton } from '#renderer/components/view/TryInClusterButton.tsx'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { toneOfFinding } from '#shared/admission/findings/types.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from './Apis.module.css'
import type { ApiRow } from './rows.ts'

interface RowProps extends ContextProps {
  readonly row: ApiRow
}

/** Returns undefined for a cell with plain text. */
export function renderField(context: ContextId, row: ApiRow, column: string): ReactNode {
  const { entry, usage, status, backend, release, owner } = row
  switch (column) {
    case 'Findings':
      return status && <Status {...status} />
    case 'Action':
      return row.retirable && <RetireButton context={context} row={row} />
    case 'Objects':
      if (entry.resource === null || usage === undefined) return undefined
      return (
        <a href={urlFor.list(context, entry.resource)}>{usage.count?.toLocaleString('en') ?? 'Unknown'}</a>
      )
    case 'Conversion':
      return backend && <Status {...backend} />
    case 'Owner':
      return release && <a href={urlFor.helm(context, release.namespace, release.name)}>{owner}</a>
    default:
      return undefined
  }
}

function RetireButton({ context, row: { entry, retirable: version } }: RowProps): ReactNode {
  if (useContextEntry(context)?.origin === 'snapshot' || version === undefined) return null
  const type = 'retireVersion'
  const open = (): void => openOperation({ type, context, targets: [entry.ref], initial: { type, version } })
  return (
    <span className={styles.action}>
      <Button onPress={open}>Retire…</Button>
    </span>
  )
}

export function ApiDetail({ context, row }: RowProps): ReactNode {
  const { entry, usage, findings } = row
  const items = [
    { term: entry.type, description: <ObjectLink context={context} target={entry.ref} /> },
    { term: 'Storage version', description: entry.versions.storage },
    ...['Objects', 'Conversion', 'Owner'].map(term => ({
      term,
      description: renderField(context, row, term),
    })),
    { term: 'Incomplete', description: usage?.gap },
  ]
  return (
    <section className={styles.detail} aria-label="API details">
      <div className={styles.summary}>
        <DefinitionList items={items.filter(({ description }) => description)} />
        <TryInClusterButton context={context} object={entry.ref} />
      </div>
      {findings.map(finding => (
        <div key={finding.key} className="text-line">
          <a href={urlFor.findings(context, finding.key)}>
            <Status tone={toneOfFinding(finding)} label={finding.title} />
          </a>
          <span className="secondary-text">{finding.evidence[0]}</span>
          <ReviewCrdButton context={context} finding={finding} />
        </div>
      ))}
    </section>
  )
}
