import type { Tone } from '#renderer/components/ui/index.ts'
import type { CallsPerMinute } from '#shared/admission/health/types.ts'
import type { Enforcement } from '#shared/policy/catalog/enforcement.ts'

/** A webhook configuration or a policy. */
export interface Card {
  readonly id: string
  readonly title: string
  /** The place in the call order, from 1. */
  readonly position?: number | undefined
  readonly scope: string
  readonly tone?: Tone | undefined
  readonly status: string
  /** For a card that is drawn on one line. */
  readonly shortStatus: string
  /** An `important` card never folds, and a `quiet` one folds first. */
  readonly weight: 'important' | 'risk' | 'active' | 'quiet'
  readonly history?: readonly CallsPerMinute[] | undefined
  /** Drawn instead of the status. */
  readonly enforcement?: Enforcement | undefined
  readonly target:
    | { readonly type: 'webhook'; readonly id: string }
    | { readonly type: 'link'; readonly href: string }
}

export interface Stage {
  readonly title: string
  readonly order?: 'in order' | 'in parallel'
  readonly cards: readonly Card[]
  /** What has no card, such as unused policies. */
  readonly footer: string
}
