import { quoteGo } from '#shared/text/index.ts'
import { types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import { compareNumbers, compareStrings } from '../values/equality.ts'
import { CelError, OpaqueValue, type Result } from '../values/value.ts'
import { oneTraversalCost } from './costs.ts'
import { globalFunction } from './define.ts'
import { methodsOf, orderingMethods } from './methods.ts'

const semverType = types.struct('kubernetes.Semver')
const { bool, int, string } = types

interface Version {
  readonly numbers: readonly [major: bigint, minor: bigint, patch: bigint]
  /** The identifiers after `-`. Numeric ones are bigints. */
  readonly preRelease: readonly (bigint | string)[]
  /** The identifiers after `+`, which do not affect ordering. */
  readonly build: readonly string[]
}

class SemverValue extends OpaqueValue {
  readonly type = semverType
  readonly version: Version

  constructor(version: Version) {
    super()
    this.version = version
  }

  equals(other: OpaqueValue): boolean {
    return other instanceof SemverValue && compareVersions(this.version, other.version) === 0
  }

  override toString(): string {
    const { numbers, preRelease, build } = this.version
    const preReleaseSuffix = preRelease.length === 0 ? '' : `-${preRelease.join('.')}`
    const buildSuffix = build.length === 0 ? '' : `+${build.join('.')}`
    return numbers.join('.') + preReleaseSuffix + buildSuffix
  }
}

/** Component names for error messages. */
const componentNames = [
  ['major', 'Major'],
  ['minor', 'Minor'],
  ['patch', 'Patch'],
] as const

function parseComponent(text: string, index: number): bigint | CelError {
  const [lowercase, capitalized] = componentNames[index] ?? ['', '']
  if (!/^[0-9]*$/.test(text))
    return new CelError(`Invalid character(s) found in ${lowercase} number ${quoteGo(text)}`)
  if (/^0./.test(text))
    return new CelError(`${capitalized} number must not contain leading zeroes ${quoteGo(text)}`)
  return parseUint64(text)
}

function parseUint64(text: string): bigint | CelError {
  const error =
    text === ''
      ? 'invalid syntax'
      : BigInt.asUintN(64, BigInt(text)) === BigInt(text)
        ? null
        : 'value out of range'
  return error === null ? BigInt(text) : new CelError(`strconv.ParseUint: parsing ${quoteGo(text)}: ${error}`)
}

function parsePreReleasePart(text: string): bigint | string | CelError {
  if (text === '') return new CelError('Prerelease is empty')
  if (/^[0-9]+$/.test(text))
    return /^0./.test(text)
      ? new CelError(`Numeric PreRelease version must not contain leading zeroes ${quoteGo(text)}`)
      : parseUint64(text)
  return /^[0-9A-Za-z-]+$/.test(text)
    ? text
    : new CelError(`Invalid character(s) found in prerelease ${quoteGo(text)}`)
}

function parseBuildPart(text: string): string | CelError {
  if (text === '') return new CelError('Build meta data is empty')
  return /^[0-9A-Za-z-]+$/.test(text)
    ? text
    : new CelError(`Invalid character(s) found in build meta data ${quoteGo(text)}`)
}

function parseParts<Part>(
  text: string | null,
  parsePart: (part: string) => Part | CelError,
): Part[] | CelError {
  const parts: Part[] = []
  for (const part of text === null ? [] : text.split('.')) {
    const value = parsePart(part)
    if (value instanceof CelError) return value
    parts.push(value)
  }
  return parts
}

/** Splits at the first separator, like Go's `strings.Cut`. */
function cut(text: string, separator: string): readonly [before: string, after: string | null] {
  const index = text.indexOf(separator)
  return index < 0 ? [text, null] : [text.slice(0, index), text.slice(index + 1)]
}

/** Splits on dots into at most three parts. */
function splitVersion(text: string): readonly string[] {
  const [first = '', second, ...rest] = text.split('.')
  if (second === undefined) return [first]
  return rest.length === 0 ? [first, second] : [first, second, rest.join('.')]
}

function parseStrictly(text: string): Version | CelError {
  if (text === '') return new CelError('Version string empty')
  const [majorText = '', minorText = '', rest] = splitVersion(text)
  if (rest === undefined) return new CelError('No Major.Minor.Patch elements found')
  const major = parseComponent(majorText, 0)
  if (major instanceof CelError) return major
  const minor = parseComponent(minorText, 1)
  if (minor instanceof CelError) return minor
  const [withoutBuild, buildText] = cut(rest, '+')
  const [patchText, preReleaseText] = cut(withoutBuild, '-')
  const patch = parseComponent(patchText, 2)
  if (patch instanceof CelError) return patch
  const preRelease = parseParts(preReleaseText, parsePreReleasePart)
  if (preRelease instanceof CelError) return preRelease
  const build = parseParts(buildText, parseBuildPart)
  return build instanceof CelError ? build : { numbers: [major, minor, patch], preRelease, build }
}

/** Strips a `v` prefix and leading zeros, and defaults missing components to zero. */
function parseLoosely(text: string): Version | CelError {
  const parts = splitVersion(text.replace(/^v/, '')).map(part => {
    // Go measures the length in bytes.
    if (new TextEncoder().encode(part).length <= 1) return part
    const trimmed = part.replace(/^0+/, '')
    return /^[0-9]/.test(trimmed) ? trimmed : `0${trimmed}`
  })
  if (parts.length < 3 && /[+-]/.test(parts.at(-1) ?? ''))
    return new CelError('short version cannot contain PreRelease/Build meta data')
  return parseStrictly([...parts, '0', '0'].slice(0, 3).join('.'))
}

function compareParts(a: bigint | string, b: bigint | string): number {
  if (typeof a === 'bigint') return typeof b === 'bigint' ? compareNumbers(a, b) : -1
  return typeof b === 'bigint' ? 1 : compareStrings(a, b)
}

/** Returns null unless both are strict semantic versions. */
export function compareSemver(a: string, b: string): number | null {
  const [left, right] = [parseStrictly(a), parseStrictly(b)]
  return left instanceof CelError || right instanceof CelError ? null : compareVersions(left, right)
}

function compareVersions(a: Version, b: Version): number {
  for (const [index, value] of a.numbers.entries()) {
    const order = compareNumbers(value, b.numbers[index] ?? 0n)
    if (order !== 0) return order
  }
  const [aParts, bParts] = [a.preRelease, b.preRelease]
  // A release sorts after its pre-releases.
  if (aParts.length === 0 || bParts.length === 0) return Math.sign(bParts.length - aParts.length)
  for (const [index, part] of aParts.entries()) {
    const counterpart = bParts[index]
    const order = counterpart === undefined ? 1 : compareParts(part, counterpart)
    if (order !== 0) return order
  }
  return Math.sign(aParts.length - bParts.length)
}

const parseVersion = (text: string, isLoose = false): Version | CelError =>
  isLoose ? parseLoosely(text) : parseStrictly(text)

function toSemver(text: string, isLoose?: boolean): Result {
  const version = parseVersion(text, isLoose)
  return version instanceof CelError ? version : new SemverValue(version)
}

const isSemver = (text: string, isLoose?: boolean): boolean =>
  !(parseVersion(text, isLoose) instanceof CelError)

const method = methodsOf<SemverValue>(semverType)

export const semverFunctions: readonly FunctionDefinition[] = [
  globalFunction('semver', [string], semverType, toSemver, oneTraversalCost),
  globalFunction('semver', [string, bool], semverType, toSemver, oneTraversalCost),
  globalFunction('isSemver', [string], bool, isSemver, oneTraversalCost),
  globalFunction('isSemver', [string, bool], bool, isSemver, oneTraversalCost),
  ...orderingMethods<SemverValue>(semverType, (a, b) => compareVersions(a.version, b.version)),
  // As upstream, uint64 components silently wrap to int64.
  ...componentNames.map(([name], index) =>
    method(name, [], int, ({ version }) => BigInt.asIntN(64, version.numbers[index] ?? 0n)),
  ),
]
