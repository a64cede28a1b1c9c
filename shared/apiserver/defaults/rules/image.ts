/** Image references as github.com/distribution/reference parses them. */

const hostLabel = '(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9])'
const host = `(?:${hostLabel}(?:\\.${hostLabel})*|\\[[a-fA-F0-9:]+\\])(?::[0-9]+)?`
const pathSegment = '[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*'
const path = `${pathSegment}(?:/${pathSegment})*`
const tag = '\\w[\\w.-]{0,127}'
const digest = '[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,}'
const referencePattern = new RegExp(`^(${host}/)(${path})(?::(${tag}))?(?:@(${digest}))?$`)

/** The digest algorithms that are compiled into the API server. */
const supportedDigest = /^(?:sha256:[a-f0-9]{64}|sha384:[a-f0-9]{96}|sha512:[a-f0-9]{128})$/
const maxLength = { reference: 4096, path: 255 }

/** Adds the default registry: `x` becomes `docker.io/library/x`. */
function normalize(image: string): string {
  const slash = image.indexOf('/')
  if (slash < 0) return `docker.io/library/${image}`
  const prefix = image.slice(0, slash)
  const rest = image.slice(slash + 1)
  const isHost = prefix === 'localhost' || /[.:]/.test(prefix) || prefix.toLowerCase() !== prefix
  const domain = prefix === 'index.docker.io' || !isHost ? 'docker.io' : prefix
  const name = isHost ? rest : image
  return domain === 'docker.io' && !name.includes('/') ? `${domain}/library/${name}` : `${domain}/${name}`
}

/** Returns the default pull policy, which is Always for an explicit or implied `latest` tag. */
export function getDefaultPullPolicy(image: string): 'Always' | 'IfNotPresent' {
  // Skip the regular expression for input that cannot be a valid reference.
  if (image.length > maxLength.reference || /^[a-f0-9]{64}$/.test(image)) return 'IfNotPresent'
  const match = referencePattern.exec(normalize(image))
  if (match === null) return 'IfNotPresent'
  const [, , name = '', imageTag, imageDigest] = match
  if (name.length > maxLength.path || (imageDigest !== undefined && !supportedDigest.test(imageDigest)))
    return 'IfNotPresent'
  const effectiveTag = imageTag ?? (imageDigest === undefined ? 'latest' : '')
  return effectiveTag === 'latest' ? 'Always' : 'IfNotPresent'
}
