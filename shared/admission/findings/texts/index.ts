import type { FindingId, OptionalFindingId } from '../ids.ts'
import { connectivityTexts } from './connectivity.ts'
import { engineTexts } from './engines.ts'
import { optionalTexts } from './optional.ts'
import { policyTexts } from './policies.ts'
import { reachTexts } from './reach.ts'
import type { CheckText } from './text.ts'

export const checkTexts: Readonly<Record<FindingId | OptionalFindingId, CheckText>> = {
  ...connectivityTexts,
  ...reachTexts,
  ...policyTexts,
  ...engineTexts,
  ...optionalTexts,
}
