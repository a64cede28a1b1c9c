/** Snapshots exported from a real cluster must show the same rows that kubectl printed. */
import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { CommandResult } from '../cluster/harness/command.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { warmCli } from '../support/warmCli.ts'
import { reportFigure } from './figures.ts'
import { diffTables, type PrintedTable, parseTable } from './kubectlTable.ts'
import { comparedKinds, kindName, seedCluster } from './listFixtures.ts'

const runCli = warmCli()
/** The server sorts FlowSchemas by precedence. An HPA without metrics keeps changing. */
const excludedKinds = new Set([
  'flowschemas.flowcontrol.apiserver.k8s.io',
  'horizontalpodautoscalers.autoscaling',
])
const kinds = comparedKinds.map(kindName).filter(kind => !excludedKinds.has(kind))
/** The kinds that `kubectl cluster-info dump` includes. */
const clusterInfoKinds = ['pods', 'services', 'nodes', 'events', 'deployments.apps']

let cluster: Cluster
let folder: string

/** The tables that kubectl printed when a snapshot was taken. */
interface Capture {
  readonly capturedAt: number
  readonly kinds: readonly string[]
  readonly tables: readonly PrintedTable[]
}
const captures = new Map<string, Capture>()

beforeAll(async () => {
  cluster = await startCluster()
  await seedCluster(cluster)
  await cluster.kubectl(['wait', '--for=condition=Available', 'deployment', '--all', '-A', '--timeout=20s'])
  await kubectl(['delete', 'horizontalpodautoscalers', '--all', '-A'])
  folder = join(cluster.dir, 'snapshots')
  await mkdir(folder)
  const kindList = [...kinds, 'namespaces'].join(',')
  await captureWhenStable('get', kinds, async () => {
    await write(
      'list.yaml',
      (await kubectl(['get', kindList, '-A', '-o', 'yaml', '--show-managed-fields'])).stdout,
    )
    const { stdout } = await kubectl(['get', kindList, '-A', '-o', 'json'])
    await write('list.json.gz', gzipSync(stdout))
    await writeInspectTree(stdout)
  })
  await captureWhenStable('cluster-info', clusterInfoKinds, async () => {
    await kubectl(['cluster-info', 'dump', '-A', '--output-directory', join(folder, 'tree')])
    await write('stream.txt', (await kubectl(['cluster-info', 'dump', '-A', '-o', 'yaml'])).stdout)
  })
}, 240_000)
afterAll(() => cluster?.stop())

async function kubectl(args: readonly string[]): Promise<CommandResult> {
  const result = await cluster.kubectl(args)
  expect(result.code, `kubectl ${args.join(' ')}: ${result.stderr}`).toBe(0)
  return result
}

const buildGetArgs = (kindNames: readonly string[]): string[] => [
  'get',
  kindNames.join(','),
  '-A',
  '-o',
  'wide',
]
const parseTables = (output: string): PrintedTable[] =>
  output.split('\n\n').map(parseTable).map(withoutEmptyNamespace)

/** Among namespaced kinds, kubectl gives a cluster-scoped kind an empty NAMESPACE column. */
function withoutEmptyNamespace({ header, rows }: PrintedTable): PrintedTable {
  const start = header[0] === 'NAMESPACE' && rows.every(([namespace]) => namespace === '') ? 1 : 0
  return { header: header.slice(start), rows: rows.map(row => row.slice(start)) }
}

/** Returns the first difference in each table. */
function findDifferences(
  actual: readonly PrintedTable[],
  expected: readonly PrintedTable[],
  ageToleranceMs: number,
): string[] {
  return Array.from({ length: Math.max(actual.length, expected.length) }, (_, index) =>
    diffTables(actual[index] ?? emptyTable, expected[index] ?? emptyTable, ageToleranceMs).slice(0, 1),
  ).flat()
}

/** Repeats the export until the cluster does not change while it runs. */
async function captureWhenStable(
  name: string,
  kindNames: readonly string[],
  exportSnapshot: () => Promise<void>,
): Promise<void> {
  const fetchTables = async () => parseTables((await kubectl(buildGetArgs(kindNames))).stdout)
  let before = await fetchTables()
  for (let attempt = 0; attempt < 10; attempt++) {
    const capturedAt = Date.now()
    await exportSnapshot()
    const tables = await fetchTables()
    captures.set(name, { capturedAt, kinds: kindNames, tables })
    if (findDifferences(tables, before, Date.now() - capturedAt + 60_000).length === 0) return
    before = tables
  }
  throw new Error(`the cluster kept changing during the export (${name})`)
}

const emptyTable: PrintedTable = { header: [], rows: [] }

async function write(name: string, content: string | Uint8Array): Promise<void> {
  const file = join(folder, name)
  await mkdir(dirname(file), { recursive: true })
  await writeFile(file, content)
}

/** Writes the objects in the directory layout of `oc adm inspect`. */
async function writeInspectTree(list: string): Promise<void> {
  const { items } = JSON.parse(list) as {
    readonly items: readonly {
      readonly apiVersion: string
      readonly kind: string
      readonly metadata: { readonly name: string; readonly namespace?: string }
    }[]
  }
  for (const item of items) {
    const { name, namespace } = item.metadata
    const group = item.apiVersion.includes('/') ? item.apiVersion.replace(/\/.*/, '') : 'core'
    const scope = namespace === undefined ? 'cluster-scoped-resources' : join('namespaces', namespace)
    const file = `${name.replaceAll(':', '-')}.yaml`
    await write(
      join('must-gather', scope, group, item.kind.toLowerCase(), file),
      `---\n${JSON.stringify(item)}\n`,
    )
  }
}

it.each([
  ['kubectl get -o yaml', 'yaml', 'list.yaml', 'get'],
  ['kubectl get -o json, compressed', 'json', 'list.json.gz', 'get'],
  ['a must-gather', 'must-gather', 'must-gather', 'get'],
  ['kubectl cluster-info dump in a folder', 'tree', 'tree', 'cluster-info'],
  ['kubectl cluster-info dump in one stream', 'stream', 'stream.txt', 'cluster-info'],
])('prints the same tables as kubectl from %s', async (_title, id, path, captureName) => {
  const { capturedAt, kinds: capturedKinds, tables } = captures.get(captureName) as Capture
  const args = [...buildGetArgs(capturedKinds), '--snapshot', join(folder, path)]
  const { code, stdout, stderr } = await runCli(args, { home: cluster.dir })
  expect([code, stderr]).toEqual([0, ''])
  const mismatches = findDifferences(parseTables(stdout), tables, Date.now() - capturedAt)
  reportFigure(
    `snapshot.equal.${id}`,
    `${tables.length - mismatches.length}/${tables.length}`,
    'lists',
    'all',
  )
  reportFigure(`snapshot.equal.${id}.rows`, tables.flatMap(({ rows }) => rows).length, 'rows', 'report')
  expect(mismatches).toEqual([])
  expect(tables).toHaveLength(capturedKinds.length)
})
