import type { Opa } from '#main/platform/opa/opa.ts'
import type { RegoAnswer } from '#shared/admission/engines/model.ts'
import type { RegoAnswers, RegoBatch } from './messages.ts'

/** Limits retries, since an inventory change between rounds produces new queries. */
const maxRounds = 3

/** Repeats an evaluation until OPA has resolved all of its Rego queries. */
export async function withRego(
  opa: Pick<Opa, 'evaluate'>,
  signal: AbortSignal,
  evaluate: (rego: RegoAnswers) => Promise<readonly RegoBatch[]>,
): Promise<void> {
  const answers = new Map<string, RegoAnswer>()
  for (let round = 0; round <= maxRounds; round++) {
    const batches = await evaluate({ answers, isFinal: round === maxRounds })
    if (batches.length === 0) return
    const queries = batches.flatMap(({ inputs, ...shared }) =>
      [...inputs].map(([key, input]) => ({ ...shared, key, input })),
    )
    for (const [key, answer] of await opa.evaluate(queries, signal)) answers.set(key, answer)
  }
}
