/** Compares installed CRDs with a chart's `crds/` folder, which Helm stores in each revision but never upgrades. */

import { formatNameList } from '#shared/admission/model/format.ts'
import { classifyCrdChanges } from '#shared/apiserver/crd/change/classify.ts'
import type { CrdChange } from '#shared/apiserver/crd/types.ts'
import { compareVersions } from '#shared/apiserver/schema/deprecation.ts'
import { once } from '#shared/async/index.ts'
import { printYaml } from '#shared/diff/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { ChartCrd } from '#shared/ipc/index.ts'
import { getCrdVersions } from '#shared/kinds/index.ts'
import { type Fields, isSet, type KubeObject, listAt, objectAt, textAt, timeAt } from '#shared/kube/index.ts'
import { parseManifestObjects } from './manifest.ts'

/** @throws AppError if a file is invalid or too large */
export function readCrdFiles(release: Fields): ReadonlyMap<string, KubeObject> {
  const texts = listAt(release, 'chart', 'files')
    .filter(file => /^crds\/.*\.(ya?ml|json)$/i.test(textAt(file, 'name')))
    .map(file => Buffer.from(textAt(file, 'data'), 'base64').toString())
  const { objects, invalidDocumentCount } = parseManifestObjects(texts.join('\n---\n'))
  if (invalidDocumentCount > 0) throw appError('invalid', 'The crds/ folder contains an invalid manifest.')
  const crds = objects.filter(
    ({ apiVersion, kind }) => kind === 'CustomResourceDefinition' && apiVersion.endsWith('/v1'),
  )
  return new Map(crds.map(crd => [crd.metadata.name, crd]))
}

export function printCrdFile(release: Fields, name: string): string {
  const crd = readCrdFiles(release).get(name)
  if (crd === undefined) throw appError('gone', `The Helm release does not contain the CRD ${name}.`)
  const { status: _status, ...manifest } = crd
  return printYaml(manifest)
}

/** @param history earlier revisions of the release, newest first */
export function compareCrdFiles(
  release: Fields,
  history: readonly Fields[],
  crds: readonly KubeObject[],
): readonly Omit<ChartCrd, 'release' | 'storage'>[] {
  const files = readCrdFiles(release)
  const readHistory = once(() => history.map(readCrdFiles))
  return crds.map(live => {
    const { name } = live.metadata
    const file = files.get(name) ?? live
    const changes = findChanges(live, file)
    if (changes.length === 0) return { name, installed: 'same', changes: '' }
    const origin =
      history[readHistory().findIndex(old => findChanges(live, old.get(name) ?? {}).length === 0)]
    // Each comparison is positive if the file is newer. The strongest evidence comes first.
    const order =
      compareSemver(getVersionLabel(file), getVersionLabel(live)) ||
      (origin && compareRevisions(release, origin)) ||
      compareVersions(getTopVersion(file), getTopVersion(live)) ||
      compareFieldCounts(changes, live, release)
    const lines = changes.map(({ path, description }) => (path ? `${path} (${description})` : description))
    const installed = order > 0 ? 'older' : order < 0 ? 'newer' : 'different'
    return { name, installed, changes: formatNameList([...new Set(lines)], 5) }
  })
}

/** Operators configure conversion at run time, and administrators retire versions ahead of the chart. */
const localChanges = ['caBundleChanged', 'conversionChanged', 'versionServed']

const findChanges = (live: Fields, file: Fields): readonly CrdChange[] =>
  classifyCrdChanges(live, file).filter(({ type }) => !localChanges.includes(type))

const getTopVersion = (crd: KubeObject): string =>
  getCrdVersions(crd).defined.toSorted(compareVersions).at(-1) ?? ''

/** The project's version, as in `app.kubernetes.io/version`. controller-gen records only its own version. */
function getVersionLabel({ metadata }: KubeObject): string {
  const values = { ...objectAt(metadata, 'labels'), ...objectAt(metadata, 'annotations') }
  const keys = Object.keys(values).filter(key => /^(?!controller-gen).*\/(bundle-)?version$/.test(key))
  return textAt(values, keys.sort()[0] ?? '')
}

/** Returns 0 if either text is not a version. */
function compareSemver(left: string, right: string): number {
  const [a, b] = [left, right].map(text => /^v?(\d+\.\d+\.\d+)(-[^+]+)?/.exec(text))
  if (!a || !b) return 0
  const { compare } = new Intl.Collator('en', { numeric: true })
  // A letter sorts after the hyphen of a prerelease.
  return compare(`${a[1]}${a[2] ?? 'z'}`, `${b[1]}${b[2] ?? 'z'}`)
}

function compareRevisions(release: Fields, earlier: Fields): number {
  const versionOf = (revision: Fields): string => textAt(revision, 'chart', 'metadata', 'version')
  const isRollback = textAt(release, 'info', 'description').startsWith('Rollback')
  return compareSemver(versionOf(release), versionOf(earlier)) || (isRollback ? -1 : 1)
}

/** Schemas grow over time, but a schema that was edited after the release may have shrunk on purpose. */
function compareFieldCounts(changes: readonly CrdChange[], live: KubeObject, release: Fields): number {
  const has = (type: string): boolean => changes.some(change => change.type === type)
  const deployedAt = Math.floor(timeAt(release, 'info', 'last_deployed') / 1000) * 1000
  const isEditedSince = listAt(live, 'metadata', 'managedFields').some(
    entry => isSet(entry, 'fieldsV1', 'f:spec', 'f:versions') && timeAt(entry, 'time') >= deployedAt,
  )
  const growth = Number(has('fieldAdded')) - Number(has('fieldRemoved'))
  return growth > 0 && isEditedSince ? 0 : growth
}
