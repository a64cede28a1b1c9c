import type { Opa } from '#main/platform/opa/opa.ts'
import type { RegoResult } from '#shared/admission/engines/model.ts'
import type { RegoBatch, RegoResults } from './messages.ts'

/** Limits retries, since a change to Gatekeeper's `data.inventory` between rounds produces new queries. */
const maxRounds = 3

/** Repeats an evaluation until OPA has resolved all of its Rego queries. */
export async function withRego(
  opa: Pick<Opa, 'evaluate'>,
  signal: AbortSignal,
  evaluate: (rego: RegoResults) => Promise<readonly RegoBatch[]>,
): Promise<void> {
  const results = new Map<string, RegoResult>()
  for (let round = 0; round <= maxRounds; round++) {
    const batches = await evaluate({ results, isFinal: round === maxRounds })
    if (batches.length === 0) return
    const queries = batches.flatMap(({ inputs, ...shared }) =>
      [...inputs].map(([key, input]) => ({ ...shared, key, input })),
    )
    for (const [key, result] of await opa.evaluate(queries, signal)) results.set(key, result)
  }
}
