/** The 16 xterm colors, used only for matching. The renderer displays its own theme colors. */
const xtermColors: readonly (readonly [number, number, number])[] = [
  [0, 0, 0],
  [205, 0, 0],
  [0, 205, 0],
  [205, 205, 0],
  [0, 0, 238],
  [205, 0, 205],
  [0, 205, 205],
  [229, 229, 229],
  [127, 127, 127],
  [255, 0, 0],
  [0, 255, 0],
  [255, 255, 0],
  [92, 92, 255],
  [255, 0, 255],
  [0, 255, 255],
  [255, 255, 255],
]

/** Returns the index of the nearest ANSI color. Channels range from 0 to 255. */
export function nearestColor(red: number, green: number, blue: number): number {
  let best = 0
  let minDistance = Number.POSITIVE_INFINITY
  for (const [index, [r, g, b]] of xtermColors.entries()) {
    const distance = (red - r) ** 2 + (green - g) ** 2 + (blue - b) ** 2
    if (distance >= minDistance) continue
    minDistance = distance
    best = index
  }
  return best
}

/** Maps a 256-color index (16 base colors, a 6×6×6 cube and 24 grays) to the nearest ANSI color. */
export function nearestOf256(index: number): number {
  if (index < 16) return index
  if (index >= 232) {
    const gray = 8 + (index - 232) * 10
    return nearestColor(gray, gray, gray)
  }
  const cube = index - 16
  return nearestColor(
    toChannelValue(Math.floor(cube / 36)),
    toChannelValue(Math.floor(cube / 6) % 6),
    toChannelValue(cube % 6),
  )
}

const toChannelValue = (step: number): number => (step === 0 ? 0 : 55 + step * 40)
