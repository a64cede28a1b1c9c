/** The Clusters page, the dialogs that add contexts, and the connection status views and banners. */

export { AddContextDialogs } from './AddContextDialogs.tsx'
export { showAddDialog } from './addDialogStore.ts'
export { ClustersPage } from './ClustersPage.tsx'
export { ConnectionBanner, ConnectionView } from './ConnectionView.tsx'
export { ContextOptionsDialog } from './ContextOptions.tsx'
export { GroupConsentDialog } from './groups/GroupConsentDialog.tsx'
export { openContexts } from './groups/openQueue.ts'
export { type ContextStatus, getSessionStatus } from './rows.ts'
export { SignInPrompts } from './SignInPrompts.tsx'
export { openSnapshot } from './SnapshotDialog.tsx'
export { openGroup } from './summary/ClusterSummary.tsx'
export { OpenContextDialog, useOpenContext } from './useOpenContext.tsx'
