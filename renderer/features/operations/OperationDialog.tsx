import { type KeyboardEvent, useCallback, useEffect, useRef, useState } from 'react'
import type { OperationQuestion } from '#renderer/components/panels/operationQuestion.ts'
import { openReview, useFollowedRun, useReview } from '#renderer/components/panels/review.ts'
import {
  Banner,
  Button,
  ConfirmDialog,
  ContextName,
  Dialog,
  EmptyState,
} from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useCall, useContextEntry, useStream } from '#renderer/platform/live/index.ts'
import { type AppErrorBody, errorBody, isCancelled } from '#shared/errors/index.ts'
import type { Operation } from '#shared/ipc/index.ts'
import { type KubeObject, visibleText } from '#shared/kube/index.ts'
import { initialOperation, missingOf, plainTypes } from './draft.ts'
import { OperationForm } from './OperationForm.tsx'
import styles from './Operations.module.css'
import { titleOf } from './words.ts'

export interface OperationDialogProps {
  readonly asked: OperationQuestion
  readonly onClose: () => void
}

/** Collects an operation's options and opens the resulting plan for review. */
export function OperationDialog({ asked, onClose }: OperationDialogProps) {
  const [first] = asked.targets
  const { value, error } = useStream(
    'objects.watch',
    first === undefined || plainTypes.has(asked.type) ? null : { context: asked.context, ref: first },
  )
  const title = titleOf(asked)
  if (plainTypes.has(asked.type))
    return <PlanDialog {...{ asked, title, onClose }} object={null} isReadable isPlain />
  const failure =
    error ?? (value?.status.phase === 'failed' || value?.status.phase === 'deleted' ? value.status : null)
  const object = value?.object ?? null
  if (object === null && failure === null)
    return (
      <ConfirmDialog title={title} onClose={onClose}>
        <EmptyState title="Loading…" />
      </ConfirmDialog>
    )
  return <PlanDialog {...{ asked, title, onClose, object }} isReadable={failure === null} isPlain={false} />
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
  readonly isPlain: boolean
}

