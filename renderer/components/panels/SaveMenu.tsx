import { type ReactElement, type ReactNode, useState } from 'react'
import { DropdownButton, Menu, type MenuEntry } from '#renderer/components/ui/index.ts'
import { SaveToFolderDialog } from './SaveToFolderDialog.tsx'

export interface SaveFormat {
  readonly label: string
  /** The title of the dialog. */
  readonly title: string
  readonly save: (folder: string) => Promise<{ readonly path: string }>
}

interface SaveMenuProps {
  readonly label: string
  readonly formats: readonly SaveFormat[]
  /** Defaults to a Save button. */
  readonly trigger?: ReactElement
  /** An entry after the formats. */
  readonly copy?: MenuEntry
}

/** A menu of file formats, each of which opens the save dialog. */
export function SaveMenu({ label, formats, trigger, copy }: SaveMenuProps): ReactNode {
  const [selected, setSelected] = useState<string | null>(null)
  const format = formats.find(({ label }) => label === selected)
  const entries = formats.map(({ label }) => ({ id: label, label, run: () => setSelected(label) }))
  return (
    <>
      <Menu
        label={label}
        trigger={trigger ?? <DropdownButton>Save</DropdownButton>}
        entries={copy ? [...entries, copy] : entries}
      />
      {format && (
        <SaveToFolderDialog title={format.title} save={format.save} onClose={() => setSelected(null)} />
      )}
    </>
  )
}
