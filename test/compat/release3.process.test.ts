/** The contracts that release 3 added: MCP tools, expected drift and timeline recordings. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { toStoredText } from '#main/features/timeline/content.ts'
import { readIndex, readVersion } from '#main/features/timeline/files.ts'
import { connectClient } from '../client/index.ts'
import { startApp } from '../e2e/app.ts'
import { readDriftFingerprints } from './observeDrift.ts'
import { observeMcp, type ToolContract } from './observeMcp.ts'

const release = join(import.meta.dirname, '../cases/release-3')
const readJson = (...path: string[]) => JSON.parse(readFileSync(join(...path), 'utf8'))

it('keeps every MCP tool, parameter and result field', async ({ onTestFinished }) => {
  const home = mkdtempSync(join(tmpdir(), 'gatehouse-compat-'))
  onTestFinished(() => rmSync(home, { recursive: true }))
  const tools = await observeMcp(home)
  for (const { name, required, contract } of readJson(release, 'mcp.json') as ToolContract[]) {
    const tool = tools.find(candidate => candidate.name === name)
    expect(
      contract.filter(entry => !tool?.contract.includes(entry)),
      name,
    ).toEqual([])
    expect(
      tool?.required.filter(key => !required.includes(key)),
      name,
    ).toEqual([])
  }
})

it('recognizes the differences that were marked as expected', async ({ onTestFinished }) => {
  const app = await startApp()
  onTestFinished(app.stop)
  const client = await connectClient(app.url)
  onTestFinished(() => client.close())
  const { expectedDrift } = readJson(release, 'settings/settings.json')
  expect(await readDriftFingerprints(client)).toEqual(Object.values(expectedDrift).flat())
})

it('reads the whole timeline recording', () => {
  const root = join(release, 'settings/timeline')
  const folder = join(root, ...readdirSync(root))
  const index = readIndex(folder)
  expect(index).toEqual(readJson(folder, 'index.json'))
  expect(index.changes.map(({ type }) => type)).toEqual(['created', 'created', 'updated', 'deleted'])
  for (const id of index.changes.flatMap(({ versions }) => versions).filter(Boolean)) {
    const text = readVersion(folder, id) ?? ''
    expect(toStoredText(JSON.parse(text))).toBe(text)
  }
})
