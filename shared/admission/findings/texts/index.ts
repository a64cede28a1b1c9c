import type { FindingId, OptionalFindingId } from '../ids.ts'
import { engineTexts } from './engines.ts'
import { optionalTexts } from './optional.ts'
import { policyTexts } from './policies.ts'
import { reachTexts } from './reach.ts'
import type { CheckText } from './text.ts'
import { wayTexts } from './way.ts'

export const checkTexts: Readonly<Record<FindingId | OptionalFindingId, CheckText>> = {
  ...wayTexts,
  ...reachTexts,
  ...policyTexts,
  ...engineTexts,
  ...optionalTexts,
}
