import type { AsarFile } from './asar.ts'

/** Size limit for the archive, with some room for growth. */
export const maxArchiveBytes = 14 * 1024 * 1024

const requiredFiles = [
  'LICENSE',
  'package.json',
  'dist/licences.txt',
  'dist/main/index.js',
  'dist/main/cli.js',
  'dist/main/snapshot-worker.js',
  'dist/main/schemas/discovery.json.gz',
  'dist/preload/index.cjs',
  'dist/renderer/index.html',
]

const allowedFilePattern =
  /(^LICENSE|^package\.json|^dist\/.*\.(js|cjs|css|html|svg|png|woff2|wasm|txt|json|json\.gz))$/
const forbiddenFiles: readonly (readonly [RegExp, string])[] = [
  [/(^|\/)node_modules\//, 'an installed package'],
  [/\.map$/, 'a source map'],
  [/\.[cm]?tsx?$/, 'a source file'],
  [/(^|[/.])(test|spec)[/.]/, 'a test'],
  [/(^|\/)\.[^/]/, 'a hidden file'],
]

const secretPatterns: readonly (readonly [RegExp, string])[] = [
  [/-----BEGIN [A-Z ]*PRIVATE KEY-----\s*[A-Za-z0-9+/]{24}/, 'a private key'],
  [/\beyJ[\w-]{16,}\.eyJ[\w-]{16,}\.[\w-]{16,}/, 'a JWT'],
  [/\bgh[pousr]_[A-Za-z0-9]{36}\b|\bgithub_pat_\w{40,}/, 'a GitHub token'],
  [/\bnpm_[A-Za-z0-9]{36}\b/, 'an npm token'],
  [/\bAKIA[0-9A-Z]{16}\b/, 'an AWS key'],
  [/\bxox[abprs]-[\w-]{20,}/, 'a Slack token'],
]

const codeFilePattern = /\.(js|cjs|html|css)$/
const allowedPackageFields = [
  'name',
  'productName',
  'version',
  'description',
  'homepage',
  'desktopName',
  'license',
  'author',
  'type',
  'main',
]

export interface BuildMachine {
  /** Paths on the build machine that must not leak into the bundles. */
  readonly folders: readonly string[]
}

/** Returns one message for each problem in the archive. */
export function validateContents(files: readonly AsarFile[], machine: BuildMachine): readonly string[] {
  const errors: string[] = []
  const paths = new Set(files.map(({ path }) => path))
  for (const path of requiredFiles) if (!paths.has(path)) errors.push(`${path} is missing`)
  for (const file of files) {
    const kind = forbiddenFiles.find(([pattern]) => pattern.test(file.path))?.[1]
    if (kind !== undefined) errors.push(`${file.path} is ${kind}`)
    else if (!allowedFilePattern.test(file.path)) errors.push(`${file.path} has an unexpected file type`)
    if (!file.isIntact) errors.push(`${file.path} does not match its hash`)
    if (file.content.length === 0) errors.push(`${file.path} is empty`)
    if (codeFilePattern.test(file.path)) errors.push(...validateCode(file, machine))
  }
  const bytes = files.reduce((sum, { content }) => sum + content.length, 0)
  if (bytes > maxArchiveBytes) errors.push(`${bytes} bytes exceeds the limit of ${maxArchiveBytes}`)
  return [...errors, ...validatePackageJson(files)]
}

function validateCode({ path, content }: AsarFile, machine: BuildMachine): readonly string[] {
  const text = content.toString('utf8')
  const errors = secretPatterns
    .filter(([pattern]) => pattern.test(text))
    .map(([, description]) => `${path} contains ${description}`)
  if (/[#@] ?sourceMappingURL=/.test(text)) errors.push(`${path} references a source map`)
  for (const folder of machine.folders)
    if (text.includes(folder)) errors.push(`${path} contains the path ${folder}`)
  if (path.startsWith('dist/renderer/') || path.startsWith('dist/preload/')) {
    // The Content Security Policy would block these at runtime. Methods named `eval` are allowed.
    if (/(?<!\.)\beval\s*\((?![^()]*\)\s*\{)|\bnew Function\b|\bFunction\s*\(\s*["'`]/.test(text))
      errors.push(`${path} uses eval or Function`)
    if (/\bdocument\.write\b|\.insertAdjacentHTML\b|\.outerHTML\s*=[^=]/.test(text))
      errors.push(`${path} inserts raw HTML`)
  }
  return errors
}

function validatePackageJson(files: readonly AsarFile[]): readonly string[] {
  const file = files.find(({ path }) => path === 'package.json')
  if (file === undefined) return []
  const fields = Object.keys(JSON.parse(file.content.toString('utf8')) as object)
  return fields
    .filter(name => !allowedPackageFields.includes(name))
    .map(name => `package.json has the field ${name}`)
}
