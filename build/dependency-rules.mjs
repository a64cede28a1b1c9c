// Import rules for dependency-cruiser. docs/development/architecture.md explains the layers.
import { globSync } from 'node:fs'
import { dirname, join } from 'node:path'

/**
 * The subfolders of each folder, from the lowest layer to the highest. A subfolder may import only lower
 * layers, so names in one layer cannot import each other. Unlisted subfolders form the top layer.
 */
const layers = {
  main: ['platform', 'cluster offline', 'features', 'engine', 'hosts', 'cli'],
  'main/platform': ['files programs', 'settings workers'],
  'main/cluster': [
    'kubeconfig',
    'session',
    'api',
    'watch channels',
    'live',
    'model',
    'diagnosis',
    'forecast',
  ],
  'main/offline': ['simulator', 'repository sample', 'snapshot'],
  'main/features': ['writes'],
  'main/features/resources': [],
  renderer: ['platform', 'routing', 'components', 'features', 'shell'],
  'renderer/platform': ['bridge jsx', 'live', 'keys'],
  'renderer/components': [
    'ui',
    'cel',
    'charts diff panels yaml',
    'graph problems table',
    'matrix view',
    'applications upgrade',
    'forecast',
  ],
  'renderer/features': [],
  shared: [
    'errors text',
    'async ip kube',
    'commands overlay quantity secrets',
    'diff kinds printing rbac',
    'cel changes manifest network scheduling',
    'apiserver',
    'admission gitops',
    'policy',
    'drift',
    'ipc',
    'logs',
  ],
  'shared/apiserver': [
    'go lifecycle request',
    'patch',
    'defaults',
    'schema',
    'validation',
    'apply crd plugins warnings',
  ],
  'shared/admission': [
    'findings',
    'model',
    'matching validation',
    'evaluation',
    'engines inventory',
    'health trace',
  ],
  'shared/policy': ['audit', 'catalog', 'findings', 'authoring playground rollout tests'],
}

const source = '^(main|renderer|preload|shared)/'
const tests = '\\.test\\.tsx?$'
const forbid = (name, from, to) => ({ name, severity: 'error', from, to })

function layerRules(folder, folderLayers) {
  const names = folderLayers.map(layer => layer.replaceAll(' ', '|'))
  return [...names, '[^/]+'].map((layer, index) => {
    const dependencies = names.slice(0, index).map(name => `^${folder}/(${name})/`)
    return forbid(
      `layers-of-${folder}`,
      { path: `^${folder}/(${layer})/`, pathNot: [tests, ...dependencies] },
      { path: `^${folder}/`, pathNot: [`^${folder}/$1/`, ...dependencies] },
    )
  })
}

const foldersWithIndex = globSync(
  Object.keys(layers).map(folder => `${folder}/*/index.ts`),
  { cwd: join(import.meta.dirname, '..') },
).map(file => dirname(file).replaceAll('\\', '/'))

export default {
  forbidden: [
    forbid('no-cycles', {}, { circular: true }),
    forbid('resolvable', {}, { couldNotResolve: true, pathNot: '^electron$' }),
    forbid('no-test-code', { path: source, pathNot: tests }, { path: '^(test|build)/' }),
    forbid('processes-share-only-shared', { path: source }, { path: source, pathNot: '^($1|shared)/' }),
    forbid('shared-is-pure', { path: '^shared/', pathNot: tests }, { path: '^(node:|electron$|react)' }),
    forbid(
      'diagnosis-rules-read-only-the-model',
      { path: '^main/cluster/diagnosis/rules/', pathNot: tests },
      { pathNot: '^(shared|main/cluster/(model|diagnosis/rules))/' },
    ),
    forbid(
      'forecast-rules-read-only-the-model',
      { path: '^main/cluster/forecast/rules/', pathNot: tests },
      { pathNot: '^(shared|main/cluster/(model|diagnosis|forecast/rules))/' },
    ),
    forbid('preload-imports-only-ipc', { path: '^preload/' }, { path: '^shared/(?!ipc/)' }),
    forbid(
      'offline-is-reached-over-http',
      { path: '^main/features/', pathNot: tests },
      { path: '^main/offline/' },
    ),
    forbid(
      'ui-has-no-app-state',
      { path: '^renderer/components/ui/' },
      { path: '^renderer/(platform|routing)/' },
    ),
    forbid(
      'electron-only-in-its-host',
      { path: '^(main|renderer|shared)/', pathNot: '^main/(index\\.ts|hosts/electron/)' },
      { path: '^electron$|node_modules/electron/' },
    ),
    ...Object.entries(layers).flatMap(([folder, folderLayers]) => layerRules(folder, folderLayers)),
    ...foldersWithIndex.map(folder =>
      forbid(
        'import-through-index',
        { path: `${source}[^/]+/`, pathNot: [tests, `^${folder}/`] },
        { path: `^${folder}/`, pathNot: '/index\\.tsx?$' },
      ),
    ),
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
