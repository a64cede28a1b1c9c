/** Lets any view open the dock, an editor, a review or a dialog without importing it. */

export { endClosing, requestClose, useClosing } from './closing.ts'
export { createObject, createPolicy } from './create.ts'
export {
  changeDock,
  clearNews,
  closeInDock,
  currentDock,
  type DockState,
  focusDock,
  followDock,
  noteNews,
  openInDock,
  restoreDock,
  showTerminals,
  useDock,
} from './dock.ts'
export { type DockItem, dockKey } from './dockItems.ts'
export {
  closeOperation,
  type OperationQuestion,
  openOperation,
  useOperationQuestion,
} from './operationQuestion.ts'
export {
  closeReview,
  editObject,
  editPlaceOf,
  followRun,
  openEditor,
  openFilesToApply,
  openReview,
  useFollowedRun,
  useReview,
} from './review.ts'
export { savingInFolder } from './saving.ts'
export { streamRefusal } from './streamAccess.ts'
export {
  closeStreamQuestion,
  openAttach,
  openDebug,
  openFiles,
  openForward,
  openLogs,
  openShell,
  type StreamQuestion,
  useStreamQuestion,
} from './streams.ts'
