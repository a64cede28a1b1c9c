import { collectSecretValues, maskSecretsIn } from '#main/platform/secrets/index.ts'
import { compare, diffLines, printYaml } from '#shared/diff/index.ts'
import type { HelmChange, HelmContent, HelmDetails, HelmDiff } from '#shared/ipc/index.ts'
import {
  at,
  type Fields,
  fieldsOf,
  isEqual,
  isMapping,
  type KubeObject,
  listAt,
  parseApiVersion,
  textAt,
  timeAt,
} from '#shared/kube/index.ts'
import { maskQuotedSecrets } from '#shared/secrets/index.ts'
import { describesFailure } from './failure.ts'
import { type ManifestObjects, maskManifest, parseManifestObjects } from './manifest.ts'
import { type Mask, maskObject, maskValues } from './mask.ts'
import { collectVisibleStrings, createValueMask } from './values.ts'

const maxDescriptionLength = 4000
const maxNameLength = 300

export function getReleaseDetails(release: Fields): HelmDetails {
  const getChartField = (field: string): string =>
    textAt(release, 'chart', 'metadata', field).slice(0, maxNameLength)
  return {
    chart: [getChartField('name'), getChartField('version')].filter(part => part !== '').join('-'),
    appVersion: getChartField('appVersion'),
    description: getMaskedDescription(release).slice(0, maxDescriptionLength),
    updatedAt: Math.max(0, timeAt(release, 'info', 'last_deployed')),
    apis: [...new Set(listApis(textAt(release, 'manifest')))].slice(0, 500),
  }
}

