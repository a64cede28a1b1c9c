import { join } from 'node:path'
import { type RunResult, runPackage } from '../run-tool.ts'
import { type Section, writeConfiguration } from './configuration.ts'
import { createDummyRuntime } from './runtime.ts'
import { stage } from './stage.ts'

/**
 * Packages dist/ with a dummy runtime, so that contents and fuses can be checked without Electron.
 * @param folder output folder; the app is written to its `linux-unpacked` subfolder
 */
export async function packWithDummyRuntime(
  folder: string,
  options: { readonly quiet?: boolean; readonly overrides?: Section } = {},
): Promise<RunResult> {
  const app = join(folder, 'app')
  await stage(app)
  const config = join(folder, 'builder.json')
  await writeConfiguration(config, {
    ...options.overrides,
    directories: { app, output: folder },
    electronDist: await createDummyRuntime(join(folder, 'dummy-electron')),
  })
  const args = ['--publish', 'never', '--config', config, '--linux', 'dir', '--x64']
  return runPackage('electron-builder', args, options)
}
