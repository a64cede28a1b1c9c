/** The Diagnostics view: the application log, request timings and the support bundle. */
export { DiagnosticsView } from './DiagnosticsView.tsx'
