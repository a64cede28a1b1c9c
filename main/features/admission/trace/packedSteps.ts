import type { TraceStep } from '#shared/apiserver/request/types.ts'

/**
 * Trace steps as JSON in which each distinct field value appears once. Steps repeat most of their text, and
 * the main thread reads this several times faster than a structured clone.
 */
export interface PackedSteps {
  readonly values: string
  /** A JSON array of the steps, with each field value replaced by its index in `values`. */
  readonly rows: string
}

export function packSteps(steps: readonly TraceStep[]): PackedSteps {
  const indexes = new Map<string, number>()
  const intern = (value: unknown): number => {
    const text = JSON.stringify(value)
    if (!indexes.has(text)) indexes.set(text, indexes.size)
    return indexes.get(text) ?? 0
  }
  const rows = steps.map(step =>
    Object.fromEntries(
      Object.entries(step).flatMap(([key, value]) => (value === undefined ? [] : [[key, intern(value)]])),
    ),
  )
  return { values: `[${[...indexes.keys()].join()}]`, rows: JSON.stringify(rows) }
}

export function unpackSteps(packed: PackedSteps): readonly TraceStep[] {
  const values: readonly unknown[] = JSON.parse(packed.values)
  const rows = JSON.parse(packed.rows)
  for (const row of rows) for (const key in row) row[key] = values[row[key]]
  return rows
}
