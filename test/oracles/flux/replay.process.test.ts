/** Replays what kustomize-controller did. Re-record with `npm run soak -- --flux --record`. */
import { expect, it } from 'vitest'
import { lacksBuildTools, tempFolders } from '#test/support/repository.ts'
import { warmCli } from '#test/support/warmCli.ts'
import { compareDenial } from './denials.ts'
import { readRecording } from './recordings.ts'
import { compareRepositories } from './rendering.ts'
import { compareReverts } from './reverts.ts'

const home = tempFolders()({})
const runCli = warmCli()

it.skipIf(lacksBuildTools)('renders and prunes what the controller did', { timeout: 180_000 }, async () => {
  const { counts, differences } = await compareRepositories(readRecording('rendering'), home)
  expect(differences).toEqual([])
  expect(counts).toMatchInlineSnapshot(`
    {
      "buildFailed": 48,
      "built": 243,
      "commits": 64,
      "notPruned": 104,
      "objects": 1127,
      "pruned": 104,
      "unknownObjects": 4,
    }
  `)
})

it('predicts which edits the controller reverted, and when', () => {
  const { counts, differences } = compareReverts(readRecording('reverts'))
  expect(differences).toEqual([])
  expect(counts).toMatchInlineSnapshot(`
    {
      "interval": 58,
      "recovered": 8,
      "resumed": 8,
      "stays": 56,
    }
  `)
})

it.skipIf(lacksBuildTools)('predicts a denial, and names it as the cause for the dependents', async () => {
  const tally = await compareDenial(readRecording('denial'), home, (args, cwd) => runCli(args, { home, cwd }))
  expect(tally).toEqual({ counts: { predictions: 2, problems: 1, chains: 1 }, differences: [] })
})
