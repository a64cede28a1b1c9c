/** True in `npm run soak -- --tests` and in the benchmarks, which run the tests at their full size. */
export const isSoak: boolean = process.env.GATEHOUSE_SOAK === '1'

/** Every `step`th item, or all of them in the soak. For long lists of cases that exercise the same code. */
export function sampled<Item>(items: readonly Item[], step: number): readonly Item[] {
  return isSoak ? items : items.filter((_, index) => index % step === 0)
}
