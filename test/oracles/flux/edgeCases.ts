// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Flux variables have this form.
/** Unusual and broken inputs. None states what should happen: the controller decides. */
import { encryptedSecret, type RepositoryFiles } from '#test/support/repository.ts'
import { manifest, marked, marker, settings, widget, workload } from './manifests.ts'

/** One Kustomization. The paths are relative to its folder. */
export interface App {
  readonly files: RepositoryFiles
  readonly spec?: object
  /** What the second commit overrides. Null removes the Kustomization. */
  readonly next?: Partial<Omit<App, 'next'>> | null
}

const substitute = { A: 'one/two.three', EMPTY: '', NUMBER: '8' }
const map = settings('', 'map')
const plain = { 'map.yaml': map }
const withVariables = (object: object, postBuild: object = { substitute }): App => ({
  files: { 'object.yaml': object },
  spec: { postBuild },
})
const expression = (value: string, postBuild?: object): App =>
  withVariables(widget('', 'value', { value }), postBuild)
const built = (text: string, files: RepositoryFiles = {}): App => ({
  files: {
    'kustomization.yaml': `resources: [web.yaml]\n${text}\n`,
    'web.yaml': workload('', 'web'),
    ...files,
  },
})
const beside = (files: RepositoryFiles): App => ({ files: { ...plain, ...files } })
const from = (kind: string, name: string, optional = false): object => ({
  substituteFrom: [{ kind, name, optional }],
})
const removed = { 'map.yaml': null, 'other.yaml': settings('', 'other') }
const twoMarkers = {
  ...map,
  metadata: { name: 'map', ...marker('ssa=Merge'), ...marker('ssa=Ignore', 'labels') },
}

/** Each is deployed with a `targetNamespace`, and with its name as `namePrefix`. */
export const edgeCases: Readonly<Record<string, App>> = {
  'missing-variable': expression('${MISSING}'),
  'missing-length': expression('${#MISSING}'),
  'missing-unused-default': expression('${A:=${MISSING}}'),
  'missing-required': expression('${MISSING:?message}'),
  'empty-default': expression('x${MISSING:=}'),
  'dash-default': expression('${MISSING-default}'),
  unclosed: expression('${A'),
  'dotted-variable': expression('${a.b}'),
  'short-replacement': expression('${A/one}'),
  'empty-pattern': expression('${A#}'),
  'mixed-pattern': expression('${A#o${EMPTY}ne}'),
  'character-class': expression('${A#[a-z]}'),
  'no-variables': expression('${A:=b} $$', {}),
  always: expression('${A:=b} $$', { substituteStrategy: 'Always' }),
  'invalid-name': expression('a', { substitute: { 'a-b': 'c' } }),
  'invalid-yaml': expression('${A}', { substitute: { A: 'a: b: c' } }),
  'missing-config': expression('${A:=b}', from('ConfigMap', 'missing')),
  'optional-config': expression('${A:=b}', from('ConfigMap', 'missing', true)),
  'unused-config': withVariables(marked(map, 'substitute=disabled'), from('ConfigMap', 'missing')),
  'secret-variable': expression('${HIDDEN}', from('Secret', 'variables')),
  'number-in-data': withVariables(settings('', 'map', { key: '${NUMBER}' })),
  'empty-in-data': withVariables(settings('', 'map', { key: '${EMPTY}' })),
  'number-in-label': withVariables({ ...map, metadata: { name: 'map', labels: { a: '${NUMBER}', b: 'c' } } }),
  'empty-label': withVariables({ ...map, metadata: { name: 'map', labels: { a: '${EMPTY}', b: 'c' } } }),
  'number-in-annotation': withVariables({
    ...map,
    metadata: { name: 'map', annotations: { a: '${NUMBER}', b: 'c' } },
  }),
  'variable-name': withVariables(settings('', 'map-${NUMBER}')),
  'numeric-tag': built('images: [{name: app, newTag: 12}]'),
  'decimal-tag': built('images: [{name: app, newTag: 1.10}]'),
  'numeric-option': built('commonAnnotations: {a: 1, b: true}\nnameSuffix: 2'),
  'unknown-option': built('misspelled: true'),
  'unknown-image-option': built('images: [{name: app, tag: v2}]'),
  'nested-unknown-option': {
    files: { 'sub/kustomization.yaml': 'resources: [map.yaml]\nmisspelled: true', 'sub/map.yaml': map },
  },
  'unknown-field': { files: { 'web.yaml': workload('', 'web', { misspelled: true }) } },
  'old-patches': built('patchesStrategicMerge: [patch.yaml]', {
    'patch.yaml': workload('', 'web', { args: ['a'] }),
  }),
  'missing-target': built('patches: [{path: patch.yaml}]', { 'patch.yaml': workload('', 'other') }),
  'missing-file': built('', { 'web.yaml': null }),
  'only-generator': {
    files: { 'kustomization.yaml': { configMapGenerator: [{ name: 'map', literals: ['a=b'] }] } },
  },
  'only-bases': {
    files: {
      'kustomization.yaml': 'bases: [sub]',
      'sub/kustomization.yaml': 'resources: [map.yaml]',
      'sub/map.yaml': map,
    },
  },
  origins: { files: plain, spec: { buildMetadata: ['originAnnotations'] } },
  'empty-folder': { files: { 'README.md': 'Empty' } },
  'empty-kustomization': beside({ 'kustomization.yaml': '' }),
  'missing-path': { files: {} },
  'missing-namespace': { files: plain, spec: { targetNamespace: undefined } },
  'missing-component': { files: plain, spec: { components: ['../missing'] } },
  'optional-component': { files: plain, spec: { components: ['../missing'], ignoreMissingComponents: true } },
  'values-file': beside({ 'values.yaml': { replicas: 1 } }),
  'damaged-file': beside({ 'damaged.yaml': 'kind: [' }),
  'other-files': beside({
    'empty.yaml': '# Empty\n',
    'a.json': JSON.stringify(settings('', 'json')),
    '.hidden/a.yaml': settings('', 'hidden'),
  }),
  'stray-kustomization': beside({
    'old.yaml': manifest('kustomize.config.k8s.io/v1beta1', 'Kustomization', '', 'old'),
  }),
  duplicate: beside({ 'copy.yaml': map }),
  list: { files: { 'list.yaml': { apiVersion: 'v1', kind: 'List', items: [map] } } },
  encrypted: { files: { 'secret.yaml': encryptedSecret() } },
  'two-markers': { files: { 'map.yaml': twoMarkers } },
  'common-marker': {
    files: plain,
    spec: { commonMetadata: marker('prune=disabled') },
    next: { files: removed },
  },
  'starts-failing': { files: plain, next: { files: { ...removed, 'damaged.yaml': 'kind: [' } } },
  'path-removed': { files: plain, next: { files: { 'map.yaml': null } } },
  emptied: { files: plain, next: { files: { 'map.yaml': null, 'README.md': 'Empty' } } },
  'starts-pruning': { files: plain, spec: { prune: false }, next: { files: removed, spec: { prune: true } } },
  'starts-ignoring': { files: plain, next: { files: { 'map.yaml': marked(map, 'ssa=Ignore') } } },
  orphan: { files: plain, spec: { deletionPolicy: 'Orphan' }, next: null },
  'delete-policy': { files: plain, spec: { prune: false, deletionPolicy: 'Delete' }, next: null },
}
