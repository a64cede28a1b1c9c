import { cp, mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import packageFile from '../../package.json' with { type: 'json' }
import { root } from '../root.ts'

/** The package.json fields that Electron and the operating system need. */
export function minimalPackage(): Readonly<Record<string, string>> {
  const { name, version, description, license, author, type, main } = packageFile
  return {
    name,
    productName: 'Gatehouse',
    version,
    description,
    license,
    author,
    type,
    main,
    // Linux desktops use this name to match the window to its desktop entry.
    desktopName: 'gatehouse.desktop',
  }
}

/** Copies the bundles, a package.json without dependencies, and the license to `folder`. */
export async function stage(folder: string): Promise<void> {
  await rm(folder, { recursive: true, force: true })
  await mkdir(folder, { recursive: true })
  const dist = join(root, 'dist')
  await cp(dist, join(folder, 'dist'), { recursive: true, filter: source => source !== join(dist, 'built') })
  await cp(join(root, 'LICENSE'), join(folder, 'LICENSE'))
  await writeFile(join(folder, 'package.json'), `${JSON.stringify(minimalPackage(), null, 2)}\n`)
}
