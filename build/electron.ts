import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './root.ts'
import { run } from './run-tool.ts'

export const electronPackage: string = join(root, 'node_modules/electron')

/** Path of Electron's binary, or null if it has not been downloaded. */
export function electronBinary(folder: string = electronPackage): string | null {
  const pathFile = join(folder, 'path.txt')
  const binary = existsSync(pathFile) ? join(folder, 'dist', readFileSync(pathFile, 'utf8')) : null
  return binary !== null && existsSync(binary) ? binary : null
}

/** Downloads Electron if necessary. On failure, prints the reason and returns null. */
export async function ensureElectron(folder: string = electronPackage): Promise<string | null> {
  if (electronBinary(folder) === null) {
    console.error('Downloading Electron …')
    // Without this variable the installer ignores HTTPS_PROXY.
    const env = { ELECTRON_GET_USE_PROXY: 'true' }
    const { code, output } = await run(process.execPath, [join(folder, 'install.js')], { quiet: true, env })
    const reason = output.replace(/^\s+at .*\n/gm, '').trim()
    if (code !== 0)
      console.error(
        `Cannot download Electron: ${reason}\nBehind a proxy, set HTTPS_PROXY or ELECTRON_MIRROR.`,
      )
  }
  return electronBinary(folder)
}
