/** The folders in test/cases that record.ts recorded from 00fd7aa, 434f9b4 and c07f901f. */
export const releases: readonly string[] = ['release-1', 'release-2', 'release-3']
