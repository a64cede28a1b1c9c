import { qualifiedName } from './formats.ts'
import { type Check, oneOf, type Rule, required, validate, when } from './rules.ts'

const commonPaths = ['metadata.name', 'metadata.namespace', 'metadata.uid']
const volumePaths = ['metadata.annotations', 'metadata.labels', ...commonPaths]
const envPaths = [
  ...[...commonPaths, 'spec.nodeName', 'spec.serviceAccountName'],
  ...['status.hostIP', 'status.hostIPs', 'status.podIP', 'status.podIPs'],
]
const knownPaths = [...volumePaths, ...envPaths, 'spec.restartPolicy', 'spec.schedulerName', 'status.phase']

const createFieldRefCheck =
  (supportedPaths: readonly string[]): Check =>
  ref => {
    const [version, path] = [ref.get('apiVersion'), ref.get('fieldPath')]
    const conversionError = (detail: string): ReturnType<Check> =>
      path.invalid(`error converting fieldPath: ${detail}`)
    if (path.isEmpty) return path.required()
    if (version.isSet && !version.is('v1')) return conversionError(`unsupported pod version: ${version.text}`)
    const [, mapName, key = ''] = /^metadata\.(labels|annotations)\['(.*)'\]$/s.exec(path.text) ?? []
    if (mapName !== undefined)
      return qualifiedName(ref.withValue(mapName === 'labels' ? key : key.toLowerCase()))
    // spec.host is the former name of spec.nodeName.
    const canonicalPath = path.is('spec.host') ? path.withValue('spec.nodeName') : path
    if (!canonicalPath.is(...knownPaths)) return conversionError(`field label not supported: ${path.text}`)
    return validate(oneOf(...supportedPaths), canonicalPath)
  }

export const envFieldRef: Rule = createFieldRefCheck(envPaths)
export const volumeFieldRef: Rule = createFieldRefCheck(volumePaths)

const supportedResources = ['limits', 'requests'].flatMap(part =>
  ['cpu', 'ephemeral-storage', 'memory'].map(name => `${part}.${name}`),
)

const binaryUnits = ['Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei']
const sizeDivisors = ['', 'k', 'M', 'G', 'T', 'P', 'E', ...binaryUnits].map(unit => `1${unit}`)

const validateDivisor: Check = field => {
  const [, name] = /^(?:limits|requests)\.(cpu|memory)$/.exec(field.parent.get('resource').text) ?? []
  if (name === undefined || field.is('0', ...(name === 'cpu' ? ['1m', '1'] : sizeDivisors))) return false
  const allowed = name === 'cpu' ? '1m and 1' : sizeDivisors.join(', ')
  return field.invalid(
    `only divisor's values ${allowed} are supported with the ${name} resource`,
    field.parent.get('resource').value,
  )
}

export const resourceFieldRef: Rule = {
  resource: required(
    when(({ text }) => !/^(limits|requests)\.hugepages-/.test(text), oneOf(...supportedResources)),
  ),
  divisor: validateDivisor,
}
