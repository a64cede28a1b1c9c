import type { ReactNode } from 'react'
import { type Meaning, StatusIcon } from '#renderer/components/ui/index.ts'
import { visibleText } from '#shared/kube/index.ts'

export interface StatusProps {
  readonly meaning: Meaning
  readonly label: string
}

const ranks: readonly Meaning[] = ['bad', 'warning', 'unknown', 'good']

/** A table cell value that sorts the worst status first. */
export function statusCell({ meaning, label }: StatusProps): string {
  return `${ranks.indexOf(meaning)} ${label}`
}

export function Status({ meaning, label }: StatusProps): ReactNode {
  return (
    <span title={visibleText(label)}>
      <StatusIcon meaning={meaning} /> {visibleText(label)}
    </span>
  )
}
