import type { Trace } from '../../../shared/admission/index.ts'
import { counted } from '../../../shared/words/index.ts'
import { isGapOf } from '../parts/gaps.ts'

const changingKinds = [
  'mutatingadmissionpolicies',
  'mutatingadmissionpolicybindings',
  'mutatingwebhookconfigurations',
]

/** What stands in place of an object that is not sent, or not chosen. */
export function withoutObject({ steps, gaps }: Pick<Trace, 'steps' | 'gaps'>, isDelete: boolean): string {
  if (isDelete)
    return 'A DELETE request has no object to mutate. Policies and webhooks see the existing object as oldObject.'
  const changing = steps.filter(step => step.phase.startsWith('mutating') && step.outcome !== 'notMatched')
  const any = 'No object selected.'
  if (gaps.some(gap => isGapOf(gap, changingKinds)))
    return `${any} Some mutating policies or webhooks could not be loaded.`
  const may = changing.length === 0 ? 'No step' : counted(changing.length, 'step')
  return `${any} ${may} can change objects of this kind.`
}
