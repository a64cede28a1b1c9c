/**
 * Live Pod logs. `LogsPanel` is embedded in the dock and object pages, and `LogsView` has its own URL. The
 * main process buffers the lines and sends only the visible window.
 */
export { LogsPanel, type LogsPanelProps } from './LogsPanel.tsx'
export { LogsView, type LogsViewProps } from './LogsView.tsx'
