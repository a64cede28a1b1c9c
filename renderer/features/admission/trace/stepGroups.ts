import type { Phase } from '#shared/apiserver/request/types.ts'
import { pluralize } from '#shared/text/index.ts'
import type { ComparedStep } from './comparison.ts'
import { getStepState, type StepState } from './steps.ts'

export interface StepGroup {
  readonly id: string
  readonly title: string
  readonly isCollapsed: boolean
  readonly steps: readonly ComparedStep[]
}

type GroupId = StepState | 'differs' | 'builtInChange' | Exclude<Phase, 'authorization' | 'schema'>

/** Group titles in display order. Collapsed groups use a function that formats their step count. */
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
  builtInChange: count => pluralize(count, 'built-in change'),
  passed: count => `${count} passed`,
  notReached: count => `${count} not reached`,
  notMatched: count => `${count} did not match`,
}

/** Groups steps by effect, most important first, or by phase if the trace has no object (`isKindOnly`). */
export function groupSteps(steps: readonly ComparedStep[], isKindOnly: boolean): readonly StepGroup[] {
  const groups = Map.groupBy(steps, step => groupOf(step, isKindOnly))
  return Object.entries(titles).flatMap(([id, title]) => {
    const members = groups.get(id as GroupId)
    if (members === undefined) return []
    const isCollapsed = typeof title !== 'string'
    return [{ id, title: isCollapsed ? title(members.length) : title, isCollapsed, steps: members }]
  })
}

/** Groups a policy engine's rules. Rules with an effect are expanded, and the others are collapsed. */
export function groupRules(rules: readonly ComparedStep[]): readonly StepGroup[] {
  const groups = groupSteps(rules, false)
  const expandedSteps = groups.filter(({ isCollapsed }) => !isCollapsed).flatMap(({ steps }) => steps)
  const expandedGroup = { id: 'rules', title: 'Rules', isCollapsed: false, steps: expandedSteps }
  const collapsedGroups = groups.filter(({ isCollapsed }) => isCollapsed)
  return expandedSteps.length > 0 ? [expandedGroup, ...collapsedGroups] : collapsedGroups
}

function groupOf({ step, differs }: ComparedStep, isKindOnly: boolean): GroupId {
  const state = getStepState(step)
  if (state === 'denied' || state === 'mayDeny') return state
  if (differs) return 'differs'
  const { phase } = step
  if (isKindOnly && state !== 'notMatched')
    return phase === 'authorization' || phase === 'schema' ? 'builtIn' : phase
  return state === 'changed' && phase === 'builtIn' ? 'builtInChange' : state
}
