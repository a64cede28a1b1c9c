import { create } from 'zustand'
import { announce, announceError } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { findContextEntry } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { Consequence, DraftChoices, Plan } from '#shared/ipc/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'
import { openInDock } from './dock.ts'

export interface ReviewedPlan extends Plan {
  /** The notes of the fix that led to the plan. */
  readonly cautions?: readonly Consequence[]
}

/** The plan under review. */
export const useReviewPlan = create<ReviewedPlan | null>()(() => null)

/** The ID of the run (a plan being applied) that the dock shows. Null selects the newest run. */
export const useSelectedRunId = create<string | null>()(() => null)

/** Opens the review dialog, where the user inspects a plan and applies it. */
export function openReview(plan: Plan, cautions: readonly Consequence[] = []): void {
  useReviewPlan.setState({ ...plan, cautions }, true)
}

export function closeReview(): void {
  useReviewPlan.setState(null, true)
}

/** Shows a run's progress in the dock. */
export function showRun(runId: string): void {
  useSelectedRunId.setState(runId)
  openInDock({ kind: 'runs' })
}

/** The drafts whose editor starts the review as soon as it opens. */
export const draftsToReview = new Set<string>()

export function reviewDraft(context: ContextId, id: string): void {
  draftsToReview.add(id)
  navigate(urlFor.edit(context, id))
}

export interface OpenEditorOptions {
  readonly context: ContextId
  /** Null for free-form text, which may contain several documents. */
  readonly ref: ObjectRef | null
  readonly text?: string
  readonly title?: string
  readonly choices?: DraftChoices
}

/** Opens an object in the editor, or reports why it cannot be edited. */
export function editObject(context: ContextId, ref: ObjectRef): void {
  if (findContextEntry(context)?.origin === 'snapshot') announce('Snapshots are read-only.')
  else openEditor({ context, ref }).catch(announceError)
}

/**
 * Opens the manifests in files and folders as one draft.
 * @throws AppError
 */
export async function openFilesToApply(context: ContextId, paths: readonly string[]): Promise<void> {
  const { id } = await engine.call('writes.openFiles', { context, paths: [...paths] })
  navigate(urlFor.edit(context, id))
}

/**
 * Opens an object or text in the editor, resuming its draft if there is one.
 * @throws AppError
 */
export async function openEditor(options: OpenEditorOptions): Promise<void> {
  const { id } = await engine.call('writes.openDraft', options)
  navigate(urlFor.edit(options.context, id))
}