function PlanDialog({ asked, title, object, isReadable, isPlain, onClose }: PlanDialogProps) {
  const [operation, setOperation] = useState<Operation>(
    () => asked.initial ?? initialOperation(asked.type, object),
  )
  const [problems, setProblems] = useState<Readonly<Record<string, string | null>>>({})
  const problem = Object.values(problems).find(each => each !== null) ?? null
  const { plan, isPlanning, isAway, failure } = usePlanning(asked, onClose)
  const denial = useCall(
    'operations.denial',
    isPlain ? null : { context: asked.context, type: asked.type, targets: [...asked.targets] },
  ).value
  useEffect(() => {
    if (isPlain) plan(initialOperation(asked.type, null))
  }, [isPlain, asked.type, plan])
  const missing = problem ?? missingOf(operation)
  const mayPlan = missing === null && !isPlanning
  const submit = () => mayPlan && plan(operation)
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || !mayPlan) return
    event.preventDefault()
    event.stopPropagation()
    submit()
  }
  const { isAsking, dismiss } = useDismissal(operation, onClose)
  if (isAway) return null
  return (
    <Dialog
      title={title}
      isWide={wideTypes.has(asked.type)}
      onClose={dismiss}
      actions={
        <>
          {missing !== null && !isPlain && <span className={styles.missing}>{missing}</span>}
          <Button onPress={onClose}>Cancel</Button>
        </>
      }
      primary={{
        text: failure === null ? 'Review' : 'Retry',
        isDisabled: !mayPlan,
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
        <Where asked={asked} />
        {denial !== null && <Banner meaning="bad">{denial}</Banner>}
        {!isReadable && (
          <Banner meaning="unknown">
            Could not load {visibleText(asked.targets[0]?.name ?? '')}. Its current values are not shown.
          </Banner>
        )}
        {!isPlain && (
          <OperationForm
            {...{ asked, object, operation }}
            onChange={setOperation}
            onProblem={(field, found) => setProblems(last => ({ ...last, [field]: found }))}
            onSubmit={submit}
          />
        )}
      </div>
      {isAsking && (
        <Banner meaning="warning">You have unapplied changes. Select Cancel to discard them.</Banner>
      )}
      {isPlanning && (
        <p className="hint-text" role="status">
          Preparing review…
        </p>
      )}
      {failure !== null && <Failure failure={failure} />}
    </Dialog>
  )
}

/** Forms whose input would be tedious to enter again. */
const laborious: ReadonlySet<Operation['type']> = new Set(['keys', 'containers', 'annotations'])

/** Guards against losing edits through an accidental Escape or outside click. */
function useDismissal(operation: Operation, onClose: () => void) {
  const first = useRef(operation).current
  const [askedAt, setAskedAt] = useState<Operation | null>(null)
  const holdsWork = () => laborious.has(operation.type) && JSON.stringify(operation) !== JSON.stringify(first)
  return { isAsking: askedAt === operation, dismiss: () => (holdsWork() ? setAskedAt(operation) : onClose()) }
}

/**
 * Requests a plan and opens it for review. Closing the dialog aborts the request. Canceling the review
 * returns to the form with its input intact.
 */
function usePlanning(asked: OperationQuestion, onClose: () => void) {
  const [isPlanning, setIsPlanning] = useState(false)
  const [failure, setFailure] = useState<AppErrorBody | null>(null)
  const asking = useRef<AbortController | null>(null)
  const close = useRef(onClose)
  close.current = onClose
  useEffect(() => () => asking.current?.abort(), [])
  const run = useFollowedRun()
  const isSent = useRef(run).current !== run
  const isAway = useReview() !== null || isSent
  useEffect(() => {
    if (isSent) close.current()
  }, [isSent])
  useEffect(() => {
    if (!isAway) return
    // The same shortcut opens and submits the review, so ignore key repeats.
    const hold = (event: globalThis.KeyboardEvent) =>
      event.repeat && event.key === 'Enter' && event.stopPropagation()
    window.addEventListener('keydown', hold, true)
    return () => window.removeEventListener('keydown', hold, true)
  }, [isAway])
  const plan = useCallback(
    (operation: Operation) => {
      asking.current?.abort()
      const controller = new AbortController()
      asking.current = controller
      setIsPlanning(true)
      setFailure(null)
      const { context, targets } = asked
      engine.call('operations.plan', { context, targets: [...targets], operation }, controller.signal).then(
        made => {
          if (controller.signal.aborted) return
          if (plainTypes.has(asked.type)) close.current()
          setIsPlanning(false)
          openReview(made)
        },
        (problem: unknown) => {
          if (isCancelled(problem) || controller.signal.aborted) return
          setFailure(errorBody(problem))
          setIsPlanning(false)
        },
      )
    },
    [asked],
  )
  return { plan, isPlanning, isAway, failure }
}

function Where({ asked: { type, context, targets } }: { readonly asked: OperationQuestion }) {
  const entry = useContextEntry(context)
  const names = targets
    .slice(0, 5)
    .map(({ namespace, name }) => (namespace === '' ? name : `${namespace}/${name}`))
  const others = targets.length - names.length
  return (
    <p className={styles.where}>
      <ContextName entry={entry} />
      <span>
        {type === 'deleteCollection' ? 'All matching objects' : visibleText(names.join(', '))}
        {others > 0 && ` and ${others} more`}
      </span>
    </p>
  )
}

function Failure({ failure }: { readonly failure: AppErrorBody }) {
  return (
    <div className={styles.failure} role="alert">
      <p>{visibleText(failure.message)}</p>
      {failure.causes?.map(cause => (
        <p key={cause}>{visibleText(cause)}</p>
      ))}
    </div>
  )
}
