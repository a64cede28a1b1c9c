/** The parts of Kyverno's CEL libraries that Gatehouse implements. Source: kyverno/sdk, extensions/cel/libs. */
import { type Type, types } from '../check/types.ts'
import { globalFunction, type Library, memberFunction } from '../libraries/define.ts'
import { kubernetesLibraries, patchLibrary } from '../libraries/index.ts'
import { fromJson } from '../values/json.ts'
import { createTimestamp } from '../values/time.ts'
import { CelError, OpaqueValue, OptionalValue, type Result, type Value } from '../values/value.ts'
import type { Dialect } from './policy.ts'

/** Supplies the data that Kyverno reads from outside the request. A method throws if the data is unavailable. */
export interface KyvernoHost {
  /** Milliseconds since the epoch. */
  readonly now: number
  readonly allowedImages: readonly string[]
  readonly allowedValues: readonly string[]
  /** Null if the object does not exist. */
  get(apiVersion: string, resource: string, namespace: string, name: string): unknown
  list(apiVersion: string, resource: string, namespace: string): readonly unknown[]
  imageMetadata(image: string): unknown
}

const { bool, dyn, string } = types
const resourceType = types.opaque('resource.Context')
const imageDataType = types.opaque('imagedata.Context')
const timeType = types.opaque('time.Context')
const imageType = types.opaque('kyverno.image')

class HostValue extends OpaqueValue {
  readonly type: Type
  readonly host: KyvernoHost

  constructor(type: Type, host: KyvernoHost) {
    super()
    this.type = type
    this.host = host
  }

  equals(other: OpaqueValue): boolean {
    return other === this
  }

  override toString(): string {
    return 'library'
  }
}

const imagePattern =
  /^(?:(localhost|[\w-]+(?:\.[\w-]+)+(?::\d+)?|[\w-]+:\d+)\/)?([a-z0-9_./-]{2,255})(?::([\w.-]{1,128}))?(?:@(sha256:[0-9a-f]{64}))?$/

class ImageValue extends OpaqueValue {
  readonly type = imageType
  readonly registry: string
  readonly repository: string
  readonly tag: string
  readonly digest: string

  constructor([, host = 'docker.io', path = '', tag = 'latest', digest = '']: RegExpExecArray) {
    super()
    this.registry = host === 'docker.io' ? 'index.docker.io' : host
    this.repository = this.registry === 'index.docker.io' && !path.includes('/') ? `library/${path}` : path
    this.tag = digest === '' ? tag : ''
    this.digest = digest
  }

  equals(other: OpaqueValue): boolean {
    return other instanceof ImageValue && String(other) === String(this)
  }

  override toString(): string {
    return `${this.registry}/${this.repository}${this.digest === '' ? `:${this.tag}` : `@${this.digest}`}`
  }
}

function parseImage(text: string): Result {
  const parts = imagePattern.exec(text)
  return parts === null ? new CelError(`could not parse reference: ${text}`) : new ImageValue(parts)
}

function parseServiceAccount(username: string): Value {
  const [, namespace = '', name = ''] = /^system:serviceaccount:([^:]*):([^:]*)/.exec(username) ?? []
  return fromJson({ Name: name, Namespace: namespace })
}

function getResource(
  { host }: HostValue,
  apiVersion: string,
  resource: string,
  namespace: string,
  name: string,
): Result {
  const object = host.get(apiVersion, resource, namespace, name)
  return object === null
    ? new CelError(`failed to get resource: ${resource} "${name}" not found`)
    : fromJson(object)
}

const listResources = ({ host }: HostValue, apiVersion: string, resource: string, namespace: string): Value =>
  fromJson({ items: host.list(apiVersion, resource, namespace) })

/** Unlike the standard `orValue`, Kyverno's also accepts a value that is not optional. */
function orValue(value: Value, fallback: Value): Value {
  if (!(value instanceof OptionalValue)) return value
  return value.value === undefined ? fallback : value.value
}

const library: Library = {
  since: 0,
  macros: ['kyverno'],
  functions: [
    globalFunction('@orValue', [dyn, dyn], dyn, orValue),
    ...['image', 'parseImageReference'].map(name => globalFunction(name, [string], imageType, parseImage)),
    globalFunction('isImage', [string], bool, (text: string) => imagePattern.test(text)),
    memberFunction('containsDigest', [imageType], bool, (image: ImageValue) => image.digest !== ''),
    memberFunction('identifier', [imageType], string, (image: ImageValue) => image.digest || image.tag),
    ...(['registry', 'repository', 'tag', 'digest'] as const).map(part =>
      memberFunction(part, [imageType], string, (image: ImageValue) => image[part]),
    ),
    ...['parseServiceAccount', 'user.parseServiceAccount'].map(name =>
      globalFunction(name, [string], types.map(string, string), parseServiceAccount),
    ),
    memberFunction('Get', [resourceType, string, string, string, string], dyn, getResource),
    memberFunction('List', [resourceType, string, string, string], dyn, listResources),
    memberFunction('GetMetadata', [imageDataType, string], dyn, ({ host }: HostValue, image: string) =>
      fromJson(host.imageMetadata(image)),
    ),
    memberFunction('now', [timeType], types.timestamp, ({ host }: HostValue) =>
      createTimestamp(BigInt(Math.trunc(host.now)) * 1_000_000n),
    ),
  ],
}

const hostTypes = Object.entries({ resource: resourceType, image: imageDataType, time: timeType })
const variables = new Map([...hostTypes, ['exceptions', types.map(string, types.list(string))]])

export const kyvernoDialects: Readonly<Record<'validate' | 'mutate', Dialect>> = {
  validate: { variables, libraries: [...kubernetesLibraries, library] },
  mutate: {
    variables,
    libraries: [...kubernetesLibraries, patchLibrary, { ...library, allowsMixedLiterals: true }],
  },
}

/** The values of the dialect's variables, for `AdmissionInput.extras`. */
export function createKyvernoValues(host: KyvernoHost): ReadonlyMap<string, Value> {
  const { allowedImages, allowedValues } = host
  const values = new Map<string, Value>(hostTypes.map(([name, type]) => [name, new HostValue(type, host)]))
  return values.set('exceptions', fromJson({ allowedImages, allowedValues }))
}
