import { expect, it } from 'vitest'
import type { HelmDiff } from '#shared/ipc/index.ts'
import { parseManifestObjects } from './manifest.ts'
import { diffReleases, getReleaseContent, getReleaseDetails } from './release.ts'

const yamlDocument = (text: string): string => `---\n# Source: web/templates/a.yaml\n${text}\n`
const configMap = (name: string, level = 'info'): string =>
  yamlDocument(
    `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}} # a comment\ndata: {level: ${level}}`,
  )
const secret = (password: string): string =>
  `{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: ${password}, user: s3cret-user}}`
const createRelease = (manifest: string, fields: object = {}) => ({
  name: 'web',
  namespace: 'shop',
  manifest,
  ...fields,
})
const changedLines = ({ changes }: HelmDiff) =>
  changes.map(({ title, change, rows }) => [
    `${change} ${title}`,
    ...rows.flatMap(row => (row.kind === 'changed' ? [row.after?.text.trim()] : [])),
  ])

it.each([
  secret('s3cret'),
  `${secret('x')} # s3cret`,
  'apiVersion: v1\nKind: Secret\nmetadata: {name: a}\ndata: {a: s3cret}',
  `apiVersion: v1\nkind: List\nitems: [${secret('s3cret')}]`,
  'apiVersion: v1\nkind: SecretList\nitems: [{metadata: {name: a}, data: {a: s3cret}}]',
  `apiVersion: example.com/v1\nkind: Template\nmetadata: {name: a}\nspec: {object: ${secret('s3cret')}}`,
  'apiVersion: v1\r\n"kind": "Secret"\r\nmetadata: {name: a}\r\ndata: s3cret',
  'apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata: {a: s3cret}\ndata: {b: s3cret}',
  'apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata: {a: s3cret',
  'apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringdata: {a: s3cret}',
  'apiVersion: v1\nkind: Secret\nmetadata: {name: a, annotations: {kubectl.kubernetes.io/last-applied-configuration: s3cret}}',
])('hides Secret data in manifests, hooks and diffs until revealed: %j', text => {
  const release = createRelease(configMap('a') + yamlDocument(text) + configMap('b'), {
    hooks: [{ path: 'hook.yaml', manifest: text }],
    info: { notes: 's3cret' },
    config: { list: ['s3cret'], nested: { key: 's3cret' } },
    chart: { values: { other: 's3cret' } },
  })
  const maskedContent = getReleaseContent(release, false)
  const diffs = [diffReleases({}, release, false), diffReleases(release, {}, false)]
  expect(JSON.stringify([maskedContent, diffs])).not.toContain('s3cret')
  expect(maskedContent.manifest).toContain(configMap('a'))
  expect(maskedContent.manifest).toContain(configMap('b'))
  expect(getReleaseContent(release, true)).toMatchObject({ manifest: release.manifest, notes: 's3cret' })
})

it('shows which hidden keys changed, and which objects were added and removed', () => {
  const before = createRelease(
    yamlDocument(secret('one')) + configMap('a') + configMap('old') + configMap('same'),
    {
      config: { tag: '1', same: true },
    },
  )
  const after = createRelease(
    configMap('same') + yamlDocument(secret('two')) + configMap('a', 'debug') + configMap('new'),
    {
      config: { tag: '2', same: true },
    },
  )
  expect(changedLines(diffReleases(before, after, false))).toEqual([
    ['changed User-supplied values', 'tag: (hidden, changed)'],
    ['changed Secret db', 'password: (hidden, changed)'],
    ['changed ConfigMap a', 'level: debug'],
    ['added ConfigMap new'],
    ['removed ConfigMap old'],
  ])
  expect(changedLines(diffReleases(before, after, true))[1]).toEqual(['changed Secret db', 'password: two'])
  expect(diffReleases(before, after, false).unchangedCount).toBe(1)
})

it('reads duplicate keys as Helm does, skips empty documents and counts invalid ones', () => {
  const duplicate = yamlDocument('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, name: b}')
  const { objects, invalidDocumentCount } = parseManifestObjects(
    duplicate + yamlDocument('') + yamlDocument('a: [') + yamlDocument('a: 1'),
  )
  expect(objects.map(({ metadata }) => metadata.name)).toEqual(['b'])
  expect(invalidDocumentCount).toBe(2)
})

