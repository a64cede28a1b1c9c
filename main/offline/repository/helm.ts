import { posix } from 'node:path'
import { type Fields, isMapping, listOf, textAt, tryParseJson } from '#shared/kube/index.ts'
import type { Build } from './build.ts'
import { copyFolder } from './buildTools.ts'
import { type FileTree, joinPath, resolveReference, type SourceFile, textOf, walk } from './fileTree.ts'
import { repositoryLimits } from './limits.ts'
import { digestOf, parseOutput, readSettings, splitDocuments, toBuiltObject } from './objects.ts'
import { BuildError } from './omissions.ts'
import type { BuiltObject } from './types.ts'

export interface ChartRequest {
  readonly tree: FileTree
  readonly folder: string
  /** Defaults to the chart's name. */
  readonly releaseName?: string
  readonly namespace: string
  /** Files or YAML texts. Later ones take precedence. */
  readonly values?: readonly (SourceFile | string)[]
  /** Leaves out the chart's own values.yaml. */
  readonly replacesDefaults?: boolean
  /** `--set` and `--set-string` flags. */
  readonly flags?: readonly string[]
  readonly skipsCrds?: boolean
}

type ChartFiles = Map<string, SourceFile | string>

export const isValuesFile = (path: string): boolean => path.includes('values') && /\.ya?ml$/.test(path)

export const isChart = (tree: FileTree, folder: string): boolean =>
  tree.find(joinPath(folder, 'Chart.yaml')) !== null

/** @throws BuildError */
export async function renderChart(build: Build, request: ChartRequest): Promise<readonly BuiltObject[]> {
  const { tree, folder, namespace, values = [], flags = [] } = request
  const chartFile = build.read(tree, joinPath(folder, 'Chart.yaml'))
  const position = { file: chartFile.displayPath, line: 1 }
  const files: ChartFiles = new Map()
  try {
    const chart = collectChart(build, tree, [folder], 'chart', files)
    if (chart.type === 'library') return []
    const digestFiles = (pattern: RegExp): string =>
      digestOf([...build.files].filter(({ path }) => pattern.test(path)).map(({ digest }) => digest))
    build.chart = {
      name: textAt(chart, 'name'),
      version: String(chart.version),
      digest: digestFiles(/(?<!\.md)$/),
      crdsDigest: digestFiles(/(?:^|(?<!templates)\/)crds\//),
    }
    if (request.replacesDefaults) files.delete('chart/values.yaml')
    const isValidated = [...files].every(([path, file]) => hasOnlyLocalSchemas(path, file))
    if (!isValidated)
      build.assumptions.push(`The values of ${folder} match its schemas, which could refer to other files.`)
    if (
      files
        .values()
        .some(file => typeof file !== 'string' && /\blookup +"|\.Capabilities\./.test(textOf(file)))
    )
      build.assumptions.push(
        `The chart ${folder} renders the same with a cluster, although it uses lookup or Capabilities.`,
      )
    for (const [index, file] of values.entries()) files.set(`values-${index}.yaml`, file)
    const output = await build.tools.helm(files, [
      `--namespace=${namespace}`,
      '--skip-tests',
      ...(request.skipsCrds ? [] : ['--include-crds']),
      ...(isValidated ? [] : ['--skip-schema-validation']),
      ...values.map((_, index) => `--values=${copyFolder}/values-${index}.yaml`),
      ...flags,
      '--',
      request.releaseName ?? textAt(chart, 'name').toLowerCase(),
      `./${copyFolder}/chart`,
    ])
    let path = ''
    return splitDocuments(output).flatMap(yaml => {
      // Only the first document of a file in `crds` names its source.
      path = /^# Source: [^/]+(\/.+)$/m.exec(yaml)?.[1] ?? path
      const template = files.get(`chart${path}`)
      const file = typeof template === 'object' ? template.displayPath : position.file
      const isChartCrd = path.includes('/crds/') && !path.includes('/templates/')
      return parseOutput(yaml).map(object => ({
        ...toBuiltObject(object, () => ({ file, line: 1, isIndirect: true })),
        isChartCrd,
      }))
    })
  } catch (error) {
    throw error instanceof BuildError
      ? new BuildError(error.code, error.message, error.position ?? position)
      : error
  }
}

/**
 * Adds a chart's files below `target`, with its `file://` dependencies, and returns its Chart.yaml.
 * @param chain the chart's folder, and then those of the charts that depend on it
 */
function collectChart(
  build: Build,
  tree: FileTree,
  chain: readonly [string, ...string[]],
  target: string,
  files: ChartFiles,
): Fields {
  const [folder] = chain
  if (chain.includes(folder, 1))
    throw new BuildError('buildFailed', `The charts form a cycle: ${chain.toReversed().join(' → ')}.`)
  if (files.size > repositoryLimits.buildFiles || chain.length > repositoryLimits.depth)
    throw new BuildError('refused', 'The chart has too many dependencies or links.')
  for (const path of walk(tree, folder, () => true)) {
    const copy = joinPath(target, posix.relative(`/${folder}`, `/${path}`))
    const entry = tree.find(path)
    if (entry?.type === 'folder') collectChart(build, tree, [entry.path, ...chain], copy, files)
    // Other values files take effect only if a delivery names them.
    else if (isValuesFile(copy) && !/^chart(?:\/charts\/[^/]+)*\/(?:values\.yaml$|templates\/)/.test(copy))
      files.set(copy, tree.read(path))
    else files.set(copy, build.read(tree, path))
  }
  const [chart = {}, requirements] = ['Chart.yaml', 'requirements.yaml'].map(name => {
    const file = files.get(`${target}/${name}`)
    return typeof file === 'object' ? readSettings(file) : undefined
  })
  for (const dependency of listOf(chart.dependencies ?? requirements?.dependencies)) {
    const name = textAt(dependency, 'name')
    const subchart = `${target}/charts/${encodeURIComponent(name).replace(/^\./, '_')}`
    if (
      files.has(`${subchart}/Chart.yaml`) ||
      files.keys().some(path => path.startsWith(`${subchart}-`) && path.endsWith('.tgz'))
    )
      continue
    const local = /^file:\/\/(.+)/.exec(textAt(dependency, 'repository'))?.[1]
    if (local === undefined)
      throw new BuildError(
        'remote',
        `The chart’s objects were not checked, because its dependency ${name} is not in the repository. Download it into the chart’s charts folder first.`,
      )
    const path = resolveReference(folder, local)
    collectChart(build, tree, [tree.find(path)?.path ?? path, ...chain], subchart, files)
  }
  return chart
}

/** Helm downloads or reads whatever a schema refers to. An archive can hide such a schema. */
function hasOnlyLocalSchemas(path: string, file: SourceFile | string): boolean {
  if (/\.tgz$/i.test(path)) return false
  if (typeof file === 'string' || !/\/values\.schema\.json$/i.test(path)) return true
  const schema = tryParseJson(textOf(file))
  const external =
    /"\$(?:ref|dynamicRef|recursiveRef)":"(?!#)|"\$schema":"(?!https?:\/\/json-schema\.org\/(?:draft-0[467]\/|draft\/(?:2019-09|2020-12)\/)?schema#?")/
  return isMapping(schema) && !external.test(JSON.stringify(schema))
}
