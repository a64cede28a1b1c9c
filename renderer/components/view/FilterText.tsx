import { focusRows } from '#renderer/components/table/index.ts'
import { FilterField } from '#renderer/components/ui/index.ts'
import viewStyles from './View.module.css'

export interface FilterTextProps {
  readonly label: string
  readonly value: string
  readonly onChange: (text: string) => void
}

/** A toolbar filter input. Enter moves the focus to the rows. */
export function FilterText(props: FilterTextProps) {
  return (
    <div className={viewStyles.filter}>
      <FilterField {...props} onSubmit={focusRows} />
    </div>
  )
}
