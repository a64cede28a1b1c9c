import { tooLong } from '#shared/apiserver/schema/problem.ts'
import { byteLength, isEqual, isMapping } from '#shared/kube/index.ts'
import type { Field } from './field.ts'
import { configKey } from './formats.ts'
import { type Check, eachEntry, immutable, type Result, type Rule, required, validate } from './rules.ts'

const maxBytes = 1024 * 1024

const validKeys: Check = eachEntry(key => field => configKey(field.withValue(key)))

const totalSize = (map: Field, sizeOf: (text: string) => number): number =>
  map.keys.reduce((sum, key) => sum + sizeOf(map.entry(key).text), 0)

const decodedSize = (base64: string): number =>
  Math.floor((base64.length * 3) / 4) - (base64.endsWith('==') ? 2 : base64.endsWith('=') ? 1 : 0)

/** With `immutable: true`, the data cannot change and the flag cannot be removed. */
const immutableData: Check = object =>
  object.get('immutable').old === true &&
  ['immutable', 'data', 'binaryData']
    .map(name => object.get(name))
    .map(
      field =>
        !isEqual(field.value ?? {}, field.old ?? {}) &&
        field.forbidden('field is immutable when `immutable` is set'),
    )

export const configMap: Rule = [
  immutableData,
  {
    data: [
      validKeys,
      eachEntry(
        key => field =>
          field.root.get('binaryData').has(key) &&
          field.invalid('duplicate of key present in binaryData', key),
      ),
    ],
    binaryData: validKeys,
  },
  object =>
    totalSize(object.get('data'), byteLength) + totalSize(object.get('binaryData'), decodedSize) > maxBytes &&
    tooLong('[]', maxBytes),
]

/** Unlike the API server, omits the JSON parser's message, because it can leak Secret data. */
function validateDockerConfig(entry: Field): Result {
  if (!entry.isSet) return entry.required()
  try {
    const parsed: unknown = JSON.parse(atob(entry.text))
    if (parsed === null || isMapping(parsed)) return false
  } catch {
    // Reported below.
  }
  return entry.invalid('must be a JSON object', '<secret contents redacted>')
}

function checkRequiredKeys(secret: Field): Result {
  const data = secret.get('data')
  const requireKeys = (...names: readonly string[]): Result =>
    names.map(name => !data.keys.includes(name) && data.entry(name).required())
  switch (secret.get('type').text) {
    case 'kubernetes.io/service-account-token':
      return validate(
        required(),
        secret.get('metadata.annotations').entry('kubernetes.io/service-account.name'),
      )
    case 'kubernetes.io/dockercfg':
      return validateDockerConfig(data.entry('.dockercfg'))
    case 'kubernetes.io/dockerconfigjson':
      return validateDockerConfig(data.entry('.dockerconfigjson'))
    case 'kubernetes.io/basic-auth':
      return (
        !data.keys.some(key => key === 'username' || key === 'password') &&
        requireKeys('username', 'password')
      )
    case 'kubernetes.io/ssh-auth':
      return validate(required(), data.entry('ssh-privatekey'))
    case 'kubernetes.io/tls':
      return requireKeys('tls.crt', 'tls.key')
    default:
      return false
  }
}

export const secret: Rule = [
  { type: immutable },
  immutableData,
  { data: [validKeys, data => totalSize(data, decodedSize) > maxBytes && tooLong('data', maxBytes)] },
  checkRequiredKeys,
]
