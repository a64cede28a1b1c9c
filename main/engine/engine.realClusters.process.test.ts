/** Scores the problem list on Cloud-OpsBench. The method is in docs/development/accuracy.md. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import type { ClusterProblem } from '#shared/ipc/index.ts'
import { diagnoseLists } from '#test/support/clusterModel.ts'
import { sharedFolder } from '#test/support/sharedFolder.ts'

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

it.skipIf(!existsSync(archive))('names the injected faults of Cloud-OpsBench', { timeout: 120_000 }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'real-clusters-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  execFileSync('tar', ['-xzf', archive, '-C', folder, '--strip-components=1'])
  const labels: Record<string, Label> = JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8'))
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
