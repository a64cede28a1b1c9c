/** A computation that yields wherever it may be paused. */
export type Steps<Result> = Generator<void, Result, void>

/** Runs all steps without pausing. */
export function runSteps<Result>(steps: Steps<Result>): Result {
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value
}

export function* mapSteps<Item, Result>(
  items: Iterable<Item>,
  convert: (item: Item, index: number) => Result,
): Steps<Result[]> {
  const results: Result[] = []
  for (const item of items) {
    results.push(convert(item, results.length))
    yield
  }
  return results
}
