// Compares node_modules with package-lock.json. Runs on Node 20, without packages.
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const readPackages = file => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).packages : {})

/**
 * Returns the locked packages that this platform and architecture need but are not installed. npm silently
 * skips an optional native package if its `engines` or `cpu` excludes the running Node.
 */
export function missingPackages(root, platform, arch) {
  const locked = readPackages(join(root, 'package-lock.json'))
  const installed = readPackages(join(root, 'node_modules', '.package-lock.json'))
  const isInstalled = path => path in locked && installed[path]?.version === locked[path].version
  const isOnDisk = path => isInstalled(path) && existsSync(join(root, path))
  return Object.entries(locked)
    .filter(([path, { optional, os, cpu }]) => {
      if (path === '') return false
      if (!optional) return !isInstalled(path)
      if (!os?.includes(platform) || !cpu?.includes(arch)) return false
      // npm installs either the glibc or the musl build.
      const base = path.replace(/-(gnu|musl)$/, '')
      return ![base, `${base}-gnu`, `${base}-musl`].some(isOnDisk)
    })
    .map(([path]) => path.slice('node_modules/'.length))
}
