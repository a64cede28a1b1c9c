import type { FindingId } from './ids.ts'
import { checkTexts } from './texts/index.ts'
import type { EntryFinding } from './types.ts'

/** Creates a finding with its check's title. Severity is capped at medium unless `fields` overrides it. */
export function createEntryFinding(
  id: FindingId,
  label: string,
  detail: string,
  fields: Partial<EntryFinding> = {},
): EntryFinding {
  const { title, severity } = checkTexts[id]
  return { id, label, title, detail, severity: severity === 'high' ? 'medium' : severity, ...fields }
}

/** Creates a finding that reports that a check could not run. */
export function createUncheckedFinding(label: string, title: string, detail: string): EntryFinding {
  return { id: 'unchecked', severity: 'info', label, title, detail }
}
