import { mask } from './mask.ts'

/** Shorter values would match ordinary words. Pattern-based redaction covers them. */
const minSecretLength = 6
/** Minimum length for a line of a key or a fragment of a truncated secret. */
const minFragmentLength = 16
const minBase64Length = 8
/** Tokens rotate during long sessions, so the oldest secrets are evicted beyond this many variants. */
const maxVariants = 20_000

/**
 * Masks the credentials in use, in any common encoding. Complements pattern-based redaction by matching exact
 * values.
 */
export class KnownSecrets {
  /** Ordered from least to most recently added. */
  readonly #variantsBySecret = new Map<string, readonly Variant[]>()
  /** Longest variants first. The index allows a single pass over the text. */
  readonly #variantsByPrefix = new Map<string, Variant[]>()
  #variantCount = 0

  get size(): number {
    return this.#variantsBySecret.size
  }

  add(...values: readonly string[]): void {
    for (const value of values.map(text => text.trim())) {
      if (value.length < minSecretLength) continue
      const existing = this.#variantsBySecret.get(value)
      this.#variantsBySecret.delete(value)
      this.#variantsBySecret.set(value, existing ?? this.#addToIndex(buildVariants(value)))
    }
    for (const oldest of this.#variantsBySecret.keys()) {
      if (this.#variantCount <= maxVariants || this.#variantsBySecret.size === 1) break
      this.#evict(oldest)
    }
  }

  mask(text: string): string {
    let result = ''
    let maskedEnd = 0
    let hasMatched = false
    for (let index = 0; index + minSecretLength <= text.length; index++) {
      const variant = this.#variantsByPrefix
        .get(prefixAt(text, index))
        ?.find(candidate => text.startsWith(candidate.text, index))
      if (variant === undefined) continue
      const { from, to } = matchRange(variant, text, index)
      if (!hasMatched || from >= maskedEnd) result += text.slice(maskedEnd, Math.max(from, maskedEnd)) + mask
      hasMatched = true
      maskedEnd = Math.max(maskedEnd, to)
    }
    return result + text.slice(maskedEnd)
  }

  #addToIndex(variants: readonly Variant[]): readonly Variant[] {
    this.#variantCount += variants.length
    for (const variant of variants) {
      const bucket = this.#variantsByPrefix.get(prefixAt(variant.text, 0)) ?? []
      const index = bucket.findIndex(({ text }) => text.length < variant.text.length)
      bucket.splice(index < 0 ? bucket.length : index, 0, variant)
      this.#variantsByPrefix.set(prefixAt(variant.text, 0), bucket)
    }
    return variants
  }

  #evict(value: string): void {
    const variants = this.#variantsBySecret.get(value) ?? []
    this.#variantsBySecret.delete(value)
    this.#variantCount -= variants.length
    for (const variant of variants) {
      const prefix = prefixAt(variant.text, 0)
      const bucket = this.#variantsByPrefix.get(prefix)?.filter(candidate => candidate !== variant) ?? []
      if (bucket.length === 0) this.#variantsByPrefix.delete(prefix)
      else this.#variantsByPrefix.set(prefix, bucket)
    }
  }
}

function prefixAt(text: string, index: number): string {
  return text.slice(index, index + minSecretLength)
}

/** Returns the range of a match, extended to the adjacent base64 characters that share its bits. */
function matchRange(
  variant: Variant,
  text: string,
  index: number,
): { readonly from: number; readonly to: number } {
  let [from, to] = [index, index + variant.text.length]
  if (!variant.isBase64) return { from, to }
  while (index - from < 4 && /[\w+/-]/.test(text.charAt(from - 1))) from--
  to += /^[\w+/-]{0,4}={0,2}/.exec(text.slice(to, to + 6))?.[0].length ?? 0
  return { from, to }
}

interface Variant {
  readonly text: string
  readonly isBase64: boolean
}

/** Returns the raw, escaped, encoded and truncated variants of a secret. */
function buildVariants(value: string): readonly Variant[] {
  const lines = value.split(/\r?\n/).map(line => line.trim())
  const fragments =
    lines.length > 1 ? lines.filter(line => line.length >= minFragmentLength) : edgeFragments(value)
  const variants = [value, ...fragments].flatMap(text => [
    ...[...escapedVariants(text), ...hexVariants(text)].map(variant => ({ text: variant, isBase64: false })),
    ...base64Variants(text).map(variant => ({ text: variant, isBase64: true })),
  ])
  const distinct = new Map(variants.map(variant => [variant.text, variant]))
  return [...distinct.values()].filter(
    ({ text, isBase64 }) => text.length >= (isBase64 ? minBase64Length : minSecretLength),
  )
}

/** The start and end of a long secret, which remain if a message truncates it. */
function edgeFragments(value: string): readonly string[] {
  if (value.length < 2 * minFragmentLength) return []
  return [value.slice(0, minFragmentLength), value.slice(-minFragmentLength)]
}

function escapedVariants(text: string): readonly string[] {
  const escapeJson = (inner: string): string => JSON.stringify(inner).slice(1, -1)
  const uri = encodeURIComponent(text.toWellFormed())
  return [
    text,
    escapeJson(text),
    escapeJson(escapeJson(text)),
    uri,
    uri.replaceAll('%20', '+'),
    uri.replace(/%[0-9A-F]{2}/g, code => code.toLowerCase()),
    new URLSearchParams({ v: text }).toString().slice(2),
  ]
}

function hexVariants(text: string): readonly string[] {
  const hex = Buffer.from(text, 'utf8').toString('hex')
  return [hex, hex.toUpperCase()]
}

function base64Variants(text: string): readonly string[] {
  const bytes = Buffer.from(text, 'utf8')
  return [0, 1, 2].flatMap(offset => base64At(bytes, offset))
}

/**
 * Encodes the bytes as if preceded by `offset` unknown bytes, dropping the characters that depend on adjacent
 * data. This finds a secret inside a larger encoded string, such as `user:password`.
 */
function base64At(bytes: Buffer, offset: number): readonly string[] {
  const padded = Buffer.concat([Buffer.alloc(offset), bytes])
  const encoded = padded.subarray(0, padded.length - (padded.length % 3)).toString('base64')
  const inner = encoded.slice(offset === 0 ? 0 : 4)
  return [inner, inner.replaceAll('+', '-').replaceAll('/', '_')]
}
