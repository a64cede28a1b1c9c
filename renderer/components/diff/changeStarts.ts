/** Returns the start index of each run of changed lines. */
export function changeStarts(changedLines: readonly boolean[]): readonly number[] {
  return changedLines.flatMap((isChange, index) =>
    isChange && changedLines[index - 1] !== true ? [index] : [],
  )
}
