/**
 * The UI for cluster writes: manifest editor, plan review, run results, drafts and history. This module is
 * large, so import it lazily.
 */
export { DraftsView } from './DraftsView.tsx'
export { EditView } from './EditView.tsx'
export { HistoryView } from './HistoryView.tsx'
export { PlanReview } from './PlanReview.tsx'
export { RunsPanel } from './RunsPanel.tsx'
