/**
 * The container file browser and the transfers panel. Transfers run in the main process, so closing either
 * one does not cancel them.
 */
export { FilesDialog, type FilesDialogProps } from './FilesDialog.tsx'
export { TransfersPanel } from './TransfersPanel.tsx'
