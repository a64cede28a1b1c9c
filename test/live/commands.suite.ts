/** Compares the CLI with kubectl on the same cluster. */
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { parse } from 'yaml'
import type { Cluster } from '../cluster/harness/index.ts'
import { warmCli } from '../support/warmCli.ts'
import { reportFigure } from './figures.ts'
import { diffTables, parseTable } from './kubectlTable.ts'
import { seedCluster } from './listFixtures.ts'
import { sharedCluster } from './sharedCluster.ts'

const runCli = warmCli()
/** These cover age columns, wide columns, cluster-scoped kinds and custom resources. */
const comparedKinds = [
  'pods',
  'services',
  'nodes',
  'events',
  'deployments.apps',
  'cronjobs.batch',
  'clusterroles.rbac.authorization.k8s.io',
  'lanterns.example.com',
]

let cluster: Cluster
/** Has two contexts, `first` and `second`, for the same cluster. */
let kubeconfig: string

beforeAll(async () => {
  cluster = sharedCluster()
  // Seeds the `lists` namespace. The seeded objects are named `stays` and `leaves`.
  await seedCluster(cluster)
  await cluster.load({ kind: 'configmaps', count: 510, namespace: 'pages' })
  await cluster.kubectl(['wait', '--for=condition=Available', 'deployment', '--all', '-A', '--timeout=20s'])
  kubeconfig = join(cluster.dir, 'both.kubeconfig')
  const { contexts, ...rest } = parse(await readFile(cluster.kubeconfig, 'utf8')) as {
    readonly contexts: readonly [object]
  }
  const namedContexts = ['first', 'second'].map(name => ({ ...contexts[0], name }))
  await writeFile(
    kubeconfig,
    JSON.stringify({ ...rest, contexts: namedContexts, 'current-context': 'first' }),
  )
})

const gatehouse = (...args: readonly string[]) =>
  runCli(args, { home: cluster.dir, env: { KUBECONFIG: kubeconfig } })

/** Runs `get` in both tools concurrently, so that the printed ages are close. */
async function runBoth(...args: readonly string[]) {
  const startedAt = Date.now()
  const [actual, expected] = await Promise.all([gatehouse('get', ...args), cluster.kubectl(['get', ...args])])
  expect([actual.code, actual.stderr], args.join(' ')).toEqual([0, ''])
  return { actual: actual.stdout, expected: expected.stdout, elapsedMs: Date.now() - startedAt }
}

it('prints the same header, rows and cells as kubectl get', async () => {
  const mismatches: string[] = []
  for (const kind of comparedKinds) {
    const findDifference = async () => {
      const { actual, expected, elapsedMs } = await runBoth(kind, '-A', '-o', 'wide')
      return diffTables(parseTable(actual), parseTable(expected), elapsedMs)[0]
    }
    // Controllers can change a list, such as Events, between the two requests, so try up to three times.
    const difference = (await findDifference()) && (await findDifference()) && (await findDifference())
    if (difference !== undefined) mismatches.push(`${kind}: ${difference}`)
  }
  reportFigure(
    'commands.equal',
    `${comparedKinds.length - mismatches.length}/${comparedKinds.length}`,
    'lists',
    'all',
  )
  expect(mismatches).toEqual([])
  const { actual, expected, elapsedMs } = await runBoth('pods', '-n', 'lists')
  expect(diffTables(parseTable(actual), parseTable(expected), elapsedMs)).toEqual([])
})

it('prints byte-identical output when there is no age column', async () => {
  const { actual, expected } = await runBoth('clusterroles.rbac.authorization.k8s.io')
  expect(actual).toBe(expected)
})

it.each(['configmaps', 'deployments.apps', 'lanterns.example.com'])(
  "matches kubectl's name, JSON and YAML output for %s",
  async kind => {
    const names = await runBoth(kind, '-A', '-o', 'name')
    expect(names.actual).toBe(names.expected)
    const json = await runBoth(kind, '-A', '-o', 'json')
    expect(JSON.parse(json.actual)).toEqual(JSON.parse(json.expected))
    const yaml = await runBoth(kind, '-A', '-o', 'yaml')
    expect(parse(yaml.actual, { version: '1.1' })).toEqual(parse(yaml.expected, { version: '1.1' }))
  },
)

