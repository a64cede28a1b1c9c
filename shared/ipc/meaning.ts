export type Meaning = 'good' | 'warning' | 'bad' | 'unknown'
