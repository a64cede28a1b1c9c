// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Flux variables have this form.
/** Seeded Flux repositories, each with two commits. */
import { posix } from 'node:path'
import { stringify } from 'yaml'
import type { KubeObject } from '#shared/kube/index.ts'
import { pick, seededRandom } from '#test/support/random.ts'
import type { RepositoryFiles } from '#test/support/repository.ts'
import { type App, edgeCases } from './edgeCases.ts'
import {
  gitRepository,
  kustomization,
  manifest,
  marked,
  namespaceObject,
  settings,
  widget,
  workload,
} from './manifests.ts'

export interface GeneratedRepository {
  /** Has its Kustomizations and its source. */
  readonly namespace: string
  /** The Kustomization that deploys itself and the others. */
  readonly root: KubeObject
  readonly commits: readonly RepositoryFiles[]
}

type Random = () => number

const repositoryCount = 32
const texts = ['eu-west-1', 'Shop.Example.com', 'a/b/c.tar.gz', 'élan vital', 'aaa', 'two\nlines', '']
const scalars = [
  '8',
  '1.10',
  '010',
  '0x1F',
  '1e3',
  '1_000',
  'true',
  'yes',
  'off',
  'null',
  '',
  '"8"',
  '[a, 1]',
  '{a: b}',
  '2024-01-02',
  '1:30',
  'a #b',
]
const operators =
  '| ^ ^^ , ,, :2 :2:3 :0:99 :99 #*. ##*. #*/ ##*/ #? %.* %%.* %/* %%a* /a/X //a/X //a/ /#a/X /%a/X /#a/ //\\//- //./${ZONE} =d :=d :-d :?d :+d :=${ZONE} :-a-${ZONE}-b'
    .replace('|', '')
    .split(' ')
const expressions = [
  ...operators.map(operator => `\${TEXT${operator}}`),
  '${#TEXT}',
  '$TEXT',
  '$${TEXT}',
  '$$$${TEXT}',
  '$$',
  '$(TEXT)',
  '\\\\${ZONE}\\/',
  '${UNSET:=a b}',
  '${UNSET:-$$}',
  '${UNSET:+d}',
  'line\n${ZONE}\n',
]
const options = [
  'prune=disabled',
  'prune=Disabled',
  'reconcile=disabled',
  'ssa=Ignore',
  'ssa=IfNotPresent',
  'ssa=Merge',
  'substitute=disabled',
  'force=enabled',
]
const images = [
  { newTag: '2' },
  { newTag: '1.10' },
  { newName: 'mirror.invalid/app' },
  { digest: `sha256:${'a'.repeat(64)}` },
  { newName: 'other', newTag: 'v3' },
]

const someFields = (random: Random, fields: object): object =>
  Object.fromEntries(Object.entries(fields).filter(() => random() < 0.45))
const jsonPatch = (target: object, path: string, value: unknown): object => ({
  target,
  patch: JSON.stringify([{ op: 'add', path, value }]),
})
const delayPatch = (seconds: number): object =>
  jsonPatch({ kind: 'Deployment' }, '/spec/minReadySeconds', seconds)

function generateSpec(random: Random, namespace: string): object {
  const mergePatch = JSON.stringify(
    manifest('apps/v1', 'Deployment', '', 'any', {
      spec: { template: { spec: { containers: [{ name: 'proxy', image: 'app' }] } } },
    }),
  )
  return someFields(random, {
    targetNamespace: pick(random, [namespace, `${namespace}-target`]),
    namePrefix: pick(random, ['eu-', 'us-']),
    nameSuffix: pick(random, ['-blue', '-2']),
    images: [{ name: 'app', ...pick(random, images) }],
    patches: [pick(random, [delayPatch(3), { target: { kind: 'Deployment' }, patch: mergePatch }])],
    components: ['../../components/extra'],
    commonMetadata: { labels: { team: 'flux' }, ...someFields(random, { annotations: { note: '${ZONE}' } }) },
    prune: random() < 0.5,
    deletionPolicy: pick(random, ['MirrorPrune', 'Delete', 'Orphan']),
  })
}

function generateVariables(random: Random): object {
  return {
    substitute: {
      SCALAR: pick(random, scalars),
      REPLICAS: '0',
      ...someFields(random, { TEXT: pick(random, texts), ZONE: 'inline' }),
    },
    substituteFrom: [
      { kind: 'ConfigMap', name: 'variables' },
      { kind: 'ConfigMap', name: pick(random, ['overrides', 'missing']), optional: true },
    ],
  }
}

