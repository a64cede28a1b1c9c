/** Finds, reads and runs policy test suites. */

import { readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve, sep } from 'node:path'
import { getBuiltInResources, getBuiltInSchema } from '#main/offline/simulator/catalog/builtIn.ts'
import type { Opa } from '#main/platform/opa/opa.ts'
import type { RegoResult } from '#shared/admission/engines/model.ts'
import { errorMessage } from '#shared/errors/index.ts'
import { findKindCaseError } from '#shared/kinds/index.ts'
import type { Fields } from '#shared/kube/index.ts'
import { decodeText } from '#shared/manifest/encoding.ts'
import { manifestLimits } from '#shared/manifest/limits.ts'
import { readObjects } from '#shared/manifest/objects.ts'
import { findPathPosition } from '#shared/manifest/pathRange.ts'
import { readSuite } from '#shared/policy/tests/read.ts'
import {
  type BuiltIns,
  type CaseResult,
  type Suite,
  SuiteError,
  type Validation,
} from '#shared/policy/tests/suite.ts'
import { UsageError } from './exit.ts'
import { getToolCallLimits } from './toolCall.ts'

export interface Diagnostic {
  readonly file: string
  readonly line: number
  readonly message: string
}

export interface TestResult extends Diagnostic {
  readonly name: string
  readonly outcome: CaseResult['outcome']
}

export interface TestReport {
  readonly results: readonly TestResult[]
  /** Suites that could not be read. */
  readonly errors: readonly Diagnostic[]
  /** Validations that never failed in any test. */
  readonly untested: readonly (Validation & { readonly file: string })[]
}

