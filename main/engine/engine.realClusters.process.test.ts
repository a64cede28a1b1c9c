/** Scores the problem list on Cloud-OpsBench. The method is in docs/development/accuracy.md. */

import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { ClusterProblem } from '#shared/ipc/index.ts'
import { diagnoseLists } from '#test/support/clusterModel.ts'
import { sharedFolder } from '#test/support/sharedFolder.ts'
import { isSoak } from '#test/support/soak.ts'
import { warmCli } from '#test/support/warmCli.ts'

type Label = Readonly<Record<'cause' | 'object' | 'pattern', string>>

const maxOtherRows = 0
const archive = join(sharedFolder, 'data/real-clusters.tar.gz')

function isAbout({ responsibleObject, affected }: ClusterProblem, { cause, object }: Label): boolean {
  return (
    /quota|scheduler/.test(cause) ||
    [responsibleObject, ...affected].some(({ name }) => name === object.split('/')[1])
  )
}

function textOf({ title, detail, evidence }: ClusterProblem): string {
  return [title, detail, ...evidence.map(({ text }) => text)].join(' | ')
}

const folder = mkdtempSync(join(tmpdir(), 'real-clusters-'))
const hasData = existsSync(archive)
const runCli = warmCli()
let labels: Readonly<Record<string, Label>> = {}

beforeAll(() => {
  if (!hasData) return
  execFileSync('tar', ['-xzf', archive, '-C', folder, '--strip-components=1'])
  labels = JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8'))
}, 60_000)
afterAll(() => rmSync(folder, { recursive: true, force: true }))

async function runProblems(
  path: string,
): Promise<{ readonly rows: readonly string[]; readonly stderr: string }> {
  const { stdout, stderr } = await runCli(['problems', '--snapshot', join(folder, path)], { home: folder })
  const [summary = '', ...rows] = stdout.split('\n\n')
  expect(summary).toMatch(/^(No|\d+) problem/)
  expect(stderr).not.toMatch(/damaged|\.json/)
  return { rows: rows.slice(0, Number.parseInt(summary, 10) || 0), stderr }
}

it.skipIf(!hasData).each([
  ['support-bundle-kurl', [/keeps crashing.*Cause: Deployment velero\/velero/s]],
  ['support-bundle-k3s', []],
  [
    'sonobuoy',
    [
      /Service nodeport-service selects no Pods/,
      // Probably a false alarm: this test image can listen on a port that its Pods do not declare.
      /targetPort 9376 of Service externalsvc is probably wrong/,
      /Pod sonobuoy-e2e-job-\w+ failed/,
      /No node matches .* Pod terminating-pod/,
    ],
  ],
  ['insights', [/Pod router-default.*\[scheduling\].*Affects: ClusterOperator ingress/s]],
])('finds the problems in the dump %s', { timeout: 60_000 }, async (name, patterns) => {
  const { rows, stderr } = await runProblems(`dumps/${name}`)
  expect(rows).toEqual(patterns.map(pattern => expect.stringMatching(pattern)))
  expect(stderr.trim().split('\n').length).toBeLessThanOrEqual(3)
})

it.skipIf(!hasData)(
  'names the injected faults through the CLI',
  { timeout: isSoak ? 1_800_000 : 300_000 },
  async () => {
    for (const [file, { pattern }] of Object.entries(labels).filter(
      (_, index) => isSoak || index % 10 === 0,
    )) {
      const { rows } = await runProblems(`cloud-opsbench/${file}`)
      expect.soft(rows, file).toEqual([expect.stringMatching(new RegExp(pattern, 'is'))])
    }
  },
)

it.skipIf(!hasData)('names the injected faults of Cloud-OpsBench', { timeout: 120_000 }, () => {
  const missed: string[] = []
  const otherRows: string[] = []
  for (const [file, label] of Object.entries(labels)) {
    const lines = readFileSync(join(folder, 'cloud-opsbench', file), 'utf8').split('\n')
    const problems = diagnoseLists(lines.filter(line => line.startsWith('{')).map(line => JSON.parse(line)))
    const match = problems.find(
      item => isAbout(item, label) && new RegExp(label.pattern, 'i').test(textOf(item)),
    )
    if (match === undefined) missed.push(`${file} ${label.cause}`)
    for (const item of problems)
      if (item !== match) otherRows.push(`${file} ${label.cause} ${label.object}: ${textOf(item)}`)
  }
  const total = Object.keys(labels).length
  const percent = (100 * (total - missed.length)) / total
  console.log(`figure real-clusters.named ${percent.toFixed(1)} % must 97`)
  console.log(`figure real-clusters.other-rows ${otherRows.length} rows must ${maxOtherRows}`)
  expect(total).toBe(275)
  expect(percent, missed.join('\n')).toBeGreaterThanOrEqual(97)
  expect(otherRows.length, otherRows.join('\n')).toBeLessThanOrEqual(maxOtherRows)
})