/** Parsing every document would slow down the release list, so only Lists and unusual layouts are parsed. */
function listApis(manifest: string): readonly string[] {
  const apis: string[] = []
  const unmatched: string[] = []
  for (const document of manifest.split(/^---/m)) {
    const apiVersion = /^apiVersion: +["']?([\w./-]{1,317})/m.exec(document)?.[1]
    const kind = /^kind: +["']?(\w{1,63})/m.exec(document)?.[1]
    if (apiVersion && kind && !kind.endsWith('List')) apis.push(`${apiVersion} ${kind}`)
    else if (document.includes('apiVersion')) unmatched.push(document)
  }
  const { objects } = parseManifestObjects(unmatched.join('\n---\n'))
  return [...apis, ...objects.map(({ apiVersion, kind }) => `${apiVersion} ${kind}`.slice(0, maxNameLength))]
}

/** The error of a failed upgrade can quote the Secret that the API server rejected. */
function getMaskedDescription(release: Fields): string {
  const description = maskQuotedSecrets(textAt(release, 'info', 'description'))
  return describesFailure(description) ? maskSecretsIn(description, parseManifests(release)) : description
}

const getUserValues = (release: Fields): Fields => fieldsOf(at(release, 'config'))
const getDefaultValues = (release: Fields): Fields => fieldsOf(at(release, 'chart', 'values'))

/** Helm 4's merge of user-supplied values with the chart's: maps merge, and null removes a default. */
function mergeValues(user: Fields, defaults: Fields, isRoot = true): Fields {
  const merged = new Map(Object.entries(user))
  for (const [key, base] of Object.entries(defaults)) {
    const value = at(user, key)
    if (value === null && (base !== null || isRoot)) merged.delete(key)
    else if (isMapping(base) && (value === undefined || isMapping(value)))
      merged.set(key, mergeValues(fieldsOf(value), base, false))
    else if (value === undefined && base !== null) merged.set(key, base)
  }
  return Object.fromEntries(merged)
}

function joinHookManifests(release: Fields): string {
  return listAt(release, 'hooks')
    .map(hook => `---\n# Source: ${textAt(hook, 'path')}\n${textAt(hook, 'manifest')}\n`)
    .join('')
}

const parseManifests = (release: Fields): readonly [manifest: ManifestObjects, hooks: ManifestObjects] => [
  parseManifestObjects(textAt(release, 'manifest')),
  parseManifestObjects(joinHookManifests(release)),
]

/** Masks all values if a document cannot be parsed, since it could be a Secret containing any of them. */
const createMask = (manifests: readonly ManifestObjects[]): Mask =>
  manifests.some(({ invalidDocumentCount }) => invalidDocumentCount > 0)
    ? maskValues
    : createValueMask(
        [...collectSecretValues(manifests)],
        collectVisibleStrings(manifests.flatMap(({ objects }) => objects)),
      )

export function getReleaseContent(release: Fields, reveal: boolean): HelmContent {
  const mask: Mask = reveal ? value => value : createMask(parseManifests(release))
  const formatValues = (fields: Fields): string =>
    Object.keys(fields).length === 0 ? '' : printYaml(mask(fields))
  const formatManifest = (text: string): string => (reveal ? text : maskManifest(text))
  const notes = textAt(release, 'info', 'notes')
  return {
    values: formatValues(getUserValues(release)),
    computedValues: formatValues(mergeValues(getUserValues(release), getDefaultValues(release))),
    manifest: formatManifest(textAt(release, 'manifest')),
    hooks: formatManifest(joinHookManifests(release)),
    notes: reveal || notes === '' ? notes : null,
  }
}

/** `before` is undefined for an addition, and `after` is undefined for a removal. */
function diffEntry(title: string, before: unknown, after: unknown, mask: Mask): readonly HelmChange[] {
  if (isEqual(before, after)) return []
  if (before === undefined)
    return [{ title, change: 'added', rows: diffLines({ type: 'added', after: mask(after) }) }]
  const policy = textAt(before, 'metadata', 'annotations', 'helm.sh/resource-policy')
  if (after === undefined && policy === 'keep') return [{ title, change: 'kept', rows: [] }]
  if (after === undefined)
    return [{ title, change: 'removed', rows: diffLines({ type: 'removed', before: mask(before) }) }]
  return [{ title, change: 'changed', rows: diffLines(compare(mask(before), mask(after, before))) }]
}

/** Indexes objects and hooks by group, kind, namespace and name, so a new API version shows as a change. */
function indexObjects(release: Fields): {
  readonly byKey: ReadonlyMap<string, { readonly title: string; readonly object: KubeObject }>
  readonly manifests: readonly ManifestObjects[]
} {
  const releaseNamespace = textAt(release, 'namespace')
  const [manifest, hooks] = parseManifests(release)
  const toEntry = (object: KubeObject, suffix: string) => {
    const namespace = textAt(object, 'metadata', 'namespace') || releaseNamespace
    const title = `${object.kind} ${namespace === releaseNamespace ? '' : `${namespace}/`}${object.metadata.name}${suffix}`
    return [`${parseApiVersion(object.apiVersion).group} ${title}`, { title, object }] as const
  }
  return {
    byKey: new Map([
      ...manifest.objects.map(object => toEntry(object, '')),
      ...hooks.objects.map(object => toEntry(object, ' (hook)')),
    ]),
    manifests: [manifest, hooks],
  }
}

/** For a first revision, pass an empty `before`, so that everything is shown as added. */
export function diffReleases(before: Fields, after: Fields, reveal: boolean): HelmDiff {
  const maskUnlessRevealed = (mask: Mask): Mask => (reveal ? value => value : mask)
  const diffValues = (title: string, read: (release: Fields) => Fields): readonly HelmChange[] => {
    const [old, next] = [before, after]
      .map(read)
      .map(fields => (Object.keys(fields).length > 0 ? fields : undefined))
    return diffEntry(title, old, next, maskUnlessRevealed(createMask(manifests)))
  }
  const [old, next] = [indexObjects(before), indexObjects(after)]
  const manifests = [...old.manifests, ...next.manifests]
  const allObjects = new Map([...next.byKey, ...old.byKey])
  const objectChanges = [...allObjects].flatMap(([key, { title }]) =>
    diffEntry(title, old.byKey.get(key)?.object, next.byKey.get(key)?.object, maskUnlessRevealed(maskObject)),
  )
  return {
    changes: [
      ...diffValues('User-supplied values', getUserValues),
      ...objectChanges,
      ...diffValues('Chart default values', getDefaultValues),
    ],
    unchangedCount: allObjects.size - objectChanges.length,
    invalidDocumentCount: manifests.reduce((sum, manifest) => sum + manifest.invalidDocumentCount, 0),
  }
}
