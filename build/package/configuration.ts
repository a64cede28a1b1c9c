import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { parse } from 'yaml'
import { root } from '../root.ts'

export type Section = Readonly<Record<string, unknown>>

export async function readConfiguration(): Promise<Section> {
  return parse(await readFile(join(root, 'electron-builder.yml'), 'utf8')) as Section
}

/** Writes a copy of electron-builder.yml with overrides applied. A null value removes a section. */
export async function writeConfiguration(file: string, overrides: Section): Promise<void> {
  const merged: Record<string, unknown> = { ...(await readConfiguration()) }
  for (const [name, value] of Object.entries(overrides)) {
    if (value === null) delete merged[name]
    else if (isSection(value) && isSection(merged[name])) merged[name] = { ...merged[name], ...value }
    else merged[name] = value
  }
  await writeFile(file, JSON.stringify(merged, null, 2))
}

function isSection(value: unknown): value is Section {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
