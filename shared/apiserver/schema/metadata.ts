import { compareUtf8 } from '#shared/apiserver/go/index.ts'
import {
  byteLength,
  dnsLabelErrors,
  dnsSubdomainErrors,
  type Fields,
  isEqual,
  isMapping,
  labelValueErrors,
  maskTrailingDash,
  ownValue,
  pathSegmentErrors,
  qualifiedNameErrors,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import { metadataOf } from './objectMeta.ts'
import { type FieldProblem, forbidden, invalid, required, tooLong } from './problem.ts'

export interface MetadataRules {
  readonly isNamespaced: boolean
  readonly nameFormat: 'subdomain' | 'pathSegment'
}

/** Validates metadata on create. Source: apimachinery, `api/validation/objectmeta.go`. */
export function* validateMetadata(
  object: unknown,
  { isNamespaced, nameFormat }: MetadataRules,
): Generator<FieldProblem> {
  const metadata = metadataOf(object)
  const path = 'metadata'
  const validateName = nameFormat === 'subdomain' ? dnsSubdomainErrors : pathSegmentErrors
  const [name, generateName, namespace] = ['name', 'generateName', 'namespace'].map(item =>
    textAt(metadata, item),
  )
  if (generateName !== undefined && generateName !== '')
    for (const message of validateName(
      nameFormat === 'subdomain' ? maskTrailingDash(generateName) : generateName,
    ))
      yield invalid(`${path}.generateName`, generateName, message)
  // With `generateName`, the name is generated before validation.
  if (name === undefined || name === '') {
    if (generateName === '') yield required(`${path}.name`, 'name or generateName is required')
  } else
    for (const message of validateName(name))
      yield invalid(`${path}.name`, name, message.replace(/ bytes$/, ' characters'))
  if (isNamespaced) {
    if (namespace === undefined || namespace === '') yield required(`${path}.namespace`)
    else
      for (const message of dnsLabelErrors(namespace)) yield invalid(`${path}.namespace`, namespace, message)
  } else if (namespace !== undefined && namespace !== '')
    yield forbidden(`${path}.namespace`, 'not allowed on this type')
  const generation = ownValue(metadata, 'generation')
  if (typeof generation === 'number' && generation < 0)
    yield invalid(`${path}.generation`, generation, 'must be greater than or equal to 0')
  yield* validateCommonFields(metadata, path)
  yield* validateFinalizers(metadata, `${path}.finalizers`)
  yield* validateManagedFields(metadata, `${path}.managedFields`)
}

const immutableFields = [
  'name',
  'namespace',
  'uid',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
]

/** Validates metadata on update. Assumes that the resourceVersion is current. */
export function* validateMetadataUpdate(object: unknown, old: unknown): Generator<FieldProblem> {
  const [metadata, oldMetadata] = [metadataOf(object), metadataOf(old)]
  if (textAt(oldMetadata, 'deletionTimestamp') !== '') {
    const added = getAddedFinalizers(object, old)
    if (added.length > 0)
      yield forbidden(
        'metadata.finalizers',
        `no new finalizers can be added if the object is being deleted, found new finalizers []string{${added.map(item => JSON.stringify(item)).join(', ')}}`,
      )
  }
  for (const name of immutableFields) {
    const [value, previous] = [ownValue(metadata, name) ?? null, ownValue(oldMetadata, name) ?? null]
    if (!isEqual(value, previous)) yield invalid(`metadata.${name}`, value ?? '', 'field is immutable')
  }
  yield* validateCommonFields(metadata, 'metadata')
  yield* validateManagedFields(metadata, 'metadata.managedFields')
}

function* validateCommonFields(metadata: Fields, path: string): Generator<FieldProblem> {
  yield* validateLabels(ownValue(metadata, 'labels'), `${path}.labels`)
  yield* validateAnnotations(ownValue(metadata, 'annotations'), `${path}.annotations`)
  yield* validateOwnerReferences(metadata, `${path}.ownerReferences`)
}

export function* validateLabels(labels: unknown, path: string): Generator<FieldProblem> {
  for (const [key, value] of sortedStringEntries(labels)) {
    for (const message of qualifiedNameErrors(key)) yield invalid(path, key, message)
    for (const message of labelValueErrors(value)) yield invalid(path, value, message)
  }
}

export function* validateAnnotations(annotations: unknown, path: string): Generator<FieldProblem> {
  const entries = sortedStringEntries(annotations)
  for (const [key] of entries)
    for (const message of qualifiedNameErrors(key.toLowerCase())) yield invalid(path, key, message)
  const size = entries.reduce((sum, [key, value]) => sum + byteLength(key) + byteLength(value), 0)
  if (size > maxAnnotationBytes) yield tooLong(path, maxAnnotationBytes)
}

const maxAnnotationBytes = 256 * 1024

function* validateOwnerReferences(metadata: Fields, path: string): Generator<FieldProblem> {
  const entries = ownValue(metadata, 'ownerReferences')
  let firstController = ''
  for (const owner of Array.isArray(entries) ? entries : []) {
    if (!isMapping(owner)) continue
    const [apiVersion, kind, name, uid] = ['apiVersion', 'kind', 'name', 'uid'].map(item =>
      textAt(owner, item),
    )
    const hasVersion = apiVersion !== '' && /^[^/]*(\/[^/]*)?$/.test(apiVersion ?? '')
    if (!hasVersion) yield invalid(`${path}.apiVersion`, apiVersion, 'version must not be empty')
    if (kind === '') yield invalid(`${path}.kind`, kind, 'must not be empty')
    if (name === '') yield invalid(`${path}.name`, name, 'must not be empty')
    if (uid === '') yield invalid(`${path}.uid`, uid, 'must not be empty')
    if (apiVersion === 'v1' && kind === 'Event')
      yield invalid(path, owner, '/v1, Kind=Event is disallowed from being an owner')
    if (ownValue(owner, 'controller') !== true) continue
    const ownerName = `${kind}/${name}`
    if (firstController === '') firstController = ownerName
    else
      yield invalid(
        path,
        entries,
        `Only one reference can have Controller set to true. Found "true" in references for ${firstController} and ${ownerName}`,
      )
  }
}

function* validateFinalizers(metadata: Fields, path: string): Generator<FieldProblem> {
  const finalizers = stringsOf(metadata.finalizers)
  for (const finalizer of finalizers)
    for (const message of qualifiedNameErrors(finalizer)) yield invalid(path, finalizer, message)
  if (finalizers.includes('orphan') && finalizers.includes('foregroundDeletion'))
    yield invalid(path, finalizers, 'finalizer orphan and foregroundDeletion cannot be both set')
}

function* validateManagedFields(metadata: Fields, path: string): Generator<FieldProblem> {
  const entries = ownValue(metadata, 'managedFields')
  for (const [index, entry] of (Array.isArray(entries) ? entries : []).entries()) {
    if (!isMapping(entry)) continue
    const [operation, fieldsType] = [textAt(entry, 'operation'), textAt(entry, 'fieldsType')]
    if (operation !== 'Apply' && operation !== 'Update')
      yield invalid(`${path}[${index}].operation`, operation, 'must be `Apply` or `Update`')
    if (fieldsType !== '' && fieldsType !== 'FieldsV1')
      yield invalid(`${path}[${index}].fieldsType`, fieldsType, 'must be `FieldsV1`')
  }
}

export function getFinalizerWarnings(object: unknown, old: unknown): readonly string[] {
  return getAddedFinalizers(object, old).flatMap(finalizer => {
    const prefix = `metadata.finalizers: ${JSON.stringify(finalizer)}: `
    const warnings = qualifiedNameErrors(finalizer).map(message => prefix + message)
    if (finalizer.includes('/') || standardFinalizers.has(finalizer)) return warnings
    const pathHint = finalizer.includes('.') ? ' including a path (/)' : ''
    return [
      ...warnings,
      `${prefix}prefer a domain-qualified finalizer name${pathHint} to avoid accidental conflicts with other finalizer writers`,
    ]
  })
}

const standardFinalizers: ReadonlySet<string> = new Set(['orphan', 'foregroundDeletion', 'kubernetes'])

function getAddedFinalizers(object: unknown, old: unknown): readonly string[] {
  const previous = new Set(stringsOf(metadataOf(old).finalizers))
  const current = new Set(stringsOf(metadataOf(object).finalizers))
  return [...current].filter(item => !previous.has(item)).sort(compareUtf8)
}

function sortedStringEntries(value: unknown): readonly (readonly [string, string])[] {
  if (!isMapping(value)) return []
  return Object.entries(value)
    .map(([key, entry]) => [key, typeof entry === 'string' ? entry : ''] as const)
    .sort(([a], [b]) => compareUtf8(a, b))
}

/** Kinds whose names are path segments or follow kind-specific rules. */
const customNameKinds: ReadonlySet<string> = new Set([
  'Role',
  'RoleBinding',
  'ClusterRole',
  'ClusterRoleBinding',
  'IPAddress',
  'ClusterTrustBundle',
  'Service',
  'Namespace',
  'StatefulSet',
  'PodDisruptionBudget',
  'CertificateSigningRequest',
  'CSIDriver',
])

const subresourceKinds: ReadonlySet<string> = new Set(['TokenRequest', 'Scale', 'Eviction', 'Binding'])

/** Validates the metadata of a built-in kind, without checking whether the kind is namespaced. */
export function validateBuiltInMetadata(object: unknown, old: unknown): readonly FieldProblem[] {
  if (isMapping(old))
    return [
      ...validateMetadataUpdate(withStoredMetadata(object, old), old),
      ...validateFinalizerNames(object),
    ]
  const kind = isMapping(object) ? ownValue(object, 'kind') : ''
  if (typeof kind !== 'string' || kind.endsWith('Review')) return []
  const namespace = textAt(metadataOf(object), 'namespace')
  // The API server generates a name for a LimitRange that has none.
  const isNamedByServer = kind === 'LimitRange' && textAt(metadataOf(object), 'name') === ''
  const errors = [
    ...validateMetadata(object, { isNamespaced: namespace !== '', nameFormat: 'subdomain' }),
    ...validateFinalizerNames(object),
  ]
  const isNameError = ({ field }: FieldProblem): boolean =>
    field === 'metadata.name' || field === 'metadata.generateName'
  // Kinds with their own name format still need a name. Subresource bodies need none.
  const shouldReport = (problem: FieldProblem): boolean =>
    !isNameError(problem) || (problem.reason === 'FieldValueRequired' && !subresourceKinds.has(kind))
  if (isNamedByServer) return errors.filter(problem => !isNameError(problem))
  return customNameKinds.has(kind) || subresourceKinds.has(kind) ? errors.filter(shouldReport) : errors
}

/** These groups accept unqualified finalizer names. */
const lenientFinalizerGroups: ReadonlySet<string> = new Set([
  'admissionregistration.k8s.io',
  'apiextensions.k8s.io',
  'apiregistration.k8s.io',
])

/** Source: kubernetes, pkg/apis/core/validation, `ValidateFinalizerName`. */
function validateFinalizerNames(object: unknown): readonly FieldProblem[] {
  const apiVersion = isMapping(object) ? textAt(object, 'apiVersion') : ''
  if (lenientFinalizerGroups.has(apiVersion.split('/')[0] ?? '')) return []
  return stringsOf(metadataOf(object).finalizers).flatMap((finalizer, index) =>
    finalizer.includes('/') || standardFinalizers.has(finalizer)
      ? []
      : [
          invalid(
            `metadata.finalizers[${index}]`,
            finalizer,
            'name is neither a standard finalizer name nor is it fully qualified',
          ),
        ],
  )
}

/** Fills in the server-managed fields that a client may omit. */
function withStoredMetadata(object: unknown, old: unknown): unknown {
  const [metadata, oldMetadata] = [metadataOf(object), metadataOf(old)]
  const stored = Object.fromEntries(
    ['uid', 'creationTimestamp', 'deletionTimestamp', 'deletionGracePeriodSeconds'].flatMap(name => {
      const value = ownValue(oldMetadata, name)
      return value === undefined ? [] : [[name, name === 'uid' ? (ownValue(metadata, name) ?? value) : value]]
    }),
  )
  return { metadata: { ...metadata, ...stored } }
}
