/** The context list, the dialogs that add contexts, and the connection status views and banners. */
export { ConnectionBanner, ConnectionView } from './ConnectionView.tsx'
export { ContextOptionsDialog } from './ContextOptions.tsx'
export { ContextsView } from './ContextsView.tsx'
export { AddContextDialogs } from './Doors.tsx'
export { openSnapshot } from './DumpDialog.tsx'
export { showAddDialog } from './doors.ts'
export { OpenDialog, useOpenContext } from './opening.tsx'
export { SignInPrompts } from './SignInPrompts.tsx'
