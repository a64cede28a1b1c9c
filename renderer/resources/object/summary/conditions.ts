import type { Meaning } from '../../../../shared/ipc/index.ts'
import { conditionMeaning, kindOf } from '../../../../shared/kinds/index.ts'
import { type KubeObject, listAt, textAt } from '../../../../shared/kube/index.ts'

export interface Condition {
  readonly type: string
  readonly status: string
  readonly reason: string
  readonly message: string
  /** Milliseconds since the epoch; null when the condition tells none. */
  readonly since: number | null
  readonly meaning: Meaning | null
}

/** An object's conditions, the one that changed last first. */
export function conditionsOf(object: KubeObject): readonly Condition[] {
  return listAt(object, 'status', 'conditions')
    .map(condition => {
      const type = textAt(condition, 'type')
      const status = textAt(condition, 'status')
      const since = Date.parse(textAt(condition, 'lastTransitionTime') || textAt(condition, 'lastUpdateTime'))
      return {
        type,
        status,
        reason: textAt(condition, 'reason'),
        message: textAt(condition, 'message'),
        since: Number.isNaN(since) ? null : since,
        meaning: conditionMeaning(kindOf(object), type, status),
      }
    })
    .filter(({ type }) => type !== '')
    .sort((a, b) => (b.since ?? 0) - (a.since ?? 0))
}
