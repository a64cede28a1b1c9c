import type { Tone } from '#shared/ipc/index.ts'
import { conditionTone, kindOf } from '#shared/kinds/index.ts'
import { at, fieldsOf, type KubeObject, listAt, textAt, timeAt } from '#shared/kube/index.ts'

export interface Condition {
  /** The part of the status that the condition describes, such as `listeners: https`. Empty for the object. */
  readonly part: string
  readonly type: string
  readonly status: string
  readonly reason: string
  readonly message: string
  /** The last transition or update, in milliseconds since the epoch. */
  readonly since: number | null
  readonly tone: Tone | null
}

const maxConditions = 100

/** Returns `status.conditions` and nested conditions. Failing ones come first, then the newest. */
export function getConditions(object: KubeObject): readonly Condition[] {
  const nested = Object.entries(fieldsOf(object.status)).flatMap(([field, value]) =>
    Array.isArray(value)
      ? value.flatMap((item, index) => readConditions(object, item, `${field}: ${nameOf(item) || index}`))
      : readConditions(object, value, field),
  )
  return [...readConditions(object, object.status, ''), ...nested]
    .sort((a, b) => Number(b.tone === 'bad') - Number(a.tone === 'bad') || (b.since ?? 0) - (a.since ?? 0))
    .slice(0, maxConditions)
}

function nameOf(item: unknown): string {
  const reference = at(item, 'parentRef') ?? at(item, 'ancestorRef')
  if (reference === undefined) return textAt(item, 'name') || textAt(item, 'device') || textAt(item, 'host')
  return [textAt(reference, 'name'), textAt(reference, 'sectionName')].filter(Boolean).join('/')
}

function readConditions(object: KubeObject, parent: unknown, part: string): readonly Condition[] {
  return listAt(parent, 'conditions')
    .map(condition => {
      const type = textAt(condition, 'type')
      const value = at(condition, 'status')
      const status = value === true ? 'True' : value === false ? 'False' : textAt(value)
      return {
        part,
        type,
        status,
        reason: textAt(condition, 'reason'),
        message: textAt(condition, 'message'),
        since: timeAt(condition, 'lastTransitionTime') || timeAt(condition, 'lastUpdateTime') || null,
        // Argo CD lists only the conditions that apply, without a status.
        tone:
          value === undefined && type.endsWith('Error') ? 'bad' : conditionTone(kindOf(object), type, status),
      }
    })
    .filter(({ type }) => type !== '')
}