function generateApp(random: Random, namespace: string, name: string): App {
  const hasVariables = random() < 0.75
  const values = Array.from({ length: 12 }, () => `x${pick(random, expressions)}x`)
  const main = [
    workload(
      namespace,
      name,
      { envFrom: [{ configMapRef: { name: `${name}-env` } }], ports: [{ containerPort: 80 }] },
      hasVariables ? '${REPLICAS}' : 0,
    ),
    widget(namespace, name, { scalar: '${SCALAR}', values }),
  ]
  const extras = [
    marked(
      settings(namespace, name, { key: '${ZONE}' }),
      pick(random, options),
      pick(random, ['labels', 'annotations'] as const),
    ),
    pick(random, [
      manifest('v1', 'ServiceAccount', namespace, name),
      manifest('v1', 'Service', namespace, name, {
        spec: { clusterIP: 'None', ports: [{ port: 80, targetPort: 80 }] },
      }),
      manifest('rbac.authorization.k8s.io/v1', 'ClusterRole', '', `${namespace}-${name}`),
    ]),
  ]
  const own = (resources: readonly string[]): object => ({
    resources,
    ...someFields(random, {
      namespace,
      namePrefix: 'own-',
      labels: [{ pairs: { team: 'own' }, includeTemplates: true }],
      images: [{ name: 'app', ...pick(random, images) }],
      patches: [delayPatch(1)],
      configMapGenerator: [{ name: `${name}-env`, namespace, literals: ['zone=${ZONE}'] }],
      secretGenerator: [{ name, namespace, literals: ['key=example'] }],
    }),
  })
  const [names, base] = [['main.yaml', 'more/extras.yml'], `../../base/${name}`]
  const [folder, layout] = pick<readonly [string, RepositoryFiles]>(random, [
    ['.', {}],
    ['.', { [pick(random, ['kustomization.yaml', 'kustomization.yml', 'Kustomization'])]: own(names) }],
    ['sub', { 'sub/kustomization.yaml': own(names), 'sub/unlisted.yaml': settings(namespace, 'unlisted') }],
    [base, { 'kustomization.yaml': own([base]), [`${base}/kustomization.yaml`]: { resources: names } }],
    [base, { 'kustomization.yaml': own(names.map(file => `${base}/${file}`)) }],
  ])
  return {
    files: { ...layout, [`${folder}/main.yaml`]: main, [`${folder}/more/extras.yml`]: extras },
    spec: {
      ...generateSpec(random, namespace),
      ...(hasVariables && { postBuild: generateVariables(random) }),
    },
    next: pick(random, [
      null,
      { files: { [`${folder}/more/extras.yml`]: settings(namespace, `${name}-new`) } },
      { spec: generateSpec(random, namespace) },
      { spec: { postBuild: generateVariables(random) } },
    ]),
  }
}

function toFiles(namespace: string, name: string, { files, spec }: App): RepositoryFiles {
  return {
    // Without the dependency, a child could build the new commit with its old spec.
    [`clusters/main/${name}.yaml`]: stringify(
      kustomization(namespace, name, {
        dependsOn: [{ name: 'root' }],
        ...spec,
      }),
      { defaultStringType: 'QUOTE_DOUBLE', defaultKeyType: 'PLAIN', lineWidth: 0 },
    ),
    ...Object.fromEntries(
      Object.entries(files).map(([path, file]) => [posix.join('apps', name, path), file]),
    ),
  }
}

function generateRepository(random: Random, index: number): GeneratedRepository {
  const namespace = `repo${index}`
  const root = kustomization(namespace, 'root', {
    path: './clusters/main',
    ...someFields(random, {
      patches: [jsonPatch({ kind: 'Kustomization', name: 'web' }, '/spec/patches', [delayPatch(4)])],
    }),
  })
  const shared = {
    'clusters/main/flux-system/gotk-sync.yaml': [gitRepository(namespace), root],
    'clusters/main/shared.yaml': [
      namespaceObject(`${namespace}-target`),
      settings(namespace, 'variables', { TEXT: pick(random, texts), ZONE: 'first' }),
      settings(namespace, 'overrides', { ZONE: 'second' }),
      manifest('v1', 'Secret', namespace, 'variables', { data: { HIDDEN: btoa('example') } }),
    ],
    'components/extra/kustomization.yaml': {
      apiVersion: 'kustomize.config.k8s.io/v1alpha1',
      kind: 'Component',
      commonAnnotations: { note: 'component' },
      patches: [delayPatch(2)],
    },
  }
  const apps: readonly (readonly [string, App])[] = [
    ...['web', 'api'].map(name => [name, generateApp(random, namespace, name)] as const),
    ...Object.entries(edgeCases)
      .filter((_, position) => position % repositoryCount === index)
      .map(
        ([name, app]) =>
          [
            name,
            { ...app, spec: { targetNamespace: namespace, namePrefix: `${name}-`, ...app.spec } },
          ] as const,
      ),
  ]
  const first = apps.map(([name, app]) => toFiles(namespace, name, app))
  const second = apps.map(([name, { files, spec, next }]) =>
    next === null
      ? {}
      : toFiles(namespace, name, { files: { ...files, ...next?.files }, spec: { ...spec, ...next?.spec } }),
  )
  return { namespace, root, commits: [first, second].map(parts => Object.assign({}, shared, ...parts)) }
}

export function generateRepositories(seed: number): readonly GeneratedRepository[] {
  const random = seededRandom(seed)
  return Array.from({ length: repositoryCount }, (_, index) => generateRepository(random, index))
}
