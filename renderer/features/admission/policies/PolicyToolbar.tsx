import type { ReactNode } from 'react'
import { fieldProps } from '#renderer/components/ui/index.ts'
import { ChoiceFilter } from '#renderer/components/view/ChoiceFilter.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { TextFilter } from '#renderer/components/view/TextFilter.tsx'
import styles from '#renderer/components/view/View.module.css'
import type { PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { CreatePolicyButton } from '../authoring/CreatePolicyButton.tsx'
import { getResourceChoices, type PolicyFilter } from './policyRows.ts'

interface PolicyToolbarProps extends ContextProps {
  readonly catalog: PolicyCatalog
  readonly filter: PolicyFilter
  readonly countText: string
  readonly onChange: (filter: PolicyFilter) => void
}

export function PolicyToolbar({
  context,
  catalog,
  filter,
  countText,
  onChange,
}: PolicyToolbarProps): ReactNode {
  const { policies } = catalog
  const bindField = fieldProps(filter, onChange)
  return (
    <div className={styles.toolbar}>
      <TextFilter label="Filter policies" {...bindField('text')} />
      <ChoiceFilter label="Engine:" choices={policies.map(({ engine }) => engine)} {...bindField('engine')} />
      <ChoiceFilter
        label="Resource:"
        choices={getResourceChoices(policies)}
        allowsCustomValue
        {...bindField('resource')}
      />
      <span className={styles.gap} />
      <span className={styles.hint}>{countText}</span>
      <CreatePolicyButton context={context} />
    </div>
  )
}
