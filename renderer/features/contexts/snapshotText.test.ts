import { expect, it, test } from 'vitest'
import type { Snapshot } from '#shared/ipc/index.ts'
import { filterProblems, formatFileSize, formatProblemLocation, summarizeProblems } from './snapshotText.ts'

const createSnapshot = (problemFiles: readonly string[], problemCount = problemFiles.length): Snapshot => ({
  context: 'c',
  name: 'must-gather',
  paths: ['/d'],
  status: { phase: 'ready', fileCount: 340, objectCount: 1, kindCount: 1, resources: [], latestTimestamp: 0 },
  problems: problemFiles.map(file => ({ file, line: 3, message: 'invalid YAML' })),
  problemCount,
})

const withDuplicates = (snapshot: Snapshot): Snapshot => ({
  ...snapshot,
  problems: snapshot.problems.map(problem => ({ ...problem, isDuplicate: true })),
})

it.each([
  [createSnapshot([]), null],
  [createSnapshot(['a', 'a', 'b']), '2 of 340 files could not be read completely'],
  [createSnapshot(['a', 'b'], 5000), '5,000 problems occurred while loading the snapshot'],
  [{ ...createSnapshot(['a']), status: { phase: 'closed' } as const }, '1 file could not be read completely'],
  [withDuplicates(createSnapshot(['a', 'b'])), '2 objects appear more than once with different content'],
  [withDuplicates(createSnapshot(['a'])), '1 object appears more than once with different content'],
])('summarizes problems in one sentence (case %#)', (snapshot, expected) =>
  expect(summarizeProblems(snapshot)).toBe(expected),
)

it.each([
  [999, '999 bytes'],
  [1500, '1.5 kB'],
  [123_456_789, '123.5 MB'],
])('formats %i bytes as %s', (bytes, text) => expect(formatFileSize(bytes)).toBe(text))

test('filters problems by location and message', () => {
  const { problems } = createSnapshot(['pods.yaml', 'nodes.yaml'])
  expect(filterProblems(problems, 'PODS yaml').map(formatProblemLocation)).toEqual(['pods.yaml:3'])
  expect(filterProblems(problems, '')).toHaveLength(2)
  expect(formatProblemLocation({ file: 'a', message: '' })).toBe('a')
})
