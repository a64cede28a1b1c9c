// Records the contracts of a release: node test/compat/record.ts BUILT_CHECKOUT OUTPUT_FOLDER
// The script follows the newest release. Add a folder for each release. Never overwrite an earlier recording.
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Plan } from '../../shared/ipc/index.ts'
import type { ObjectRef } from '../../shared/kube/index.ts'
import { connectClient } from '../client/index.ts'
import { startCluster } from '../cluster/harness/index.ts'
import { startApp } from '../e2e/app.ts'
import { observe } from './observe.ts'
import { readDriftFingerprints } from './observeDrift.ts'
import { observeMcp } from './observeMcp.ts'
import { recordTimeline } from './recordTimeline.ts'

const [checkout = '', output = ''] = process.argv.slice(2)
const cli = resolve(checkout, 'dist/main/cli.js')
const home = await mkdtemp(join(tmpdir(), 'gatehouse-compat-'))
const load = (file: string) => import(pathToFileURL(resolve(checkout, file)).href)
const save = (name: string, value: unknown) =>
  writeFile(join(output, name), `${JSON.stringify(value, null, 2)}\n`)
await mkdir(output)

const twoClusters = '--snapshot staging.yaml --snapshot production.yaml --assume-complete'
const commands = [
  ...['serve', 'contexts', 'get', 'diff', 'apply', 'trace', 'audit', 'findings', 'explain'].map(
    name => `${name} --help`,
  ),
  ...['health', 'tree', 'search', 'test', 'who-can', 'network'].map(name => `${name} --help`),
  ...['problems', 'why', 'check-upgrade', 'drift', 'timeline', 'report', 'mcp'].map(name => `${name} --help`),
  '--version',
  'unknown-command',
  'serve --port 70000',
  'contexts --kubeconfig kubeconfig.yaml -o json',
  'get cm --snapshot configmap.yaml -n default,shop -o json',
  'get cm greeting --snapshot configmap.yaml --snapshot pod.yaml -n default -o json',
  'get deploy web -n shop -o name',
  'get cm missing',
  'get unknown-kind',
  'get cm --context missing',
  'diff -f configmap.yaml',
  'diff -f invalid.yaml',
  'apply -f configmap.yaml --yes --force-conflicts --field-manager ci',
  'apply -f configmap.yaml',
  'apply -f invalid.yaml --dry-run server',
  'trace --dry-run -f configmap.yaml -o json',
  'trace -f two.yaml -o json',
  'trace -f pod.yaml --as dev --as-group system:masters --assume-webhooks allow --all -o json',
  'trace -f configmap.yaml --operation update --old configmap.yaml -o json',
  'trace -f pod.yaml --snapshot policy.yaml configmap.yaml -o json',
  'trace -f missing.yaml',
  'audit -f policy.yaml --fail-on error -o json',
  'audit -n shop,payments -o sarif',
  'audit -f policy.yaml -o csv',
  'findings --fail-on high -o json',
  'findings -o sarif',
  'findings --snapshot configmap.yaml --fail-on high',
  'explain deployment.spec.strategy --api-version apps/v1 --recursive',
  'explain deployment.missing',
  'health -A -o json',
  'health -f pod.yaml -o json',
  'tree deploy/web -n shop -o json',
  'tree deploy/missing -n shop',
  'search web -o json',
  'search no-such-name',
  'test policy-test.yaml -o json',
  'test missing.yaml',
  'who-can get secrets -n shop -o json',
  'network -o json',
  'network --from shop/deploy/web --to shop/deploy/cart --port 80 -o json',
  'trace -f configmap.yaml --snapshot policy.yaml --assume-complete --fail-on-pods -o json',
  'audit --fail-on error --fail-on-engines -o json',
  'findings --include access network -o json',
  'problems -o json',
  'problems --snapshot configmap.yaml --assume-complete -o json',
  'why unrecognized -o json',
  'check-upgrade --to 1.37 -o json',
  'check-upgrade -f crd.yaml --snapshot staging.yaml --assume-complete -o json',
  'check-upgrade -f crd.yaml --snapshot staging.yaml --assume-complete -o sarif',
  ...['json', 'csv', 'markdown'].map(format => `drift ${twoClusters} -o ${format}`),
  `report ${twoClusters} -o html`,
  'timeline --snapshot staging.yaml --assume-complete --since 7d -o json',
  'timeline --since soon',
  ...['sarif', 'github', 'markdown'].map(
    format => `trace -f configmap.yaml --snapshot policy.yaml --assume-complete -o ${format}`,
  ),
]
const observed = []
for (const command of commands) observed.push({ command, ...(await observe(command, { home, cli })) })
await save('commands.json', observed)
await save('mcp.json', await observeMcp(home, cli))
await save('findingIds.json', (await load('shared/admission/findings/ids.ts')).findingIds)

