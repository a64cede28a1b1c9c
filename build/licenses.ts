/** Collects third-party licenses from the bundle's input files, so that only shipped packages are listed. */
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'

/** Licenses that only require their text to be distributed with the bundle. */
const allowedLicenses: ReadonlySet<string> = new Set([
  '0BSD',
  'Apache-2.0',
  'BSD-2-Clause',
  'BSD-3-Clause',
  'BlueOak-1.0.0',
  'ISC',
  'MIT',
  'OFL-1.1',
  'Unlicense',
])

/**
 * Packages under MPL-2.0, which also requires saying where their source is. Changes to their files would have to
 * be published, so they must be bundled unpatched.
 */
const mplSources: Readonly<Record<string, string>> = {
  '@jmespath-community/jmespath': 'https://github.com/jmespath-community/typescript-jmespath',
}

/** Notices for packages that declare a license but publish no license file. */
const notices: Readonly<Record<string, string>> = {
  'lazy-val 1.0.5':
    'By Vladimir Krivosheev, under the MIT License, whose terms appear elsewhere in this file.',
  'react-compiler-runtime 1.0.0':
    'Copyright (c) Meta Platforms, Inc. and affiliates. Under the MIT License, whose terms appear elsewhere in this file.',
}

export interface PackageLicense {
  readonly name: string
  readonly version: string
  /** SPDX expression from package.json. */
  readonly license: string
  /** Contents of the license and notice files. */
  readonly text: string
}

/** Returns the sorted root folders of the packages that contain `files`. */
export function packageFolders(files: Iterable<string>): readonly string[] {
  const folders = new Set<string>()
  for (const file of files) {
    const folder = /^(.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+)[\\/]/.exec(file)?.[1]
    if (folder !== undefined) folders.add(folder.replaceAll('\\', '/'))
  }
  return [...folders].sort()
}

/** @throws if the package's license is undeclared, not allowed, or has no text */
export async function readLicense(folder: string): Promise<PackageLicense> {
  const manifest = JSON.parse(await readFile(join(folder, 'package.json'), 'utf8')) as Record<string, unknown>
  const name = `${String(manifest.name)} ${String(manifest.version)}`
  const license = manifest.license
  if (typeof license !== 'string') throw new Error(`${name} declares no license`)
  const source = license === 'MPL-2.0' ? mplSources[String(manifest.name)] : undefined
  if (source === undefined && !isAllowed(license))
    throw new Error(`${name} uses ${license}, which is not on the allowlist in build/licenses.ts`)
  const text = (await readLicenseText(folder)) || (notices[name] ?? '')
  if (text === '') throw new Error(`${name} has no license file (${license})`)
  const sourceNotice = source === undefined ? '' : `The source code is available at ${source}.\n\n`
  return {
    name: String(manifest.name),
    version: String(manifest.version),
    license,
    text: sourceNotice + text,
  }
}

/** Whether an SPDX expression can be satisfied with allowed licenses. */
export function isAllowed(expression: string): boolean {
  const unwrapped = expression.replace(/^\((.*)\)$/, '$1')
  if (unwrapped.includes(' OR ')) return unwrapped.split(' OR ').some(isAllowed)
  if (unwrapped.includes(' AND ')) return unwrapped.split(' AND ').every(isAllowed)
  return allowedLicenses.has(unwrapped.trim())
}

async function readLicenseText(folder: string): Promise<string> {
  const names = (await readdir(folder))
    .filter(name => /^(licen[cs]e|copying|notice)([.-].*)?$/i.test(name))
    .sort()
  const texts = await Promise.all(names.map(name => readFile(join(folder, name), 'utf8')))
  return texts.map(text => text.trim().replaceAll('\r\n', '\n')).join('\n\n')
}

/** Lists the packages, followed by each distinct license text and the packages that use it. */
export function formatLicenses(packages: readonly PackageLicense[]): string {
  const byText = new Map<string, PackageLicense[]>()
  for (const entry of packages) byText.set(entry.text, [...(byText.get(entry.text) ?? []), entry])
  const list = packages.map(({ name, version, license }) => `${name} ${version}: ${license}`)
  const texts = [...byText].map(
    ([text, group]) =>
      `${'='.repeat(78)}\n${group.map(({ name, version }) => `${name} ${version}`).join('\n')}\n\n${text}\n`,
  )
  return `Gatehouse contains the packages below. The licenses of Electron and Chromium are next to\nthe program: LICENSE.electron.txt and LICENSES.chromium.html. The descriptions of the API’s types\nin main/schemas are those of Kubernetes (Apache-2.0, https://github.com/kubernetes/kubernetes).\n\n${list.join('\n')}\n\n${texts.join('\n')}`
}

/** Returns the licenses of the packages that contain `files`, sorted by package name. */
export async function collectLicenses(files: Iterable<string>): Promise<readonly PackageLicense[]> {
  const licenses = new Map<string, PackageLicense>()
  const errors: string[] = []
  for (const folder of packageFolders(files)) {
    try {
      const entry = await readLicense(folder)
      licenses.set(`${entry.name} ${entry.version}`, entry)
    } catch (error) {
      errors.push(error instanceof Error ? error.message : String(error))
    }
  }
  if (errors.length > 0) throw new Error(`Packages that may not be bundled:\n  ${errors.join('\n  ')}`)
  return [...licenses.values()].sort((a, b) => a.name.localeCompare(b.name, 'en'))
}
