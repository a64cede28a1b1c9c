import styles from './tone.module.css'

/** The four statuses that color can convey. Each also has a distinct shape. */
export type Tone = 'good' | 'warning' | 'bad' | 'unknown'

/** The CSS color class for each status. */
export const statusColorClass = styles as Readonly<Record<Tone, string>>
