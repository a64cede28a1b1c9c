import { focusRows } from '#renderer/components/table/index.ts'
import { FilterField } from '#renderer/components/ui/index.ts'
import viewStyles from './View.module.css'

export interface TextFilterProps {
  readonly label: string
  readonly value: string
  readonly onChange: (text: string) => void
}

/** A toolbar filter input. Enter moves the focus to the rows. */
export function TextFilter(props: TextFilterProps) {
  return (
    <div className={viewStyles.filter}>
      <FilterField {...props} onSubmit={focusRows} />
    </div>
  )
}
