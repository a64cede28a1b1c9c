import type { ReactNode } from 'react'
import { StatusIcon, type Tone } from '#renderer/components/ui/index.ts'

export interface StatusProps {
  readonly tone: Tone
  readonly label: string
}

const tonesWorstFirst: readonly Tone[] = ['bad', 'warning', 'unknown', 'good']

/** A table cell value that sorts the worst status first. */
export function statusCell({ tone, label }: StatusProps): string {
  return `${tonesWorstFirst.indexOf(tone)} ${label}`
}

export function Status({ tone, label }: StatusProps): ReactNode {
  return (
    <span title={label}>
      <StatusIcon tone={tone} /> {label}
    </span>
  )
}
