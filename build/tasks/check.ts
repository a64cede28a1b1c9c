// Checks types, lint, formatting, import direction, dead code and file sizes in parallel.
import { readFile } from 'node:fs/promises'
import { constants, setPriority } from 'node:os'
import { join } from 'node:path'
import { findRetiredWords } from '../retiredWords.ts'
import { root } from '../root.ts'
import { type RunResult, run, runPackage } from '../run-tool.ts'

const maxFileLines = 500

if (process.argv.includes('--low-priority')) setPriority(constants.priority.PRIORITY_LOW)

/** TypeScript checks a file again only if its content or that of a dependency has changed. */
function incrementalFlags(project: string): readonly string[] {
  return ['--incremental', '--tsBuildInfoFile', `node_modules/.cache/types/${project}.json`]
}

const quiet = { quiet: true }
const checks: Readonly<Record<string, () => Promise<RunResult>>> = {
  ...Object.fromEntries(
    ['shared', 'main', 'preload', 'renderer', 'test', 'build'].map(project => [
      `types of ${project}`,
      // The projects already run in parallel. Several threads for each would double the CPU time.
      () =>
        runPackage(
          'tsc',
          ['-p', project, '--pretty', 'false', '--singleThreaded', ...incrementalFlags(project)],
          quiet,
        ),
    ]),
  ),
  'lint and formatting': () => runPackage('biome', ['ci', '--colors=off', '--max-diagnostics=50'], quiet),
  'import direction': () =>
    runPackage(
      'depcruise',
      ['--config', 'build/dependency-rules.mjs', 'main', 'renderer', 'preload', 'shared', 'build'],
      quiet,
    ),
  'dead code': () => runPackage('knip', ['--no-progress'], quiet),
  sizes: checkSizes,
  wording: checkWording,
  names: checkNames,
  'import depth': checkImportDepth,
}

/** Runs `findErrors` on each matching file. Avoids `git grep -P`, which some Git builds do not support. */
async function scan(
  isIncluded: (name: string) => boolean,
  findErrors: (name: string, lines: readonly string[]) => readonly string[],
): Promise<RunResult> {
  const start = Date.now()
  const fileList = await run('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], quiet)
  if (fileList.code !== 0) return fileList
  const errors: string[] = []
  for (const name of fileList.output.split('\0').filter(isIncluded)) {
    const text = await readFile(join(root, name), 'utf8').catch(() => '')
    errors.push(...findErrors(name, text.split('\n')))
  }
  return {
    code: errors.length === 0 ? 0 : 1,
    output: errors.join('\n'),
    seconds: (Date.now() - start) / 1000,
  }
}

function checkSizes(): Promise<RunResult> {
  return scan(
    name => /\.(ts|tsx|mjs|css|go)$/.test(name),
    (name, { length }) =>
      length > maxFileLines ? [`${name} has ${length} lines. The limit is ${maxFileLines}.`] : [],
  )
}

/** Rejects phrases and stray editing marks in messages and docs. Comments are not checked. */
function checkWording(): Promise<RunResult> {
  const bannedPattern =
    /\b(anew|mistake of (ours|Gatehouse)|cannot be told|is said|[Ww]hoever|[Nn]obody)\b|[⏎␤]/
  const withoutComment = (line: string): string => line.replace(/^\s*(\/?\*|\{\/\*).*|\/\/.*/, '')
  return scan(
    name =>
      /^(main\/|renderer\/|shared\/|docs\/|README\.md$)/.test(name) && !/\.(test\.tsx?|css|png)$/.test(name),
    (name, lines) =>
      lines.flatMap((line, index) =>
        bannedPattern.test(withoutComment(line)) ? [`${name}:${index + 1}:${line}`] : [],
      ),
  )
}

function checkNames(): Promise<RunResult> {
  const exemptFiles = /^test\/(compat|cases)\/|^build\/retiredWords|\/releasedJson\./
  return scan(
    name => /\.(ts|tsx|mjs|go)$/.test(name) && !exemptFiles.test(name),
    (name, lines) =>
      lines.flatMap((line, index) => findRetiredWords(line).map(error => `${name}:${index + 1}: ${error}`)),
  )
}

function checkImportDepth(): Promise<RunResult> {
  const deepImport = /(from |import[ (])'(\.\.\/){3}/
  return scan(
    name => /^(main|renderer|preload|shared)\/.*\.tsx?$/.test(name),
    (name, lines) =>
      lines.filter(line => deepImport.test(line)).map(line => `${name}: use a # import instead of ${line}`),
  )
}

const results = await Promise.all(
  Object.entries(checks).map(async ([name, check]) => ({ name, result: await check() })),
)
for (const { name, result } of results) {
  console.log(`${result.code === 0 ? 'ok    ' : 'FAILED'} ${name} (${result.seconds.toFixed(1)} s)`)
  if (result.code !== 0) console.log(result.output.trim().slice(0, 12_000))
}
process.exit(results.every(({ result }) => result.code === 0) ? 0 : 1)
