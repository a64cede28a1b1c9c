/**
 * The port forward dialog and panel. The main process owns the forwards, so closing these views does not stop
 * them.
 */
export { ForwardDialog, type ForwardDialogProps } from './ForwardDialog.tsx'
export { ForwardsPanel } from './ForwardsPanel.tsx'
