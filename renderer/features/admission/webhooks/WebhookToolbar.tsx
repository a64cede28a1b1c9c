import { type ReactNode, useMemo } from 'react'
import type { WebhookStatuses } from '#renderer/components/problems/webhookStatus.ts'
import { fieldProps, Select } from '#renderer/components/ui/index.ts'
import { ChoiceFilter } from '#renderer/components/view/ChoiceFilter.tsx'
import { TextFilter } from '#renderer/components/view/TextFilter.tsx'
import { ToggleChip } from '#renderer/components/view/ToggleChip.tsx'
import styles from '#renderer/components/view/View.module.css'
import { allOperations } from '#shared/admission/model/rules.ts'
import type { WebhookInventory } from '#shared/ipc/index.ts'
import { filterWebhooks, getResourceChoices, severityOf, type WebhookFilter } from './webhookFilter.ts'

interface WebhookToolbarProps {
  readonly inventory: WebhookInventory
  readonly filter: WebhookFilter
  readonly onChange: (filter: WebhookFilter) => void
  readonly statuses: WebhookStatuses
  /** The table also filters by text and by status. */
  readonly isTable: boolean
  /** The controls at the end. */
  readonly children: ReactNode
}

const operationOptions = [
  { id: '', label: 'all' },
  ...allOperations.map(id => ({ id, label: id.toLowerCase() })),
]

const severityChips = [
  { severity: 'failing', tone: 'bad', label: 'failing' },
  { severity: 'atRisk', tone: 'warning', label: 'at risk' },
] as const

export function WebhookToolbar({
  inventory,
  filter,
  onChange,
  statuses,
  isTable,
  children,
}: WebhookToolbarProps): ReactNode {
  const bindField = fieldProps(filter, onChange)
  const { webhooks, namespaces } = inventory
  const resources = useMemo(() => getResourceChoices(webhooks), [webhooks])
  // The status counts respect all other filters.
  const matching = isTable ? filterWebhooks(webhooks, { ...filter, severity: 'all' }) : []
  return (
    <div className={styles.toolbar}>
      {isTable && <TextFilter label="Filter webhooks" {...bindField('text')} />}
      <Select label="Operation:" options={operationOptions} {...bindField('operation')} />
      <ChoiceFilter label="Resource:" choices={resources} allowsCustomValue {...bindField('resource')} />
      {namespaces !== null && (
        <ChoiceFilter label="Namespace:" choices={namespaces} {...bindField('namespace')} />
      )}
      {severityChips.map(({ severity, tone, label }) => {
        const count = matching.filter(entry => severityOf(entry, statuses) === severity).length
        const isPressed = filter.severity === severity
        const toggle = (): void => onChange({ ...filter, severity: isPressed ? 'all' : severity })
        return (
          (count > 0 || isPressed) && (
            <ToggleChip
              key={severity}
              {...{ tone, isPressed }}
              onPress={toggle}
            >{`${count} ${label}`}</ToggleChip>
          )
        )
      })}
      <span className={styles.gap} />
      <span className="row">{children}</span>
    </div>
  )
}
