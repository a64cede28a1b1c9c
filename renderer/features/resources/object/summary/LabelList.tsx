import { useState } from 'react'
import { Button, CopyButton, Section } from '#renderer/components/ui/index.ts'
import { isMapping } from '#shared/kube/index.ts'
import styles from '../Object.module.css'

interface LabelListProps {
  readonly title: string
  readonly values: unknown
}

/** Longer values are collapsed. 120 characters is about two lines. */
const maxCollapsedLength = 120
/** This annotation contains the whole object, so its value starts hidden. */
const lastAppliedAnnotation = 'kubectl.kubernetes.io/last-applied-configuration'

/** Lists labels or annotations, one per line. */
export function LabelList({ title, values }: LabelListProps) {
  const entries = isMapping(values) ? Object.entries(values).sort(([a], [b]) => (a < b ? -1 : 1)) : []
  if (entries.length === 0) return null
  return (
    <Section title={title} subtitle={entries.length}>
      <ul className="column">
        {entries.map(([key, value]) => (
          <Label key={key} name={key} value={value === null ? '' : String(value)} />
        ))}
      </ul>
    </Section>
  )
}

function Label({ name, value }: { readonly name: string; readonly value: string }) {
  const [isOpen, setIsOpen] = useState(false)
  const startsHidden = name === lastAppliedAnnotation && value !== ''
  const isLong = startsHidden || value.length > maxCollapsedLength
  const displayValue = isLong && !isOpen ? `${value.slice(0, maxCollapsedLength)}…` : value
  return (
    <li className={styles.label}>
      <span className="secondary-text break-anywhere">{name}</span>
      {(isOpen || !startsHidden) && (
        <span className={styles.labelValue} data-long={isLong || undefined}>
          {displayValue === '' ? <i className="hint-text">empty</i> : displayValue}
        </span>
      )}
      {isLong && (
        <Button variant="quiet" onPress={() => setIsOpen(!isOpen)}>
          {isOpen ? 'Show less' : `Show all ${value.length.toLocaleString()} characters`}
        </Button>
      )}
      <CopyButton label={`Copy ${name}`} text={`${name}=${value}`} subject={name} />
    </li>
  )
}
