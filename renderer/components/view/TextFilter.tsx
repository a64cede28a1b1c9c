import type { ComponentProps } from 'react'
import { focusRows } from '#renderer/components/table/index.ts'
import { FilterField } from '#renderer/components/ui/index.ts'
import viewStyles from './View.module.css'

/** A toolbar filter input. Enter moves the focus to the rows. */
export function TextFilter(props: ComponentProps<typeof FilterField>) {
  return (
    <div className={viewStyles.filter}>
      <FilterField {...props} onSubmit={focusRows} />
    </div>
  )
}
