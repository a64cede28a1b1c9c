import { useEffect, useMemo, useRef, useState } from 'react'
import { announceError } from '#renderer/components/ui/index.ts'
import type { EditorProblem } from '#renderer/components/yaml/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { errorBody } from '#shared/errors/index.ts'
import type { DraftChoices, Plan } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { type Contested, contestedIn, type Decision } from './contested.ts'
import { methodOf } from './methods.ts'
import type { OpenDraft } from './useDraft.ts'

export type Validation = DraftChoices['fieldValidation']
export type Planning = ReturnType<typeof usePlanning>

const firstChoices: DraftChoices = { name: 'apply', fieldValidation: 'Strict', namespace: '' }

interface Asked {
  readonly plan: Plan
  /** The plan is valid only for this edit count and these choices. */
  readonly typings: number
  readonly choices: DraftChoices
}

/** Manages a draft's apply options, conflict resolutions and latest dry run plan. */
export function usePlanning(context: ContextId, { draft, latest, typings, save }: OpenDraft) {
  const [choices, setChoices] = useState(draft?.choices ?? firstChoices)
  const [contested, setContested] = useState<readonly Contested[]>([])
  const [asked, setAsked] = useState<Asked | null>(null)
  const [failure, setFailure] = useState<{ readonly message: string; readonly typings: number } | null>(null)
  const [isBusy, setIsBusy] = useState(false)
  const asking = useRef<AbortController | null>(null)
  useEffect(() => () => asking.current?.abort(), [])
  const askWith = async (chosen: DraftChoices, known: readonly Contested[]) => {
    asking.current?.abort()
    const controller = new AbortController()
    asking.current = controller
    const { name, ...options } = chosen
    const decided = name === 'apply' ? known : []
    const fieldsOf = (decision: Decision) =>
      decided.filter(one => one.decision === decision).map(({ ref, path }) => ({ ref, path }))
    const text = latest()
    setIsBusy(true)
    setFailure(null)
    setChoices(chosen)
    setContested(decided)
    try {
      // A failed draft save is shown in the header and must not block the dry run.
      await save().catch(() => null)
      const params = { context, text, draft: draft?.id ?? null, method: methodOf(name), ...options }
      const fields = { leave: fieldsOf('leave'), release: fieldsOf('release') }
      const plan = await engine.call('writes.plan', { ...params, ...fields }, controller.signal)
      const all = contestedIn(plan, decided)
      setAsked({ plan, typings, choices: chosen })
      setContested(all)
      return latest() === text ? { plan, isDecided: all.every(({ decision }) => decision !== null) } : null
    } catch (problem) {
      if (!controller.signal.aborted) setFailure({ message: errorBody(problem).message, typings })
      return null
    } finally {
      if (asking.current === controller) setIsBusy(false)
    }
  }
  const plan = asked?.typings === typings && asked.choices === choices ? asked.plan : null
  return {
    ...{ choices, isBusy, plan },
    contested: choices.name === 'apply' ? contested : [],
    error: failure?.typings === typings ? failure.message : null,
    problems: useMemo(() => problemsOf(plan), [plan]),
    choose: (change: Partial<DraftChoices>) => {
      const chosen = { ...choices, ...change }
      setChoices(chosen)
      if (draft === null) return
      engine.call('writes.saveChoices', { id: draft.id, choices: chosen }).catch(announceError)
    },
    /** Resolves to null if the request failed or the text changed in the meantime. */
    ask: (name = choices.name) => askWith({ ...choices, name }, contested),
    decide: (those: readonly Contested[], decision: Decision) =>
      void askWith(
        choices,
        contested.map(one => (those.includes(one) ? { ...one, decision } : one)),
      ),
    /** Plans a write of the text's `status` to the status subresource. */
    planStatus: (): Promise<Plan> => {
      const { name, ...options } = choices
      const params = { context, text: latest(), draft: draft?.id ?? null, method: methodOf(name), ...options }
      return engine.call('writes.plan', { ...params, leave: [], subresource: 'status' })
    },
    cancel: () => asking.current?.abort(),
    /** Call after sending the plan, which makes it outdated. */
    forget: () => setAsked(null),
  }
}

/** Converts server rejections into editor problems. */
function problemsOf(plan: Plan | null): readonly EditorProblem[] {
  return (plan?.steps ?? []).flatMap(({ problem, at, title }) =>
    problem === undefined || at === undefined
      ? []
      : [
          {
            severity: 'error' as const,
            message: `Cannot ${title}: ${problem.causes?.[0] ?? problem.message}`,
            ...at,
          },
        ],
  )
}
