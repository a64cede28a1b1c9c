import { type KeyboardEvent, useCallback, useEffect, useRef, useState } from 'react'
import { announce, announceError, Button, EmptyState, SplitPane } from '#renderer/components/ui/index.ts'
import { ManifestEditor, type ManifestEditorHandle } from '#renderer/components/yaml/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { shortcutKey } from '#renderer/platform/keys/keyEvents.ts'
import { useContextEntry, useIsViewActive } from '#renderer/platform/live/index.ts'
import { addressOf, goBack, historyReach, navigate } from '#renderer/routing/index.ts'
import type { Plan } from '#shared/ipc/index.ts'
import { type ContextId, parseApiVersion } from '#shared/kube/index.ts'
import { ConflictList } from './ConflictList.tsx'
import { EditDiff } from './EditDiff.tsx'
import { EditFoot } from './EditFoot.tsx'
import { EditHead } from './EditHead.tsx'
import { EditNotices } from './EditNotices.tsx'
import { formOf, type MethodName } from './methods.ts'
import { PlanReview } from './PlanReview.tsx'
import { Recreation } from './Recreation.tsx'
import { useCelSetup } from './useCelSetup.ts'
import { type OpenDraft, useDraft } from './useDraft.ts'
import { useMerging } from './useMerging.ts'
import { type Planning, usePlanning } from './usePlanning.ts'
import styles from './Writes.module.css'

export interface EditViewProps {
  readonly context: ContextId
  readonly draft: string
  /** Called after the draft is applied or discarded. */
  readonly onOver: () => void
}

/** A YAML editor with a preview of the changes. Changes are applied only after a review. */
export function EditView({ context, draft: id, onOver }: EditViewProps) {
  const open = useDraft(id)
  const { draft, error } = open
  const isOver = useIsViewActive() && draft !== null && error?.reason === 'NoDraft'
  useEffect(() => {
    if (isOver) onOver()
  }, [isOver, onOver])
  if (error === null) return draft === null ? null : <Editing context={context} open={open} />
  return (
    <EmptyState
      title="Draft unavailable"
      detail={error.message}
      actions={<Button onPress={() => navigate(addressOf.journal(context))}>View history</Button>}
    />
  )
}

interface EditingProps {
  readonly context: ContextId
  readonly open: OpenDraft
}

function Editing({ context, open }: EditingProps) {
  const { draft, text, change } = open
  const entry = useContextEntry(context)
  const editor = useRef<ManifestEditorHandle>(null)
  const planning = usePlanning(context, open)
  const cel = useCelSetup(context)
  const { plan } = planning
  const form = formOf(planning.choices.name, draft?.ref !== null)
  const [reviewed, setReviewed] = useState<Plan | null>(null)
  const isStill = planning.isBusy || reviewed !== null || draft?.state === 'sent' || form === 'patch'
  const merging = useMerging(open, editor, isStill)
  const { review, conflicts } = useReviewing(planning, setReviewed)
  const recreation = useRecreation(plan, () => review('create'))
  const isSending = draft?.isSending === true
  const updateStatus = (): void => void planning.planStatus().then(setReviewed, announceError)
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: only handles shortcuts for the buttons inside
    <div
      className={styles.view}
      tabIndex={-1}
      onKeyDown={event => onKeyDown(event, context, isSending ? {} : { s: review, Enter: planning.ask })}
    >
      <EditHead open={open} planning={planning} />
      <EditNotices
        draft={draft}
        merging={merging}
        error={planning.error}
        isProtected={entry?.isProtected ?? false}
      />
      {recreation.plan !== null && (
        <Recreation
          context={context}
          plan={recreation.plan}
          open={open}
          onCreate={recreation.create}
          onClose={recreation.close}
        />
      )}
      <SplitPane
        direction="columns"
        label="Resize preview pane"
        share={45}
        first={
          <div className={styles.editor}>
            <ManifestEditor
              ref={editor}
              label="Manifest"
              text={text}
              autoFocus
              placeholder="Paste or type YAML. Separate documents with ---"
              form={form}
              cel={cel}
              isReadOnly={isSending}
              problems={planning.problems}
              schemaOf={(apiVersion, kind) => schemaOf(context, apiVersion, kind)}
              onChange={change}
            />
          </div>
        }
        second={
          <EditDiff
            open={open}
            plan={plan}
            isPatch={form === 'patch'}
            isReviewing={reviewed !== null}
            onRecreate={recreation.start}
            onUpdateStatus={updateStatus}
          />
        }
      />
      <ConflictList
        ref={conflicts}
        contested={planning.contested}
        namesObjects={draft?.ref === null}
        onDecide={planning.decide}
      />
      <EditFoot context={context} open={open} planning={planning} onReview={review} />
      {reviewed !== null && (
        <PlanReview plan={reviewed} onSent={planning.forget} onClose={() => setReviewed(null)} />
      )}
    </div>
  )
}

/** Runs a dry run, then focuses any unresolved conflicts or opens the review. */
function useReviewing(planning: Planning, onReview: (plan: Plan) => void) {
  const conflicts = useRef<HTMLElement>(null)
  // The list may not be rendered yet when the plan arrives, so an effect moves the focus.
  const [focusRequests, setFocusRequests] = useState(0)
  useEffect(() => {
    if (focusRequests > 0) conflicts.current?.focus()
  }, [focusRequests])
  const review = async (method?: MethodName): Promise<void> => {
    const asked = await planning.ask(method)
    if (asked === null) return
    const { plan, isDecided } = asked
    if (!isDecided) setFocusRequests(count => count + 1)
    else if (plan.canSend || plan.isProtected) onReview(plan)
    else announce(nothingToApply(plan))
  }
  return { review, conflicts }
}

function nothingToApply({ steps }: Plan): string {
  if (!steps.every(step => step.isUnchanged)) return 'Cannot apply: the dry run failed.'
  return steps.some(step => step.isStatusIgnored)
    ? 'Only the status field changed. Select “Update status…” to apply it.'
    : 'No changes to apply.'
}

/** Captures the plan for a delete-and-recreate, so that it survives later changes to the text. */
function useRecreation(current: Plan | null, onCreate: () => void) {
  const [plan, setPlan] = useState<Plan | null>(null)
  const latest = useRef(onCreate)
  latest.current = onCreate
  const close = useCallback(() => setPlan(null), [])
  const create = useCallback(() => latest.current(), [])
  return { plan, start: () => setPlan(current), create, close }
}

/** @param shortcuts Handlers for keys pressed with Ctrl or Cmd. */
function onKeyDown(
  event: KeyboardEvent<HTMLElement>,
  context: ContextId,
  withMod: Readonly<Record<string, () => void>>,
): void {
  const { currentTarget, target } = event
  // Ignore events that bubble through React from dialog portals.
  if (event.defaultPrevented || !(target instanceof Element) || !currentTarget.contains(target)) return
  const key = shortcutKey(event)
  if ((event.ctrlKey || event.metaKey) && (key === 's' || key === 'Enter')) {
    event.preventDefault()
    if (!event.repeat) withMod[key]?.()
  } else if (event.key === 'Escape') {
    event.preventDefault()
    event.stopPropagation()
    if (target.closest('[role="textbox"]') !== null) {
      currentTarget.focus()
      announce('Left the editor. Press Escape again to leave the view. Your draft is kept.')
    } else if (historyReach().back) goBack()
    else navigate(addressOf.drafts(context))
  }
}

async function schemaOf(context: ContextId, apiVersion: string, kind: string) {
  const { group, version } = parseApiVersion(apiVersion)
  return engine.call('resources.schema', { context, group, version, kind }).catch(() => null)
}
