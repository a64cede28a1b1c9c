/** The context list, the dialogs that add contexts, and the connection status views and banners. */

export { AddContextDialogs } from './AddContextDialogs.tsx'
export { showAddDialog } from './addDialogStore.ts'
export { ConnectionBanner, ConnectionView } from './ConnectionView.tsx'
export { ContextOptionsDialog } from './ContextOptions.tsx'
export { ContextsView } from './ContextsView.tsx'
export { type ContextStatus, getSessionStatus } from './rows.ts'
export { SignInPrompts } from './SignInPrompts.tsx'
export { openSnapshot } from './SnapshotDialog.tsx'
export { OpenContextDialog, useOpenContext } from './useOpenContext.tsx'
