import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { report } from './figures.ts'

const renderer = join(import.meta.dirname, '../../dist/renderer')

/** Reports the gzipped size of the first-paint assets and of the whole bundle. */
export async function benchBundle(): Promise<void> {
  const page = await readFile(join(renderer, 'index.html'), 'utf8')
  const entryFiles = [...page.matchAll(/(?:src|href)="\.?\/?([^"]+\.(?:js|css))"/g)].map(
    match => match[1] ?? '',
  )
  if (entryFiles.length === 0) throw new Error('index.html references no scripts')
  let entryBytes = 0
  for (const file of entryFiles)
    entryBytes += gzipSync(await readFile(join(renderer, file)), { level: 9 }).length
  let totalBytes = 0
  for (const file of await readdir(join(renderer, 'assets'))) {
    if (!/\.(js|css)$/.test(file)) continue
    totalBytes += gzipSync(await readFile(join(renderer, 'assets', file)), { level: 9 }).length
  }
  report('bundle.first-paint', entryBytes / 1024, 'KB', '400')
  report('bundle.all', totalBytes / 1024, 'KB')
}
