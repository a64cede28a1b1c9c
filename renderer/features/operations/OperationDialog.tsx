import { type KeyboardEvent, useCallback, useEffect, useRef, useState } from 'react'
import type { OperationDialogRequest } from '#renderer/components/panels/operationDialog.ts'
import { openReview, useReviewPlan, useSelectedRunId } from '#renderer/components/panels/review.ts'
import {
  Banner,
  Button,
  ConfirmDialog,
  ContextName,
  Dialog,
  EmptyState,
  FormError,
  useEventListener,
  useLatest,
  useRequestSignal,
} from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useCall, useContextEntry, useStream } from '#renderer/platform/live/index.ts'
import { type AppErrorBody, errorBody, isCanceled } from '#shared/errors/index.ts'
import type { Operation } from '#shared/ipc/index.ts'
import { type KubeObject, namespacedName } from '#shared/kube/index.ts'
import { createOperation, describeMissingInput, operationsWithoutForm } from './draft.ts'
import { OperationForm } from './OperationForm.tsx'
import styles from './Operations.module.css'
import { getOperationTitle } from './operationTitle.ts'

export interface OperationDialogProps {
  readonly request: OperationDialogRequest
  readonly onClose: () => void
}

/** Collects an operation's options and opens the resulting plan for review. */
export function OperationDialog({ request, onClose }: OperationDialogProps) {
  const [first] = request.targets
  const { value, error } = useStream(
    'objects.watch',
    first === undefined || operationsWithoutForm.has(request.type)
      ? null
      : { context: request.context, ref: first },
  )
  const title = getOperationTitle(request)
  if (operationsWithoutForm.has(request.type))
    return <PlanDialog {...{ request, title, onClose }} object={null} isReadable skipForm />
  const loadError =
    error ?? (value?.status.phase === 'failed' || value?.status.phase === 'deleted' ? value.status : null)
  const object = value?.object ?? null
  if (object === null && loadError === null)
    return (
      <ConfirmDialog title={title} onClose={onClose}>
        <EmptyState title="Loading…" />
      </ConfirmDialog>
    )
  return (
    <PlanDialog {...{ request, title, onClose, object }} isReadable={loadError === null} skipForm={false} />
  )
}

const wideTypes: ReadonlySet<Operation['type']> = new Set([
  'keys',
  'rollBack',
  'containers',
  'resize',
  'delete',
  'taints',
])

function focusUnlessInside(form: HTMLElement | null): void {
  if (form?.contains(document.activeElement) === false)
    (form.querySelector<HTMLElement>('input') ?? form).focus()
}

interface PlanDialogProps extends OperationDialogProps {
  readonly title: string
  readonly object: KubeObject | null
  readonly isReadable: boolean
  readonly skipForm: boolean
}

function PlanDialog({ request, title, object, isReadable, skipForm, onClose }: PlanDialogProps) {
  const [operation, setOperation] = useState<Operation>(
    () => request.initial ?? createOperation(request.type, object),
  )
  const [fieldErrors, setFieldErrors] = useState<Readonly<Record<string, string | null>>>({})
  const fieldError = Object.values(fieldErrors).find(message => message !== null) ?? null
  const { plan, isPlanning, isHidden, failure, clearFailure } = usePlanning(request, onClose)
  // Only a change to the options helps.
  const needsChange = failure?.reason === 'SourceUnavailable'
  const permissionError = useCall(
    'operations.denial',
    skipForm ? null : { context: request.context, type: request.type, targets: [...request.targets] },
  ).value
  useEffect(() => {
    if (skipForm) plan(createOperation(request.type, null))
  }, [skipForm, request.type, plan])
  const validationError = fieldError ?? describeMissingInput(operation)
  const canPlan = validationError === null && !isPlanning && !needsChange
  const submit = () => canPlan && plan(operation)
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || !canPlan) return
    event.preventDefault()
    event.stopPropagation()
    submit()
  }
  const { showDiscardWarning, dismiss } = useDiscardGuard(operation, onClose)
  if (isHidden) return null
  return (
    <Dialog
      title={title}
      isWide={wideTypes.has(request.type)}
      onClose={dismiss}
      actions={
        <>
          {validationError !== null && !skipForm && <span className={styles.missing}>{validationError}</span>}
          <Button onPress={onClose}>Cancel</Button>
        </>
      }
      primary={{
        text: failure === null || needsChange ? 'Review' : 'Retry',
        isDisabled: validationError !== null || needsChange,
        isPending: isPlanning,
        keys: 'Mod ↵',
        onPress: submit,
      }}
    >
      <div
        ref={focusUnlessInside}
        className={`${styles.form} ${styles.body}`}
        tabIndex={-1}
        onKeyDownCapture={onKeyDown}
      >
        <TargetSummary request={request} />
        {permissionError !== null && <Banner tone="bad">{permissionError}</Banner>}
        {!isReadable && (
          <Banner tone="unknown">
            Could not load {request.targets[0]?.name ?? ''}. Its current values are not shown.
          </Banner>
        )}
        {!skipForm && (
          <OperationForm
            {...{ request, object, operation }}
            onChange={next => {
              setOperation(next)
              if (needsChange) clearFailure()
            }}
            onFieldError={(field, message) => setFieldErrors(previous => ({ ...previous, [field]: message }))}
            onSubmit={submit}
          />
        )}
      </div>
      {showDiscardWarning && (
        <Banner tone="warning">You have unapplied changes. Select Cancel to discard them.</Banner>
      )}
      {isPlanning && (
        <p className="hint-text" role="status">
          Preparing review…
        </p>
      )}
      {failure !== null && <FormError error={failure} />}
    </Dialog>
  )
}

