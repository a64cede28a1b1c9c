import { useEffect, useMemo, useRef, useState } from 'react'
import { announceError } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { EditorProblem } from '#renderer/components/yaml/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { errorBody } from '#shared/errors/index.ts'
import type { DraftChoices, Plan } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { toWriteMethod } from './methods.ts'
import { type ConflictDecision, collectConflicts, type OwnershipConflict } from './ownershipConflicts.ts'
import type { DraftState } from './useDraft.ts'

export type FieldValidationMode = DraftChoices['fieldValidation']
export type Planner = ReturnType<typeof usePlanner>

/** `name` is the write method. */
const defaultChoices: DraftChoices = { name: 'apply', fieldValidation: 'Strict', namespace: '' }

interface PlanResult {
  readonly plan: Plan
  /** The plan is valid only for this edit count and these choices. */
  readonly editCount: number
  readonly choices: DraftChoices
}

/** Manages a draft's apply options, conflict resolutions and latest dry run plan. */
export function usePlanner(context: ContextId, { draft, getLatestText, editCount, save }: DraftState) {
  const [choices, setChoices] = useState(draft?.choices ?? defaultChoices)
  const [conflicts, setConflicts] = useState<readonly OwnershipConflict[]>([])
  const [result, setResult] = useState<PlanResult | null>(null)
  const [failure, setFailure] = useState<{ readonly message: string; readonly editCount: number } | null>(
    null,
  )
  const [isBusy, setIsBusy] = useState(false)
  const activeRequest = useRef<AbortController | null>(null)
  useEffect(() => () => activeRequest.current?.abort(), [])
  const runDryRun = async (nextChoices: DraftChoices, knownConflicts: readonly OwnershipConflict[]) => {
    activeRequest.current?.abort()
    const controller = new AbortController()
    activeRequest.current = controller
    const { name, ...options } = nextChoices
    const activeConflicts = name === 'apply' ? knownConflicts : []
    const getFields = (decision: ConflictDecision) =>
      activeConflicts
        .filter(conflict => conflict.decision === decision)
        .map(({ ref, path }) => ({ ref, path }))
    const text = getLatestText()
    setIsBusy(true)
    setFailure(null)
    setChoices(nextChoices)
    setConflicts(activeConflicts)
    try {
      // A failed draft save is shown in the header and must not block the dry run.
      await save().catch(() => null)
      const params = { context, text, draft: draft?.id ?? null, method: toWriteMethod(name), ...options }
      const fields = { leave: getFields('keep'), release: getFields('release') }
      const plan = await engine.call('writes.plan', { ...params, ...fields }, controller.signal)
      const nextConflicts = collectConflicts(plan, activeConflicts)
      setResult({ plan, editCount, choices: nextChoices })
      setConflicts(nextConflicts)
      return getLatestText() === text ? plan : null
    } catch (cause) {
      if (!controller.signal.aborted) setFailure({ message: errorBody(cause).message, editCount })
      return null
    } finally {
      if (activeRequest.current === controller) setIsBusy(false)
    }
  }
  const plan = result?.editCount === editCount && result.choices === choices ? result.plan : null
  return {
    ...{ choices, isBusy, plan },
    conflicts: choices.name === 'apply' ? conflicts : [],
    error: failure?.editCount === editCount ? failure.message : null,
    problems: useMemo(() => toEditorProblems(plan), [plan]),
    updateChoices: (change: Partial<DraftChoices>) => {
      const nextChoices = { ...choices, ...change }
      setChoices(nextChoices)
      if (draft === null) return
      engine.call('writes.saveChoices', { id: draft.id, choices: nextChoices }).catch(announceError)
    },
    /** Resolves to null if the request failed or the text changed in the meantime. */
    dryRun: (name = choices.name) => runDryRun({ ...choices, name }, conflicts),
    /** Plans again. The new `choices` object makes the old plan outdated, even if the dry run fails. */
    decide: (targets: readonly OwnershipConflict[], decision: ConflictDecision) =>
      runDryRun(
        { ...choices },
        conflicts.map(conflict => (targets.includes(conflict) ? { ...conflict, decision } : conflict)),
      ),
    /** Plans a write of the text's `status` to the status subresource. */
    planStatus: (): Promise<Plan> => {
      const { name, ...options } = choices
      const params = {
        context,
        text: getLatestText(),
        draft: draft?.id ?? null,
        method: toWriteMethod(name),
        ...options,
      }
      return engine.call('writes.plan', { ...params, leave: [], subresource: 'status' })
    },
    cancel: () => activeRequest.current?.abort(),
    /** Call after sending the plan, which makes it outdated. */
    clearPlan: () => setResult(null),
  }
}

/** Converts server rejections into editor problems. */
function toEditorProblems(plan: Plan | null): readonly EditorProblem[] {
  return (plan?.steps ?? []).flatMap(({ problem, position, title }) =>
    problem === undefined || position === undefined
      ? []
      : [
          {
            severity: 'error' as const,
            message: `Cannot ${title}: ${problem.causes?.[0] ?? problem.message}`,
            ...position,
          },
        ],
  )
}

/** Props shared by the parts of the draft editor. */
export interface EditorProps extends ContextProps {
  readonly draftState: DraftState
  readonly planner: Planner
}
