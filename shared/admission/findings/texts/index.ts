import type { FindingId, OptionalFindingId } from '../ids.ts'
import { connectivityTexts } from './connectivity.ts'
import { policyEngineTexts } from './engines.ts'
import { optionalCheckTexts } from './optional.ts'
import { policyTexts } from './policies.ts'
import { matchingCheckTexts } from './reach.ts'
import type { CheckText } from './text.ts'

export const checkTexts: Readonly<Record<FindingId | OptionalFindingId, CheckText>> = {
  ...connectivityTexts,
  ...matchingCheckTexts,
  ...policyTexts,
  ...policyEngineTexts,
  ...optionalCheckTexts,
}
