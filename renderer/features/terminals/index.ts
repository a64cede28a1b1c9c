/**
 * Terminal UI for sessions that run in the main process, and the shell and debug dialogs. Process output is
 * untrusted: it cannot inject input, open links or use the clipboard. This module is large, so it is loaded
 * when the first terminal opens.
 */
export { DebugDialog, type DebugDialogProps } from './DebugDialog.tsx'
export { ShellDialog, type ShellDialogProps } from './ShellDialog.tsx'
export { TerminalPanel, type TerminalPanelProps } from './TerminalPanel.tsx'
