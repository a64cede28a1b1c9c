import { chmod, mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'

/**
 * Electron's default fuse wire: sentinel, version, length, and one digit per fuse. Lets the fuse step run on
 * the dummy executable.
 */
const defaultFuseWire = 'dL7pKGdnNz796PbbjQWNKmHXBZaB9tsX\u0001\u0009101100010'

/** Identifies the dummy executable. */
export const dummyHeader = '#!/bin/sh\n# Placeholder for the Electron executable.\n'

/** Creates a placeholder with the layout of Electron's Linux distribution. */
export async function createDummyRuntime(folder: string): Promise<string> {
  await rm(folder, { recursive: true, force: true })
  await mkdir(join(folder, 'locales'), { recursive: true })
  await mkdir(join(folder, 'resources'))
  await writeFile(
    join(folder, 'electron'),
    `${dummyHeader}echo "This app was packed without Electron." >&2\nexit 1\n${defaultFuseWire}\n`,
  )
  await chmod(join(folder, 'electron'), 0o755)
  await writeFile(join(folder, 'version'), '0.0.0-dummy')
  await writeFile(join(folder, 'locales/en-US.pak'), '')
  await writeFile(join(folder, 'LICENSE'), 'Placeholder for the Electron license.\n')
  await writeFile(join(folder, 'LICENSES.chromium.html'), '<!doctype html><title>Placeholder</title>\n')
  return folder
}
