/**
 * Prints a speed or memory figure from a test. It never fails the test: `npm run bench -- --only scenarios` runs
 * these tests sequentially and compares each figure with its bound.
 */
export function reportBudget(id: string, value: number, unit: string, bound: number): void {
  console.log(
    `figure scenario.${id.replace(/\s+/g, '-')} ${Number(value.toPrecision(4))} ${unit} must ${bound}`,
  )
}