/** Forms whose input would be tedious to enter again. */
const discardGuardTypes: ReadonlySet<Operation['type']> = new Set(['keys', 'containers', 'annotations'])

/** Guards against losing edits through an accidental Escape or outside click. */
function useDiscardGuard(operation: Operation, onClose: () => void) {
  const initial = useRef(operation).current
  const [warnedOperation, setWarnedOperation] = useState<Operation | null>(null)
  const isDirty = () =>
    discardGuardTypes.has(operation.type) && JSON.stringify(operation) !== JSON.stringify(initial)
  return {
    showDiscardWarning: warnedOperation === operation,
    dismiss: () => (isDirty() ? setWarnedOperation(operation) : onClose()),
  }
}

/**
 * Requests a plan and opens it for review. Closing the dialog aborts the request. Canceling the review
 * returns to the form with its input intact.
 */
function usePlanning(request: OperationDialogRequest, onClose: () => void) {
  const [isPlanning, setIsPlanning] = useState(false)
  const [failure, setFailure] = useState<AppErrorBody | null>(null)
  const nextSignal = useRequestSignal()
  const onCloseRef = useLatest(onClose)
  const selectedRun = useSelectedRunId()
  const isConfirmed = useRef(selectedRun).current !== selectedRun // Confirming starts and selects a new run.
  const isHidden = useReviewPlan() !== null || isConfirmed
  useEffect(() => {
    if (isConfirmed) onCloseRef.current()
  }, [isConfirmed])
  // The same shortcut opens and submits the review, so ignore key repeats.
  const blockRepeat = (event: globalThis.KeyboardEvent) =>
    event.repeat && event.key === 'Enter' && event.stopPropagation()
  useEventListener(isHidden ? window : null, 'keydown', blockRepeat, { capture: true })
  const plan = useCallback(
    (operation: Operation) => {
      const signal = nextSignal()
      setIsPlanning(true)
      setFailure(null)
      const { context, targets } = request
      engine.call('operations.plan', { context, targets: [...targets], operation }, signal).then(
        result => {
          if (signal.aborted) return
          if (operationsWithoutForm.has(request.type)) onCloseRef.current()
          setIsPlanning(false)
          openReview(result, request.cautions)
        },
        (error: unknown) => {
          if (isCanceled(error) || signal.aborted) return
          setFailure(errorBody(error))
          setIsPlanning(false)
        },
      )
    },
    [request, nextSignal],
  )
  return { plan, isPlanning, isHidden, failure, clearFailure: () => setFailure(null) }
}

interface TargetSummaryProps {
  readonly request: OperationDialogRequest
}

function TargetSummary({ request: { type, context, targets } }: TargetSummaryProps) {
  const entry = useContextEntry(context)
  const names = targets.slice(0, 5).map(namespacedName)
  const remaining = targets.length - names.length
  return (
    <p className={styles.targetSummary}>
      <ContextName entry={entry} />
      <span>
        {type === 'deleteCollection' ? 'All matching objects' : names.join(', ')}
        {remaining > 0 && ` and ${remaining} more`}
      </span>
    </p>
  )
}
