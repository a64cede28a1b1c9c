// Runs the Electronegativity scanner, and fails on any type of finding that docs/development/security.md does not accept.
import { execSync } from 'node:child_process'
import { cpSync, existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import packageFile from '../../package.json' with { type: 'json' }
import { sha256Of } from '../hashes.mjs'
import { root } from '../root.ts'
import { reportTotals } from '../tally.ts'

interface ScanResult {
  readonly issues: readonly { readonly id: string; readonly file: string }[]
  readonly errors: readonly { readonly tolerable: boolean }[]
}

/** The scanner needs 400 old packages, so it has its own lockfile and is installed only for this task. */
function loadScanner(): (options: object) => Promise<ScanResult> {
  const name = '@doyensec/electronegativity'
  const source = join(root, 'build/scanner')
  const cwd = join(
    root,
    'node_modules/.cache/scanner',
    sha256Of(join(source, 'package-lock.json')).slice(0, 16),
  )
  // npm writes this file last.
  if (!existsSync(join(cwd, 'node_modules/.package-lock.json'))) {
    cpSync(source, cwd, { recursive: true })
    execSync('npm ci --prefix . --prefer-offline --ignore-scripts --no-audit --no-fund --loglevel=error', {
      cwd,
    })
  }
  const load = createRequire(join(cwd, 'package.json'))
  // The scanner has no option that stops it from downloading translations.
  load(`${name}/package.json`).i18nSource = 'none://none'
  return load(name)
}

const scan = loadScanner()
const accepted = readFileSync(join(root, 'docs/development/security.md'), 'utf8')
const failures: string[] = []
const folders = ['main', 'preload', 'renderer', 'shared']
for (const folder of folders) {
  const { issues, errors } = await scan({
    input: join(root, folder),
    isRelative: true,
    electronVersionOverride: packageFile.devDependencies.electron,
    // This check downloads a list of releases, so its result does not depend on the source alone.
    excludeFromScan: ['AvailableSecurityFixesGlobalCheck'],
  })
  const unparsedCount = errors.filter(({ tolerable }) => !tolerable).length
  console.log(`${folder}: ${issues.length} findings, ${unparsedCount} files that the scanner cannot parse`)
  const unexpected = issues
    .filter(({ id }) => !accepted.includes(`\`${id}\``))
    .map(({ id, file }) => `${id} (${file})`)
  if (unexpected.length > 0)
    failures.push(`${folder}: docs/development/security.md does not accept ${unexpected.join(', ')}`)
}
await reportTotals('scan', {
  passed: folders.length - failures.length,
  failed: failures.length,
  skipped: 0,
  failures,
})
