import { isSet, type JsonObject, objectAt, objectsAt, textAt } from '#shared/kube/index.ts'

interface SecretReference {
  readonly secret: string
  /** `envVar NAME`, or `envFrom`. */
  readonly source: string
}

/** Names of all secrets that a pod refers to. Source: kubernetes, pkg/api/pod/util.go. */
export function getReferencedSecrets(spec: JsonObject): readonly string[] {
  const containers = ['initContainers', 'containers', 'ephemeralContainers'].flatMap(listField =>
    objectsAt(spec, listField),
  )
  return [
    ...objectsAt(spec, 'imagePullSecrets').map(secret => textAt(secret, 'name')),
    ...containers.flatMap(getContainerSecrets).map(({ secret }) => secret),
    ...objectsAt(spec, 'volumes').flatMap(getVolumeSecrets),
  ].filter(name => name !== '')
}

const volumeSecretRefFields = [
  ...['cephfs', 'cinder', 'flexVolume', 'rbd', 'scaleIO', 'iscsi', 'storageos'].map(
    kind => [kind, 'secretRef'] as const,
  ),
  ['csi', 'nodePublishSecretRef'] as const,
]

function getVolumeSecrets(volume: JsonObject): readonly string[] {
  return [
    textAt(volume, 'azureFile', 'secretName'),
    textAt(volume, 'secret', 'secretName'),
    ...objectsAt(volume, 'projected', 'sources').map(projection => textAt(projection, 'secret', 'name')),
    ...volumeSecretRefFields.map(([kind, field]) => textAt(volume, kind, field, 'name')),
  ]
}

function getContainerSecrets(container: JsonObject): readonly SecretReference[] {
  const envRefs = objectsAt(container, 'env').flatMap(variable => {
    if (!isSet(variable, 'valueFrom', 'secretKeyRef')) return []
    const secret = textAt(variable, 'valueFrom', 'secretKeyRef', 'name')
    return [{ secret, source: `envVar ${textAt(variable, 'name')}` }]
  })
  const envFromRefs = objectsAt(container, 'envFrom').flatMap(source =>
    isSet(source, 'secretRef') ? [{ secret: textAt(source, 'secretRef', 'name'), source: 'envFrom' }] : [],
  )
  return [...envRefs, ...envFromRefs]
}

/**
 * Returns an error for the first Secret that the ServiceAccount does not list, or null. Checks volumes, init
 * containers, containers, then pull secrets. An ephemeral container update checks only ephemeral containers.
 */
export function checkMountableSecrets(
  pod: JsonObject,
  account: JsonObject,
  accountName: string,
  isEphemeralUpdate: boolean,
): string | null {
  const spec = objectAt(pod, 'spec')
  const namesAt = (field: string): ReadonlySet<string> =>
    new Set(objectsAt(account, field).map(secret => textAt(secret, 'name')))
  const mountable = namesAt('secrets')
  const formatError = (subject: string, secret: string): string =>
    `${subject}="${secret}" is not allowed because service account ${accountName} does not reference that secret`
  if (isEphemeralUpdate)
    return checkContainerSecrets(spec, 'ephemeralContainers', 'ephemeral container', mountable, formatError)
  for (const volume of objectsAt(spec, 'volumes')) {
    if (!isSet(volume, 'secret')) continue
    const secret = textAt(volume, 'secret', 'secretName')
    if (!mountable.has(secret)) return formatError('volume with secret.secretName', secret)
  }
  const containerError =
    checkContainerSecrets(spec, 'initContainers', 'init container', mountable, formatError) ??
    checkContainerSecrets(spec, 'containers', 'container', mountable, formatError)
  if (containerError !== null) return containerError
  const pullSecrets = namesAt('imagePullSecrets')
  for (const [index, secret] of objectsAt(spec, 'imagePullSecrets').entries()) {
    const secretName = textAt(secret, 'name')
    if (pullSecrets.has(secretName)) continue
    const subject = `imagePullSecrets[${index}].name="${secretName}"`
    return `${subject} is not allowed because service account ${accountName} does not reference that imagePullSecret`
  }
  return null
}

function checkContainerSecrets(
  spec: JsonObject,
  listField: string,
  label: string,
  mountable: ReadonlySet<string>,
  formatError: (subject: string, secret: string) => string,
): string | null {
  for (const container of objectsAt(spec, listField)) {
    const reference = getContainerSecrets(container).find(({ secret }) => !mountable.has(secret))
    if (reference === undefined) continue
    const subject = `${label} ${textAt(container, 'name')} with ${reference.source}`
    return formatError(`${subject} referencing secret.secretName`, reference.secret)
  }
  return null
}
