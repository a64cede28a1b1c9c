/** The four statuses that color can convey. Each also has a distinct shape. */
export type Tone = 'good' | 'warning' | 'bad' | 'unknown'
