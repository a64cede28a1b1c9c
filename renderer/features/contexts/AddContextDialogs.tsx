import { AddPathDialog, PasteDialog } from './AddDialogs.tsx'
import { closeAddDialog, useAddDialog } from './addDialogStore.ts'
import { SnapshotDialog } from './SnapshotDialog.tsx'

/** Renders the open dialog for adding a context. Mounted once, in the app shell. */
export function AddContextDialogs() {
  const { dialog, paths } = useAddDialog()
  switch (dialog) {
    case null:
      return null
    case 'path':
      return <AddPathDialog onClose={closeAddDialog} />
    case 'paste':
      return <PasteDialog onClose={closeAddDialog} />
    case 'snapshot':
      return <SnapshotDialog key={paths.join('\n')} paths={paths} onClose={closeAddDialog} />
  }
}
