// Who may import whom: docs/architecture.md has the picture and the reasons.
import { readdirSync } from 'node:fs'

const only = (name, from, allowed, comment) => ({
  name,
  comment,
  severity: 'error',
  from: { path: from },
  to: { path: '^(main|renderer|preload|shared|build|test)/', pathNot: [allowed, '^test/support/'] },
})
const never = (name, from, to, comment) => ({ name, comment, severity: 'error', from, to: { path: to } })
const inMain = (folder, ...lower) =>
  only(
    `main-${folder.replace(/\W/g, '-')}`,
    `^main/${folder}/`,
    `^(shared/|main/(settings|diagnostics|workers|opa|${[folder, ...lower].join('|')})/)`,
    'arrows in main point down only; siblings meet in engine.ts',
  )
const inShared = (folder, ...lower) =>
  only(
    `shared-${folder}`,
    `^shared/${folder}/`,
    `^shared/(${[folder, ...lower].join('|')})/`,
    'errors, kube, flow, words ← kinds, printing, diff, cel ← manifest, admission ← apply, ipc ← logs',
  )
const inRenderer = (folder, ...lower) =>
  only(
    `renderer-${folder}`,
    `^renderer/${folder}/`,
    `^(shared/|renderer/(${[folder, ...lower].join('|')})/)`,
    'index → shell → domain folders → table, yaml, diff, live → bridge; ui imports shared only',
  )

const base = ['errors', 'kube', 'flow', 'words']
const rendererBase = [
  'table',
  'charts',
  'graph',
  'problems',
  'parts',
  'yaml',
  'diff',
  'panels',
  'routing',
  'keys',
  'live',
  'ui',
]
const rendererDomains = readdirSync(new URL('../renderer', import.meta.url)).filter(
  name => !name.includes('.') && ![...rendererBase, 'shell', 'bridge', 'jsx'].includes(name),
)

export default {
  forbidden: [
    { name: 'no-cycles', severity: 'error', from: {}, to: { circular: true } },
    never(
      'no-test-code',
      { path: '^(main|renderer|preload|shared)/', pathNot: '\\.test\\.tsx?$' },
      '^test/',
      'only tests import test helpers',
    ),
    { name: 'resolvable', severity: 'error', from: {}, to: { couldNotResolve: true, pathNot: '^electron$' } },
    {
      name: 'through-index',
      comment: 'a folder is imported through its index.ts',
      severity: 'error',
      from: { path: '^(main|renderer|shared)/([^/]+)/', pathNot: '\\.test\\.tsx?$' },
      to: { path: '^(main|renderer|shared)/[^/]+/', pathNot: ['^$1/$2/', '/index\\.tsx?$'] },
    },
    ...base.map(folder => inShared(folder, ...base)),
    ...['kinds', 'printing', 'diff', 'cel'].map(folder => inShared(folder, ...base)),
    ...['rbac', 'quantity'].map(folder => inShared(folder, ...base, 'cel')),
    inShared('admission', ...base, 'kinds', 'printing', 'diff', 'cel', 'rbac', 'quantity'),
    inShared('network', ...base, 'kinds', 'cel'),
    inShared('manifest', ...base, 'diff'),
    inShared('apply', ...base, 'diff', 'admission', 'manifest'),
    inShared('ipc', ...base, 'kinds', 'printing', 'diff', 'cel', 'admission', 'network', 'rbac'),
    inShared('logs', ...base, 'ipc'),
    never(
      'shared-is-pure',
      { path: '^shared/', pathNot: '\\.test\\.ts$' },
      '^(node:|electron$|react)',
      'shared needs neither Node nor DOM',
    ),
    never(
      'preload-is-thin',
      { path: '^preload/' },
      '^(main|renderer|shared/(?!ipc/))',
      'preload imports electron and shared/ipc',
    ),
    never('no-main-in-renderer', { path: '^renderer/' }, '^(main|preload)/', 'not even types'),
    never('no-renderer-in-main', { path: '^main/' }, '^(renderer|preload)/', 'not even types'),
    {
      name: 'electron-stays-home',
      severity: 'error',
      from: { path: '^(main|renderer|shared)/', pathNot: '^main/(index\\.ts|hosts/electron/)' },
      to: { path: '^electron$|node_modules/electron/' },
    },
    inMain('opa'),
    inMain('kubeconfig'),
    inMain('session', 'kubeconfig'),
    inMain('api', 'session', 'kubeconfig'),
    inMain('watch', 'api', 'session', 'kubeconfig'),
    inMain('live', 'watch', 'api', 'session', 'kubeconfig'),
    ...[
      'tables',
      'objects',
      'graph',
      'helm',
      'access',
      'network',
      'search',
      'admission',
      'overview',
      'usage',
      'events',
      'streams',
    ].map(folder => inMain(folder, 'live', 'watch', 'api', 'session', 'kubeconfig')),
    inMain('writes', 'live', 'watch', 'api', 'session', 'kubeconfig'),
    ...['operations', 'explorer', 'compare'].map(folder =>
      inMain(folder, 'writes', 'live', 'watch', 'api', 'session', 'kubeconfig'),
    ),
    only(
      'main-simulator',
      '^main/simulator/',
      '^(shared|main/simulator)/|^main/sample/index',
      'reached over HTTP only',
    ),
    only('main-sample', '^main/sample/', '^(shared|main/(sample|simulator))/', 'data for the simulator'),
    only(
      'main-snapshot',
      '^main/snapshot/',
      '^(shared|main/(snapshot|sample|simulator|workers))/',
      'reached over HTTP only',
    ),
    only(
      'main-leaves',
      '^main/(settings|diagnostics|workers)/',
      '^(shared|main/(settings|diagnostics|workers))/',
      'leaves',
    ),
    never(
      'engine-knows-no-host',
      { path: '^main/(engine\\.ts|ipc/)' },
      '^main/(hosts|cli|cli\\.ts|index\\.ts)',
      'arrows point down',
    ),
    inRenderer('ui'),
    inRenderer('jsx'),
    inRenderer('bridge'),
    inRenderer('live', 'bridge'),
    inRenderer('keys', 'live'),
    inRenderer('routing', 'live', 'bridge', 'ui'),
    inRenderer('panels', 'routing', 'live', 'bridge', 'ui'),
    inRenderer('charts', 'live', 'bridge', 'ui'),
    inRenderer('table', 'charts', 'routing', 'keys', 'live', 'bridge', 'ui'),
    inRenderer('yaml', 'keys', 'live', 'bridge', 'ui'),
    inRenderer('diff', 'ui'),
    inRenderer('graph', 'keys', 'panels', 'live', 'bridge', 'ui'),
    inRenderer('parts', 'table', 'routing', 'keys', 'live', 'bridge', 'ui'),
    inRenderer('problems', 'routing', 'live', 'bridge', 'ui'),
    ...rendererDomains.map(folder => inRenderer(folder, ...rendererBase, 'bridge')),
    {
      name: 'one-bridge',
      comment: 'only the bridge touches the transport',
      severity: 'error',
      from: { path: '^renderer/', pathNot: '^renderer/(bridge|live|shell)/' },
      to: { path: '^renderer/bridge/', pathNot: '/index\\.ts$' },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '(^|/)(dist|\\.node|test/cluster/bin)/' },
    parser: 'swc',
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.base.json' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'node', 'default', 'types'],
      extensions: ['.ts', '.tsx', '.mjs', '.js', '.json'],
    },
  },
}
