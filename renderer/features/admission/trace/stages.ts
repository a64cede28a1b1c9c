import type { Tone } from '#renderer/components/ui/index.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { pluralize } from '#shared/text/index.ts'
import { mentionsResource } from '../gaps.ts'
import { getStepState, type StepState, stateTones } from './steps.ts'

interface StageDefinition {
  readonly title: string
  /** The stage is hidden if it has no steps. */
  readonly isOptional?: true
  /** The resources that its steps come from. */
  readonly resources?: readonly string[]
}

const definitions = {
  authorization: { title: 'Authorization' },
  plugins: { title: 'Built-in plugins', isOptional: true },
  mutatingPolicy: {
    title: 'Mutating policies',
    resources: ['mutatingadmissionpolicies', 'mutatingadmissionpolicybindings'],
  },
  mutatingWebhook: { title: 'Mutating webhooks', resources: ['mutatingwebhookconfigurations'] },
  validation: { title: 'Validation' },
  validatingPolicy: {
    title: 'Validating policies',
    resources: ['validatingadmissionpolicies', 'validatingadmissionpolicybindings'],
  },
  validatingWebhook: { title: 'Validating webhooks', resources: ['validatingwebhookconfigurations'] },
  quota: { title: 'Quota', isOptional: true },
  // A dry run failed for a reason that belongs to no step, such as a conflict.
  other: { title: 'API server', isOptional: true },
} satisfies Record<string, StageDefinition>

export type StageId = keyof typeof definitions

export interface Stage {
  readonly id: StageId
  readonly title: string
  /** Indexes into the trace's steps. */
  readonly stepIndexes: readonly number[]
  /** Null if no step of the stage has an effect. */
  readonly tone: Tone | null
  readonly summary: string
}

/** The stages of admission, in the API server's order. */
export function buildStages({ steps, gaps: loadErrors }: Pick<Trace, 'steps' | 'gaps'>): readonly Stage[] {
  const validationIndex = findValidationStart(steps)
  const byStage = Map.groupBy([...steps.entries()], ([index, step]) => stageOf(step, index < validationIndex))
  return (Object.entries(definitions) as [StageId, StageDefinition][]).flatMap(([id, definition]) => {
    const { title, isOptional, resources = [] } = definition
    const stageSteps = byStage.get(id) ?? []
    if (isOptional && stageSteps.length === 0) return []
    const states = stageSteps.map(([, step]) => getStepState(step))
    const isIncomplete = loadErrors.some(error => mentionsResource(error, resources))
    const stepIndexes = stageSteps.map(([index]) => index)
    return [{ id, title, stepIndexes, ...summarize(states, isIncomplete) }]
  })
}

/**
 * Returns the index of the first validation step. Schema steps that run before mutation only decode the
 * object, so they do not count.
 */
function findValidationStart(steps: readonly TraceStep[]): number {
  const mutationIndex = steps.findIndex(({ phase }) => phase === 'builtIn' || phase.startsWith('mutating'))
  if (mutationIndex < 0) return 0
  const start = steps.findIndex(
    ({ phase }, index) => index > mutationIndex && (phase === 'schema' || phase.startsWith('validating')),
  )
  return start < 0 ? steps.length : start
}

function stageOf({ phase, kind }: TraceStep, isBeforeValidation: boolean): StageId {
  if (phase !== 'builtIn' && phase !== 'schema') return phase
  if (phase === 'builtIn' && kind === 'ResourceQuota') return 'quota'
  if (phase === 'builtIn' && kind === '') return 'other'
  return isBeforeValidation ? 'plugins' : 'validation'
}

/** In priority order: the first state present in a stage determines its summary. */
const summaryFormatters: readonly (readonly [StepState, (count: number) => string])[] = [
  ['denied', count => `${count} denied`],
  ['mayDeny', count => `${count} may deny`],
  ['unknown', count => `${count} unknown`],
  ['warned', count => pluralize(count, 'warning')],
  ['changed', count => pluralize(count, 'change')],
  ['passed', count => `${count} passed`],
  ['notReached', () => 'Not reached'],
  ['notMatched', () => 'No match'],
]

function summarize(states: readonly StepState[], isIncomplete: boolean): Pick<Stage, 'tone' | 'summary'> {
  if (isIncomplete && !states.includes('denied')) return { tone: 'unknown', summary: 'Not loaded' }
  const match = summaryFormatters.find(([state]) => states.includes(state))
  if (match === undefined) return { tone: null, summary: 'None' }
  const [state, formatSummary] = match
  return { tone: stateTones[state], summary: formatSummary(states.filter(value => value === state).length) }
}
