import type { ReactNode } from 'react'
import { Select } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { HelmRevision } from '#shared/ipc/index.ts'
import { formatStatus } from './status.tsx'

/** Props of the Helm release tabs that show one revision. */
export interface RevisionProps extends ContextProps {
  readonly revision: HelmRevision
  readonly reveal: boolean // Whether secret values are shown.
}

interface RevisionSelectProps {
  readonly label: string
  readonly revisions: readonly HelmRevision[]
  readonly value: HelmRevision | null
  readonly onChange: (revision: number) => void
  /** Offers "none", which is reported as revision 0. */
  readonly isOptional?: boolean
}

export function RevisionSelect({
  label,
  revisions,
  value,
  onChange,
  isOptional,
}: RevisionSelectProps): ReactNode {
  const options = revisions.map(({ revision, status, chart }) => ({
    id: String(revision),
    label: String(revision),
    detail: `${formatStatus(status)} ${chart}`,
  }))
  return (
    <Select
      label={label}
      options={isOptional ? [...options, { id: '0', label: 'none' }] : options}
      value={String(value?.revision ?? 0)}
      onChange={id => onChange(Number(id))}
    />
  )
}
