import { type KeyboardEvent, type RefObject, useCallback, useEffect, useMemo, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import type { CelEditorContext } from '#renderer/components/cel/targets.ts'
import type { OriginLocator } from '#renderer/components/forecast/BreakChain.tsx'
import { announce, Button, EmptyState, SplitPane, useLatest } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { ManifestEditor, type ManifestEditorHandle } from '#renderer/components/yaml/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { shortcutKey } from '#renderer/platform/keys/keyEvents.ts'
import { useCall, useDiscovery, useIsViewActive, useSession } from '#renderer/platform/live/index.ts'
import { getHistoryAvailability, goBack, navigate, urlFor } from '#renderer/routing/index.ts'
import type { Plan } from '#shared/ipc/index.ts'
import { type ContextId, getMinorOrNewest, parseApiVersion } from '#shared/kube/index.ts'
import { EditDiff } from './EditDiff.tsx'
import { EditFooter } from './EditFooter.tsx'
import { EditHeader } from './EditHeader.tsx'
import { EditNotices } from './EditNotices.tsx'
import { getValidationMode } from './methods.ts'
import { findOriginPosition } from './originPosition.ts'
import { keepsLiveValue } from './ownershipConflicts.ts'
import { PlanReview } from './PlanReview.tsx'
import { RecreateDialog } from './RecreateDialog.tsx'
import { useDraft } from './useDraft.ts'
import { useLiveMerge } from './useLiveMerge.ts'
import { type EditorProps, usePlanner } from './usePlanner.ts'
import { useReviewFlow } from './useReviewFlow.ts'
import styles from './Writes.module.css'

export interface EditViewProps extends ContextProps {
  readonly draft: string
  /** Called after the draft is applied or discarded. */
  readonly onDone: () => void
}

/** A YAML editor with a preview of the changes. Changes are applied only after a review. */
export function EditView({ context, draft: id, onDone }: EditViewProps) {
  const draftState = useDraft(id)
  const { draft, error } = draftState
  const isDone = useIsViewActive() && draft !== null && error?.reason === 'NoDraft'
  useEffect(() => {
    if (isDone) onDone()
  }, [isDone, onDone])
  if (error === null) return draft === null ? null : <DraftEditor context={context} draftState={draftState} />
  return (
    <EmptyState
      title="Draft unavailable"
      detail={error.message}
      actions={<Button onPress={() => navigate(urlFor.history(context))}>View history</Button>}
    />
  )
}

function DraftEditor({ context, draftState }: Omit<EditorProps, 'planner'>) {
  const { draft, text, editText } = draftState
  const editorRef = useRef<ManifestEditorHandle>(null)
  const planner = usePlanner(context, draftState)
  const editorProps = { context, draftState, planner }
  const celContext = useCelContext(context)
  const { plan } = planner
  const validationMode = getValidationMode(planner.choices.name, draft?.ref !== null)
  const { reviewPlan, ownership, review, updateStatus, closeReview } = useReviewFlow(planner, draft?.id ?? '')
  const isPatch = validationMode === 'patch'
  const isMergePaused = planner.isBusy || reviewPlan !== null || draft?.state === 'sent' || isPatch
  const liveMerge = useLiveMerge(draftState, editorRef, isMergePaused, planner.clearPlan)
  const [isSaving, setIsSaving] = useState(false)
  const recreate = useRecreate(plan, () => review('create'))
  const isSending = draft?.isSending === true
  const locate = createLocator(text, isPatch, editorRef, closeReview)
  const saveInstead = (): void => {
    closeReview()
    setIsSaving(true)
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: only handles shortcuts for the buttons inside
    <div
      className={styles.view}
      tabIndex={-1}
      onKeyDown={event =>
        handleKeyDown(event, context, isSending ? {} : { s: review, Enter: planner.dryRun })
      }
    >
      <EditHeader {...editorProps} />
      <EditNotices {...editorProps} liveMerge={liveMerge} />
      {recreate.plan !== null && (
        <RecreateDialog
          {...editorProps}
          plan={recreate.plan}
          onCreate={recreate.create}
          onClose={recreate.close}
        />
      )}
      <SplitPane
        direction="columns"
        label="Resize preview pane"
        initialPercent={45}
        first={
          <div className={styles.editor}>
            <ManifestEditor
              ref={editorRef}
              label="Manifest"
              text={text}
              autoFocus
              placeholder="Paste or type YAML. Separate documents with ---"
              validationMode={validationMode}
              cel={celContext}
              isReadOnly={isSending}
              problems={planner.problems}
              loadSchema={(apiVersion, kind) => fetchSchema(context, apiVersion, kind)}
              onChange={editText}
            />
          </div>
        }
        second={
          <EditDiff
            {...{ draftState, plan, isPatch, locate }}
            keptFields={planner.conflicts.filter(keepsLiveValue).map(({ field }) => field)}
            isReviewing={reviewPlan !== null}
            onRecreate={recreate.start}
            onUpdateStatus={updateStatus}
          />
        }
      />
      <EditFooter {...editorProps} onReview={review} isSaving={isSaving} onSavingChange={setIsSaving} />
      {reviewPlan !== null && (
        <PlanReview
          plan={reviewPlan}
          ownership={ownership}
          locate={locate}
          onSent={planner.clearPlan}
          onSave={saveInstead}
          onClose={closeReview}
        />
      )}
    </div>
  )
}

function createLocator(
  text: string,
  isPatch: boolean,
  editorRef: RefObject<ManifestEditorHandle | null>,
  closeReview: () => void,
): OriginLocator {
  return origin => {
    const position = findOriginPosition(text, origin, isPatch)
    if (position === null) return null
    const reveal = (): void => {
      // The editor cannot receive the focus while the dialog is open.
      flushSync(closeReview)
      editorRef.current?.goTo(position.line, position.column)
    }
    return { line: position.line, reveal }
  }
}

/** Captures the plan for a delete-and-recreate, so that it survives later changes to the text. */
function useRecreate(currentPlan: Plan | null, onCreate: () => void) {
  const [plan, setPlan] = useState<Plan | null>(null)
  const onCreateRef = useLatest(onCreate)
  const close = useCallback(() => setPlan(null), [])
  const create = useCallback(() => onCreateRef.current(), [])
  return { plan, start: () => setPlan(currentPlan), create, close }
}

/** @param shortcuts Handlers for keys pressed with Ctrl or Cmd. */
function handleKeyDown(
  event: KeyboardEvent<HTMLElement>,
  context: ContextId,
  shortcuts: Readonly<Record<string, () => void>>,
): void {
  const { currentTarget, target } = event
  // Ignore events that bubble through React from dialog portals.
  if (event.defaultPrevented || !(target instanceof Element) || !currentTarget.contains(target)) return
  const key = shortcutKey(event)
  if ((event.ctrlKey || event.metaKey) && (key === 's' || key === 'Enter')) {
    event.preventDefault()
    if (!event.repeat) shortcuts[key]?.()
  } else if (event.key === 'Escape') {
    event.preventDefault()
    event.stopPropagation()
    if (target.closest('[role="textbox"]') !== null) {
      currentTarget.focus()
      announce('Left the editor. Press Escape again to leave the view. Your draft is kept.')
    } else if (getHistoryAvailability().canGoBack) goBack()
    else navigate(urlFor.drafts(context))
  }
}

async function fetchSchema(context: ContextId, apiVersion: string, kind: string) {
  const { group, version } = parseApiVersion(apiVersion)
  return engine.call('resources.schema', { context, group, version, kind }).catch(() => null)
}

/** Null until API discovery has finished. */
export function useCelContext(context: ContextId): CelEditorContext | null {
  const minorVersion = getMinorOrNewest(useSession(context)?.serverVersion)
  const discovery = useDiscovery(context)
  const resources = discovery !== null && discovery.readAt > 0 ? discovery.resources : null
  const { value: functions } = useCall('admission.functions', { minor: minorVersion })
  return useMemo(
    () => resources && { minor: minorVersion, resources, functions: functions ?? [] },
    [minorVersion, resources, functions],
  )
}