const { urlFor, formatAddress, parseAddress } = await load('renderer/routing/address.ts')
const context = 'sample'
const refTo = (resource: string, namespace: string, name: string, group = ''): ObjectRef => ({
  resource: { group, version: 'v1', resource },
  namespace,
  name,
})
const web = refTo('deployments', 'shop', 'web', 'apps')
const text = await readFile(join(import.meta.dirname, 'inputs/configmap.yaml'), 'utf8')
const question = {
  ...web,
  operation: 'UPDATE',
  object: { type: 'stored' },
  user: { username: 'dev', groups: ['team'] },
}
const addresses: string[] = [
  urlFor.contexts(),
  urlFor.settings(),
  urlFor.diagnostics(),
  urlFor.context('/home/user/.kube/config#arn:aws:eks/prod'),
  ...['overview', 'policies', 'webhooks', 'events', 'usage', 'drafts', 'journal', 'fleet'].map(view =>
    urlFor.view(context, view),
  ),
  urlFor.findings(context, 'key'),
  urlFor.edit(context, 'id'),
  urlFor.explorer(context, {
    tab: 'schema',
    kind: 'apps/v1/Deployment',
    path: 'spec',
    operation: 'listCoreV1Node',
  }),
  urlFor.compare(context, {
    before: { context, ref: web },
    after: { context, ref: { ...web, name: 'cart' } },
  }),
  urlFor.compare(context, {
    tab: 'manifests',
    path: '~/manifests',
    other: 'prod',
    kind: 'apps/deployments',
  }),
  urlFor.logs(context, { type: 'object', ref: web }),
  urlFor.logs(context, { type: 'selector', namespace: 'shop', labelSelector: 'app=web' }),
  urlFor.audit(context, { policies: ['no-data'], namespaces: ['shop'] }),
  urlFor.playground(context, { text: 'object.spec.replicas > 1' }, question),
  urlFor.trace(context, question).replace('/whatif', '/pipeline'),
  urlFor.trace(context, { object: { type: 'text', text }, assumeWebhooks: 'allow' }),
  urlFor.list(context, web.resource, {
    ...{
      namespaces: ['shop', 'payments'],
      filter: 'web',
      labelSelector: 'app',
      fieldSelector: 'metadata.name=web',
    },
    ...{
      sort: { column: 'Age', descending: true },
      isWide: true,
      hidden: ['Ready'],
      merged: ['prod'],
      row: 3,
    },
  }),
  urlFor.object(context, refTo('namespaces', '', 'shop')),
  urlFor.object(context, web, 'yaml'),
  urlFor.object(context, web, 'map'),
  urlFor.settings('shortcuts'),
  urlFor.map(context),
  urlFor.map(context, 'shop', 'web'),
  urlFor.helm(context),
  urlFor.helm(context, 'shop', 'web', 'values'),
  formatAddress({ view: 'coverage', context, namespace: 'shop' }),
  formatAddress({ view: 'apis', context, name: 'widgets.example.test' }),
  formatAddress({ view: 'upgrade', context, to: '1.37' }),
  formatAddress({ view: 'timeline', context, since: '6h', problem: 'id' }),
  urlFor.drift({ reference: context, contexts: ['staging', 'prod'], item: 'id', column: 'prod' }),
  urlFor.drift({ group: 'Europe', category: 'policy', filter: 'web', includeSame: true }),
  formatAddress({
    view: 'network',
    context,
    place: { from: 'shop/deploy/web', to: 'shop/deploy/cart', port: '80' },
  }),
  formatAddress({
    view: 'network',
    context,
    place: { tab: 'policies', cell: 'shop/payments', focus: 'shop/deploy/web' },
  }),
  urlFor.whoCan(context, web),
  urlFor.access(context, { tab: 'compare', subject: 'dev', other: 'ops', cluster: 'prod', schema: 'uid' }),
  urlFor.cause(context, {
    type: 'policy',
    selection: { policy: 'no-data', binding: 'all', rules: ['0'] },
  }),
  urlFor.cause(context, { type: 'webhook', selection: { webhook: 'a.example.com', configuration: 'a' } }),
  urlFor.cause(context, {
    type: 'object',
    ref: web,
    violation: { level: 'baseline', checks: ['hostPorts'] },
  }),
]
await save(
  'addresses.json',
  addresses.map(address => ({ address, route: parseAddress(address) })),
)

