import type { Field } from '#shared/apiserver/validation/field.ts'
import { type Fields, fieldsOf, isMapping, listOf, stringOf } from '#shared/kube/index.ts'
import { storageWarnings } from './quantities.ts'

const deprecatedVolumeTypes: Readonly<Record<string, string>> = {
  photonPersistentDisk: 'deprecated in v1.11, non-functional in v1.16+',
  scaleIO: 'deprecated in v1.16, non-functional in v1.22+',
  flocker: 'deprecated in v1.22, non-functional in v1.25+',
  storageos: 'deprecated in v1.22, non-functional in v1.25+',
  quobyte: 'deprecated in v1.22, non-functional in v1.25+',
  glusterfs: 'deprecated in v1.25, non-functional in v1.26+',
  cephfs: 'deprecated in v1.28, non-functional in v1.31+',
  rbd: 'deprecated in v1.28, non-functional in v1.31+',
}

/** Field names that the API server spells differently in warnings. */
const displayNames: Readonly<Record<string, string>> = { storageos: 'storageOS' }

/** The minor version that disabled gitRepo volumes by default. */
const gitRepoDisabledSince = 33

/** Source: kubernetes, pkg/api/pod/warnings.go. */
export function* volumeWarnings(spec: Field): Generator<string> {
  const volumes = spec.get('volumes').items
  const gitRepo = `deprecated in v1.11${spec.context.minor >= gitRepoDisabledSince ? ', and disabled by default in v1.33+' : ''}`
  for (const volume of volumes) {
    for (const [type, message] of Object.entries({ gitRepo, ...deprecatedVolumeTypes }))
      if (volume.has(type)) yield `${volume.path}.${displayNames[type] ?? type}: ${message}`
    yield* storageWarnings(volume.get('ephemeral.volumeClaimTemplate.spec'))
  }
  for (const { value } of volumes) yield* overlapWarnings(fieldsOf(value))
}

interface VolumeFile {
  readonly path: string
  readonly source: string
}

function overlapWarnings(volume: Fields): readonly string[] {
  const quotedName = quote(volume.name)
  const checkSource = (label: string, items: unknown): readonly string[] =>
    findOverlaps([toFiles(items, '')]).map(
      item => `volume ${quotedName} (${label}): overlapping paths: ${item}`,
    )
  const { configMap, secret, downwardAPI, projected } = volume
  return [
    ...checkSource(`ConfigMap ${quote(fieldsOf(configMap).name)}`, fieldsOf(configMap).items),
    ...checkSource(`Secret ${quote(fieldsOf(secret).secretName)}`, fieldsOf(secret).items),
    ...checkSource('DownwardAPI', fieldsOf(downwardAPI).items),
    ...(isMapping(projected) ? projectedWarnings(projected, quotedName) : []),
  ]
}

const quote = (value: unknown): string => JSON.stringify(stringOf(value))

function projectedWarnings(projected: Fields, quotedName: string): readonly string[] {
  const sources = listOf(projected.sources).map(fieldsOf)
  return [
    ...sources
      .filter(source => Object.values(source).every(item => item === undefined || item === null))
      .map(() => `volume ${quotedName} (Projected) has no sources provided`),
    ...findOverlaps(sources.map(getProjectedFiles)).map(
      item => `volume ${quotedName} (Projected): overlapping paths: ${item}`,
    ),
  ]
}

/** Returns the files that a projected volume source creates. */
function getProjectedFiles(source: Fields): readonly VolumeFile[] {
  const { configMap, secret, downwardAPI, serviceAccountToken, clusterTrustBundle, podCertificate } = source
  if (isMapping(configMap) && Array.isArray(configMap.items))
    return toFiles(configMap.items, `ConfigMap ${quote(configMap.name)}`)
  if (isMapping(secret) && Array.isArray(secret.items))
    return toFiles(secret.items, `Secret ${quote(secret.name)}`)
  if (isMapping(downwardAPI) && Array.isArray(downwardAPI.items))
    return toFiles(downwardAPI.items, 'DownwardAPI')
  if (isMapping(serviceAccountToken))
    return [{ path: stringOf(serviceAccountToken.path), source: 'ServiceAccountToken' }]
  if (isMapping(clusterTrustBundle)) {
    const { name, signerName, path } = clusterTrustBundle
    return [{ path: stringOf(path), source: `ClusterTrustBundle ${quote(name ?? signerName)}` }]
  }
  return isMapping(podCertificate) ? getCertificateFiles(podCertificate) : []
}

function getCertificateFiles(certificate: Fields): readonly VolumeFile[] {
  const files: readonly (readonly [unknown, string])[] = [
    [certificate.certificateChainPath, 'PodCertificate chain'],
    [certificate.keyPath, 'PodCertificate key'],
    [certificate.credentialBundlePath, 'PodCertificate credential bundle'],
  ]
  return files.flatMap(([path, source]) => (stringOf(path) === '' ? [] : [{ path: stringOf(path), source }]))
}

const toFiles = (items: unknown, source: string): readonly VolumeFile[] =>
  listOf(items).map(item => ({ path: stringOf(fieldsOf(item).path), source }))

/** Finds paths that are equal, or where one is a parent of the other. */
function findOverlaps(groups: readonly (readonly VolumeFile[])[]): readonly string[] {
  const seen: VolumeFile[] = []
  return groups.flat().flatMap(item => {
    const file = { ...item, path: item.path.replace(/\/+$/, '') }
    const conflicts = file.path === '' ? [] : seen.filter(other => pathsOverlap(file, other))
    seen.push(file)
    return conflicts.map(other => `${formatFile(file)} with ${formatFile(other)}`)
  })
}

function pathsOverlap({ path }: VolumeFile, other: VolumeFile): boolean {
  if (other.path === '') return false
  return `${other.path}/`.startsWith(`${path}/`) || `${path}/`.startsWith(`${other.path}/`)
}

const formatFile = ({ path, source }: VolumeFile): string =>
  source === '' ? JSON.stringify(path) : `${JSON.stringify(path)} (${source})`
