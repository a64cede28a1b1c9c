import styles from './meaning.module.css'

/** The four statuses that color can convey. Each also has a distinct shape. */
export type Meaning = 'good' | 'warning' | 'bad' | 'unknown'

/** The CSS color class for each status. */
export const statusColorClass = styles as Readonly<Record<Meaning, string>>