it('selects objects by name, label, field and namespace like kubectl', async () => {
  const single = await runBoth('configmap', 'stays', '-n', 'lists', '-o', 'yaml')
  expect(parse(single.actual)).toEqual(parse(single.expected))
  for (const args of [
    ['svc', '-A', '-l', 'fixed=yes', '-o', 'name'],
    ['cm', '-A', '-l', 'fixed in (yes), set!=olive', '-o', 'name'],
    ['pods', '-A', '--field-selector', 'metadata.namespace=lists', '-o', 'name'],
  ]) {
    const { actual, expected } = await runBoth(...args)
    expect(actual.trim().split('\n').length).toBeGreaterThan(1)
    expect(actual).toBe(expected)
  }
  const multiNamespace = await gatehouse('get', 'cm', '-n', 'lists,kube-system')
  expect(new Set(parseTable(multiNamespace.stdout).rows.map(([namespace]) => namespace))).toEqual(
    new Set(['lists', 'kube-system']),
  )
})

/** Ages differ between two runs, and so does the padding after them. */
const withoutAges = (text: string): string =>
  text.replace(/ (AGE|(\d+[smh])+)\b */g, ' AGE ').replace(/ +$/gm, '')

it.each([
  'get sa -n=lists',
  '-n lists --context second get sa --no-headers',
  'get ns/default cm/stays -nlists',
  'get deploy,svc,no -n lists',
  'get po,svc',
  'get ns default absent lists',
  'get ns absent --ignore-not-found -o json',
  'get all -A -l fixed=yes -o name',
  'get api-extensions -o=name',
  'get ns -l=kubernetes.io/metadata.name=lists --show-labels --show-kind -L kubernetes.io/metadata.name,absent',
  'get ns default -A --watch=false',
  'get svc -n lists -Ao=wide --sort-by=.spec.clusterIP',
  'get cm -n pages --sort-by={.metadata.uid} --no-headers=true',
  'get ns --sort-by metadata.resourceVersion -o name',
  'get ns --sort-by .absent -o name',
  'get sa --as viewer --as-group system:masters',
  'get ns -o jsonpath={.items[*].metadata.name}',
  'get ns default lists -o jsonpath={.kind}:{.items[-1:].metadata.labels}{.absent}{..phase}',
  "get ns -o jsonpath={.items[0:4:2]['metadata.name','status.phase']}{.items[1,0].metadata.uid}",
  String.raw`get svc -A -o jsonpath={range.items[*]}{.metadata.name}{"\t"}{range.spec.ports[?(@.port>=443)]}{@}{end}{'\n'}{end}`,
  'get svc -A -o jsonpath={.items[?(@.metadata.labels.fixed!="no")].metadata.name}',
  'get ns default -o jsonpath={.metadata.managedFields[0].manager}',
  'get ns -o jsonpath={.items[99]}',
  'get ns -o jsonpath-as-json={.items[*].metadata.name}',
  'get svc -A -o custom-columns=N:.metadata.name,X:spec.ports[*].port,L:{.metadata.labels},none:.a,P:.spec.ports',
  'get po -n pages -o custom-columns=A:.metadata.name,B:.kind',
])('matches kubectl: %s', async command => {
  const args = ['--kubeconfig', kubeconfig, ...command.split(' ')]
  const [actual, expected] = await Promise.all([gatehouse(...args), cluster.kubectl(args)])
  expect(withoutAges(actual.stdout), actual.stderr + expected.stderr).toBe(withoutAges(expected.stdout))
  expect(actual.code).toBe(expected.code)
})

it('prints several contexts in one table, and a repeated context once', async () => {
  const { stdout } = await gatehouse(
    'get',
    'lanterns',
    '-A',
    '--context',
    'first',
    '--context',
    'second,first',
  )
  const { header, rows } = parseTable(stdout)
  expect(header.slice(0, 3)).toEqual(['CONTEXT', 'NAMESPACE', 'NAME'])
  expect(rows.map(([context, , name]) => `${context} ${name}`)).toEqual([
    'first leaves',
    'first stays',
    'second leaves',
    'second stays',
  ])
})

it.each([
  { args: ['get', 'unknownkind'], code: 1, error: /no resource type "unknownkind"/ },
  { args: ['get', 'pods', '--context', 'missing'], code: 2, error: /Context “missing” not found/ },
  { args: ['get', 'pods', 'absent', '-n', 'lists'], code: 1, error: /pods "absent" not found/ },
  { args: ['get', 'sa', '--as', 'viewer'], code: 1, error: /"viewer" cannot list/ },
  { args: ['--as=viewer', 'get', 'sa', '-w'], code: 1, error: /"viewer" cannot list/ },
  { args: ['get', 'pods', '-o', 'nonsense'], code: 2, error: /nonsense/ },
  { args: ['get'], code: 2, error: /kind/ },
  { args: ['get', 'pods', '--kubeconfig', '/missing/config'], code: 2, error: /config/ },
])('$args exits with code $code and prints an error', async ({ args, code, error }) => {
  const result = await gatehouse(...args)
  expect([result.stdout, result.code]).toEqual(['', code])
  expect(result.stderr).toMatch(error)
})
