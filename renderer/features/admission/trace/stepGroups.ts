import type { Phase } from '#shared/apiserver/request/types.ts'
import { counted } from '#shared/text/index.ts'
import type { ComparedStep } from './comparison.ts'
import { type StepState, stepState } from './steps.ts'

export interface StepGroup {
  readonly id: string
  readonly title: string
  readonly isFolded: boolean
  readonly steps: readonly ComparedStep[]
}

type GroupId = StepState | 'differs' | 'builtInChange' | Exclude<Phase, 'authorization' | 'schema'>

/** In display order. A function gives the title of a folded group from its size. */
const titles: Readonly<Record<GroupId, string | ((count: number) => string)>> = {
  denied: 'Denied by',
  mayDeny: 'May be denied by',
  differs: 'Differs from the prediction',
  warned: 'Warnings',
  mutatingPolicy: 'Mutating policies',
  mutatingWebhook: 'Mutating webhooks',
  validatingPolicy: 'Validating policies',
  validatingWebhook: 'Validating webhooks',
  changed: 'Changed by',
  unknown: 'Unknown',
  builtIn: count => `${count} built-in`,
  builtInChange: count => counted(count, 'built-in change'),
  passed: count => `${count} passed`,
  notReached: count => `${count} not reached`,
  notMatched: count => `${count} did not match`,
}

/** Groups steps by their effect, the most important first. Each group is in the API server's order. */
export function groupSteps(steps: readonly ComparedStep[], isKindOnly: boolean): readonly StepGroup[] {
  const groups = Map.groupBy(steps, step => groupOf(step, isKindOnly))
  return Object.entries(titles).flatMap(([id, title]) => {
    const own = groups.get(id as GroupId)
    if (own === undefined) return []
    const isFolded = typeof title !== 'string'
    return [{ id, title: isFolded ? title(own.length) : title, isFolded, steps: own }]
  })
}

/** Groups an engine's rules. Rules with an effect are expanded, and the others are collapsed. */
export function groupRules(rules: readonly ComparedStep[]): readonly StepGroup[] {
  const groups = groupSteps(rules, false)
  const shown = groups.filter(({ isFolded }) => !isFolded).flatMap(({ steps }) => steps)
  const open = { id: 'rules', title: 'Rules', isFolded: false, steps: shown }
  return [...(shown.length > 0 ? [open] : []), ...groups.filter(({ isFolded }) => isFolded)]
}

function groupOf({ step, differs }: ComparedStep, isKindOnly: boolean): GroupId {
  const state = stepState(step)
  if (state === 'denied' || state === 'mayDeny') return state
  if (differs) return 'differs'
  const { phase } = step
  if (isKindOnly && state !== 'notMatched')
    return phase === 'authorization' || phase === 'schema' ? 'builtIn' : phase
  return state === 'changed' && phase === 'builtIn' ? 'builtInChange' : state
}
