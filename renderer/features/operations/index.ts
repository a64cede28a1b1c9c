/**
 * Dialogs for operations such as scale, drain and delete. Each collects options and opens a plan for review.
 * Only the review sends changes to the cluster.
 */
export { OperationDialog } from './OperationDialog.tsx'
