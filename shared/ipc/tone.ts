export type Tone = 'good' | 'warning' | 'bad' | 'unknown'