it('hides Secret data quoted in the description of a failed upgrade', () => {
  const description = `Upgrade "web" failed: cannot patch: {"password":"${btoa('s3cret-pw')}"} s3cret-user`
  expect(
    getReleaseDetails(createRelease(yamlDocument(secret('s3cret-pw')), { info: { description } }))
      .description,
  ).toBe('Upgrade "web" failed: cannot patch: {"password":"(hidden: Secret value)"} (hidden: Secret value)')
})

it('compares hooks that have a generated name', () => {
  const manifest = 'apiVersion: batch/v1\nkind: Job\nmetadata: {generateName: migrate-}'
  const diff = diffReleases({}, createRelease('', { hooks: [{ path: 'job.yaml', manifest }] }), false)
  expect(changedLines(diff)).toEqual([['added Job migrate- (hook)']])
})

const maskedValues = (config: object, manifest = ''): string =>
  getReleaseContent(createRelease(manifest, { config }), false).values

it('shows booleans and numbers, and hides strings', () => {
  const config = { create: true, replicas: 1, tag: 'v1', keycloak: { ports: [{ name: 'http', port: 80 }] } }
  const values = maskedValues(config, yamlDocument(secret('"retries=1 tls=true"')))
  for (const line of ['create: true', 'replicas: 1', 'tag: (hidden)', 'name: (hidden)', 'port: 80'])
    expect(values).toContain(line)
})

it('shows the strings that the manifest shows, unless they may be secret', () => {
  const pod = `{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{
    image: "registry.example.com:5000/shop/web:v2", args: [debug, hunter2, copied-value]}]}}`
  const image = { registry: 'registry.example.com:5000', repository: 'shop/web', tag: 'v2' }
  const config = {
    image,
    level: 'debug',
    password: 'hunter2',
    a: 'copied-value',
    b: 'only-in-secret',
    c: 'deb',
  }
  const manifest = [pod, secret('"db://copied-value@db"'), secret('only-in-secret')]
    .map(yamlDocument)
    .join('')
  const values = maskedValues(config, manifest)
  for (const [key, value] of Object.entries({ ...image, level: 'debug' }))
    expect(values).toContain(`${key}: ${value}`)
  for (const key of ['password', 'a', 'b', 'c']) expect(values).toContain(`${key}: (hidden)`)
})

it.each<[object, string?]>([
  ...['password', 'dbPass', 'DBPass', 'API_KEY', 'apikey', 'pin', 'tokens'].map((key): [object] => [
    { [key]: 7654321 },
  ]),
  [{ credentials: { users: [{ id: 7654321 }] } }],
  [{ env: [{ name: 'DB_PASSWORD', value: 7654321 }] }],
  [{ args: ['--pin', 7654321] }],
  [{ extraObjects: [{ kind: 'Secret', stringData: { a: 7654321 } }] }],
  [{ id: 7654321 }, secret('7654321')],
  [{ id: 7654321 }, secret('"db://app:7654321@db"')],
  [{ id: 7654321 }, secret('"7.654321e+06"')],
  [{ id: 7654321 }, `{apiVersion: v1, kind: Secret, metadata: {name: a}, data: {a: ${btoa('7654321')}}}`],
  [{ id: 7654321 }, `{apiVersion: x/v1, kind: Template, metadata: {name: a}, spec: ${secret('7654321')}}`],
  [{ id: 7654321 }, 'kind: Secret\ndata: {a: 7654321'],
])('hides a numeric secret in the values %j (case %#)', (config, manifest = '') => {
  const baseline = createRelease('', { config: { ...config, other: 1 } })
  for (const release of [
    createRelease(manifest, { config }),
    createRelease('', { config, hooks: [{ manifest }] }),
  ]) {
    const outputs = [
      getReleaseContent(release, false),
      diffReleases(baseline, release, false),
      diffReleases(release, baseline, false),
    ]
    expect(JSON.stringify(outputs)).not.toContain('7654321')
  }
})

it('shows changed numbers in a diff, and marks changed strings in lists', () => {
  const withValues = (replicas: number, value: string) =>
    createRelease('', {
      config: {
        replicas,
        env: [
          { name: 'A', value: 'a' },
          { name: 'B', value },
        ],
      },
    })
  expect(changedLines(diffReleases(withValues(1, 'b'), withValues(2, 'c'), false))[0]).toEqual(
    expect.arrayContaining(['replicas: 2', 'value: (hidden, changed)']),
  )
})
