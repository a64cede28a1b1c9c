/** A range of lines that is shown or folded. */
export interface LineRange {
  readonly type: 'lines' | 'fold'
  readonly from: number
  readonly to: number
}

/** Groups lines into ranges. Only runs of at least `minFoldedLines` hidden lines are folded. */
export function toLineRanges(
  visible: ArrayLike<boolean | number>,
  minFoldedLines: number,
): readonly LineRange[] {
  const ranges: LineRange[] = []
  for (let from = 0; from < visible.length; ) {
    let to = from
    while (to < visible.length && visible[to] === visible[from]) to++
    const isFold = !visible[from] && to - from >= minFoldedLines
    const last = ranges.at(-1)
    if (!isFold && last?.type === 'lines') ranges[ranges.length - 1] = { ...last, to }
    else ranges.push({ type: isFold ? 'fold' : 'lines', from, to })
    from = to
  }
  return ranges
}