const manifestPattern = /\.(ya?ml|json)$/i
const suiteNamePattern = /^(kyverno-test|suite|gatehouse-test)\.ya?ml$/i
const apiVersionPattern = /^\W*apiVersion\W+(cli\.kyverno\.io|test\.gatekeeper\.sh|gatehouse)\//m
const kindPattern = /^["']?kind\W+(Test|Suite|PolicyTest)\b/im
const topLevelApiVersionPattern = /^["']?apiVersion\W+(cli\.kyverno\.io|test\.gatekeeper\.sh|gatehouse)\//m
/** The inputs of Kyverno tests. `Value` is tolerated as a spelling of `Values`. */
const kyvernoInputPattern = /^["']?kind\W+(Values?|UserInfo|Context|ClusterResource)\b/m

/** Also true for a misspelled kind, so that it is reported instead of skipped. */
function hasSuiteApiVersion(document: string): boolean {
  const group = topLevelApiVersionPattern.exec(document)?.[1]
  return group !== undefined && !(group === 'cli.kyverno.io' && kyvernoInputPattern.test(document))
}

/** Recognizes a suite whose `apiVersion` is missing or misspelled. */
function hasSuiteFields(document: string): boolean {
  const hasKey = (key: string): boolean => new RegExp(`^["']?${key}["']?:`, 'm').test(document)
  return (hasKey('policies') && hasKey('results')) || (kindPattern.test(document) && hasKey('tests'))
}

function readText(file: string): string {
  const stats = statSync(file)
  if (!stats.isFile()) throw new Error('it is not a regular file')
  if (stats.size > manifestLimits.bytes) throw new Error(`it is larger than ${manifestLimits.bytes / 1e6} MB`)
  return decodeText(readFileSync(file)).text
}

const describeError = (error: unknown): string =>
  (error as NodeJS.ErrnoException).code === 'ENOENT'
    ? 'it does not exist'
    : errorMessage(error).replace(/\.$/, '')

function isSuite(file: string): boolean {
  if (suiteNamePattern.test(basename(file))) return true
  if (!/\.ya?ml$/i.test(file)) return false
  try {
    const text = readText(file)
    return (
      (apiVersionPattern.test(text) && kindPattern.test(text)) ||
      text.split(/^---/m).some(document => hasSuiteApiVersion(document) || hasSuiteFields(document))
    )
  } catch {
    return false // A suite that needs this file reports the problem.
  }
}

/** Includes hidden folders, because Kyverno's tests are usually in `.kyverno-test`. */
function findSuitesInFolder(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap(entry => {
    const path = join(folder, entry.name)
    if (entry.isDirectory())
      return ['.git', 'node_modules'].includes(entry.name) ? [] : findSuitesInFolder(path)
    return isSuite(path) ? [path] : []
  })
}

/** @throws UsageError for a path that cannot be read or has no suites */
export function findSuites(paths: readonly string[]): readonly string[] {
  const files = paths.flatMap(path => {
    let suites: readonly string[]
    try {
      suites = statSync(path).isDirectory() ? findSuitesInFolder(path).toSorted() : [path]
    } catch (error) {
      throw new UsageError(`Cannot read ${path}: ${describeError(error)}.`)
    }
    if (suites.length === 0)
      throw new UsageError(`${path} contains no Kyverno test, gator suite or PolicyTest.`)
    return suites
  })
  return [...new Map(files.map(file => [resolve(file), file])).values()]
}

function createLoader(suiteFile: string): (file: string, path: SuiteError['path']) => readonly Fields[] {
  const cache = new Map<string, readonly Fields[]>()
  const read = (file: string): readonly Fields[] => {
    const parsed = readObjects(readText(file))
    if (!parsed.ok) throw new Error(`${basename(file)}:${parsed.line}: ${parsed.message}`)
    for (const { object, line } of parsed.objects) {
      const error = findKindCaseError(object)
      if (error !== undefined) throw new Error(`${basename(file)}:${line}: ${error}`)
    }
    return parsed.objects.map(({ object }) => object)
  }
  return (file, path) => {
    if (/^https?:\/\//.test(file))
      throw new SuiteError(path, `Cannot read ${file}: Gatehouse does not download URLs.`)
    const fullPath = resolve(dirname(suiteFile), file)
    // In a tool call, the working folder holds the caller's files and nothing else.
    if (getToolCallLimits() && !`${fullPath}${sep}`.startsWith(`${process.cwd()}${sep}`))
      throw new SuiteError(path, `Cannot read ${file}: it is not one of the given files.`)
    try {
      const names = statSync(fullPath).isDirectory()
        ? readdirSync(fullPath)
            .sort()
            .filter(name => manifestPattern.test(name))
        : ['']
      const objects = cache.get(fullPath) ?? names.flatMap(name => read(join(fullPath, name)))
      cache.set(fullPath, objects)
      return objects
    } catch (error) {
      throw new SuiteError(path, `Cannot read ${file}: ${describeError(error)}.`)
    }
  }
}

interface LoadedSuite extends Suite {
  readonly file: string
  lineOf(path: SuiteError['path']): number
}

function loadSuites(file: string, builtIns: BuiltIns, errors: Diagnostic[]): readonly LoadedSuite[] {
  const fail = (line: number, message: string): readonly LoadedSuite[] => {
    errors.push({ file, line, message })
    return []
  }
  let text: string
  try {
    text = readText(file)
  } catch (error) {
    return fail(1, `Cannot read the file: ${describeError(error)}.`)
  }
  const parsed = readObjects(text)
  if (!parsed.ok) return fail(parsed.line, parsed.message)
  if (parsed.objects.length === 0) return fail(1, 'The file is empty.')
  const source = { builtIns, now: Date.now(), load: createLoader(file) }
  return parsed.objects.flatMap(({ object, document, path: rootPath }) => {
    const lineOf = (path: SuiteError['path']): number =>
      findPathPosition(text, document, [...rootPath, ...path]).line
    try {
      return [{ ...readSuite(object, source), file, lineOf }]
    } catch (error) {
      if (!(error instanceof SuiteError)) throw error
      return fail(lineOf(error.path), error.message)
    }
  })
}

/** Limit on reruns: a test may need Rego results once for mutation and again for validation. */
const maxRounds = 3

export async function runSuites(
  files: readonly string[],
  opa: Opa,
  signal?: AbortSignal,
): Promise<TestReport> {
  const builtIns = { resources: getBuiltInResources(), schema: getBuiltInSchema }
  const errors: Diagnostic[] = []
  const suites = files.flatMap(file => loadSuites(file, builtIns, errors))
  const regoResults = new Map<string, RegoResult>()
  const getRegoResult = ({ key }: { readonly key: string }): RegoResult | undefined => regoResults.get(key)
  const runs = suites.flatMap(suite =>
    suite.cases.map(test => ({ suite, test, result: test.run(getRegoResult) })),
  )
  for (let round = 0; round < maxRounds; round += 1) {
    const pending = runs.filter(({ result }) => result.queries?.length)
    const queries = pending.flatMap(({ result }) => result.queries ?? [])
    for (const [key, regoResult] of await opa.evaluate(queries, signal)) regoResults.set(key, regoResult)
    for (const run of pending) run.result = run.test.run(getRegoResult)
  }
  const keyOf = ({ kind, policy, field, expression }: Validation): string =>
    JSON.stringify([kind, policy, field, expression])
  const untested = new Map(
    suites.flatMap(({ file, validations }) =>
      validations.map(validation => [keyOf(validation), { file, ...validation }]),
    ),
  )
  for (const { result } of runs)
    for (const validation of result.failedValidations ?? []) untested.delete(keyOf(validation))
  const results = runs.map(({ suite, test, result: { outcome, message } }) => ({
    file: suite.file,
    line: suite.lineOf(test.path),
    name: test.name,
    outcome,
    message,
  }))
  return { results, errors, untested: [...untested.values()] }
}