await using cluster = await startCluster()
await recordTimeline(cluster, { home, cli })
const app = await startApp({ cli, dataFolder: home, kubeconfig: cluster.kubeconfig })
const client = await connectClient(app.url)
const real = `${cluster.kubeconfig}#test-cluster`
await client.call('settings.change', { recordTimeline: false })
for (const id of [context, real]) {
  await client.call('contexts.open', { context: id })
  await client.open('resources.discovery', { context: id }).until(({ readAt }) => readAt > 0)
}
await cluster.kubectl(['run', 'web', '--image=web', '--port=8080'])
await cluster.kubectl(['wait', '--for=condition=Ready', 'pod/web'])
const ports = [{ asked: '8080', local: 0 }]
await client.call('forwards.start', {
  context: real,
  ref: refTo('pods', 'default', 'web'),
  ports,
  address: '127.0.0.1',
})

async function send({ id, confirmation }: Plan): Promise<void> {
  const { run } = await client.call('writes.send', { plan: id, typed: confirmation?.text ?? '' })
  await client.open('writes.run', { id: run }).until(({ phase }) => phase === 'done')
}
const method = { type: 'create' } as const
await send(
  await client.call('writes.plan', {
    context,
    text,
    method,
    draft: null,
    namespace: '',
    fieldValidation: 'Strict',
    leave: [],
  }),
)
const operation = { type: 'delete', propagation: null, grace: -1, preconditions: 'uid' } as const
await send(
  await client.call('operations.plan', {
    context,
    targets: [refTo('configmaps', 'default', 'greeting')],
    operation,
  }),
)
for (const draft of [{ ref: refTo('configmaps', 'shop', 'feature-flags') }, { ref: null, text }]) {
  const { id } = await client.call('writes.openDraft', { context, ...draft })
  const opened = await client.open('writes.draft', { id }).until(() => true)
  await client.call('writes.saveDraft', { id, text: `# Unsent: Grüße\n${opened.text}` })
  await client.call('writes.saveChoices', {
    id,
    choices: { name: 'replace', fieldValidation: 'Warn', namespace: 'shop' },
  })
}
const tabs = [
  urlFor.policies(context),
  urlFor.list(context, web.resource),
  urlFor.object(context, web, 'yaml'),
]
await client.call('settings.change', {
  contextAliases: { [real]: 'Zürich' },
  clusterGroups: [{ name: 'Europe', contexts: [context, real] }],
  expectedDrift: { [real]: await readDriftFingerprints(client) },
  theme: 'dark',
  rail: [context],
  tabs: { [context]: { addresses: tabs, active: 2, preview: 1 } },
  protectedIds: [context],
  protectedContexts: ['prod*'],
  confirmTyping: ['staging'],
  colours: { [context]: 3 },
  pinned: ['apps/deployments'],
  lists: { 'apps/deployments': { isWide: true, hidden: ['Age'], widths: { Name: 240 } } },
  namespaces: { [real]: ['shop'] },
  defaultNamespaces: { [context]: [] },
  snapshots: [
    { id: 'snapshot-0123456789abcdef0123', paths: ['/home/user/export.yaml'], assumeComplete: true },
  ],
  opaPath: '/opt/opa/bin/opa',
  shortcuts: { palette: ['Mod P'] },
})
client.close()
await app.stop()
await cp(join(home, 'config/gatehouse'), join(output, 'settings'), {
  recursive: true,
  filter: name => !name.endsWith('.log'),
})
const settingsFile = join(output, 'settings/settings.json')
await writeFile(
  settingsFile,
  (await readFile(settingsFile, 'utf8'))
    .replaceAll(cluster.kubeconfig, '/home/user/.kube/config')
    .replaceAll(cluster.dir, '/home/user/.kube'),
)
await rm(home, { recursive: true })
