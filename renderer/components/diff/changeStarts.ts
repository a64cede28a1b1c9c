/** Returns the start index of each run of changed lines. */
export function changeStarts(differs: readonly boolean[]): readonly number[] {
  return differs.flatMap((isChange, index) => (isChange && differs[index - 1] !== true ? [index] : []))
}
