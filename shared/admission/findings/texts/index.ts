import type { FindingId, OptionalFindingId, ScanFindingId } from '../ids.ts'
import { connectivityTexts } from './connectivity.ts'
import { crdTexts } from './crds.ts'
import { policyEngineTexts } from './engines.ts'
import { optionalCheckTexts } from './optional.ts'
import { policyTexts } from './policies.ts'
import { matchingCheckTexts } from './reach.ts'
import type { CheckText } from './text.ts'

export const checkTexts: Readonly<Record<FindingId | OptionalFindingId | ScanFindingId, CheckText>> = {
  ...connectivityTexts,
  ...matchingCheckTexts,
  ...crdTexts,
  ...policyTexts,
  ...policyEngineTexts,
  ...optionalCheckTexts,
}
