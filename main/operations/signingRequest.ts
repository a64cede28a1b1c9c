/** A value of DER (X.690). */
interface Element {
  readonly tag: number
  readonly content: Buffer
}

/** Attributes that Kubernetes reads as user and group, by their object identifier. */
const attributes: ReadonlyMap<string, string> = new Map([
  ['550403', 'CN'],
  ['55040a', 'O'],
])
const extensionRequest = '2a864886f70d01090e'
const alternativeNames = '551d11'
/** By the tag of a GeneralName (RFC 5280). */
const nameForms: ReadonlyMap<number, string> = new Map([
  [0x81, 'email'],
  [0x82, 'DNS'],
  [0x86, 'URI'],
  [0x87, 'IP'],
])
const bmpString = 0x1e

/**
 * Whom a certificate would prove its holder to be: `CN=jane`, `O=admins`, `DNS:shop.example`. Empty where that
 * cannot be read.
 * @param request `spec.request`: PKCS #10 (RFC 2986) as PEM, in base64
 */
export function identityAsked(request: string): readonly string[] {
  const pem = Buffer.from(request, 'base64').toString('latin1')
  // Of several blocks the server may read another one than would be shown.
  if (pem.split('-----BEGIN').length !== 2) return []
  const [, body = ''] = /-----BEGIN CERTIFICATE REQUEST-----([\s\w+/=]*)-----END/.exec(pem) ?? []
  const [whole] = inside({ tag: 0, content: Buffer.from(body, 'base64') })
  const [, subject, , asked] = inside(inside(whole)[0])
  const names = inside(subject)
    .flatMap(inside)
    .map(inside)
    .flatMap(([id, value]) => {
      const attribute = attributes.get(id?.content.toString('hex') ?? '')
      if (attribute === undefined || value === undefined) return []
      return `${attribute}=${new TextDecoder(value.tag === bmpString ? 'utf-16be' : 'utf-8').decode(value.content)}`
    })
  const alternatives = listedUnder(alternativeNames, listedUnder(extensionRequest, inside(asked)))
  return [...names, ...alternatives.map(alternativeOf)]
}

function alternativeOf({ tag, content }: Element): string {
  const form = nameForms.get(tag) ?? 'other'
  if (form !== 'IP') return `${form}:${content.toString()}`
  return `IP:${content.length === 4 ? content.join('.') : content.toString('hex').replace(/.{4}(?!$)/g, '$&:')}`
}

/** Attributes and extensions alike begin with their identifier and end with a wrapped list. */
function listedUnder(id: string, entries: readonly Element[]): readonly Element[] {
  return entries
    .map(inside)
    .filter(([own]) => own?.content.toString('hex') === id)
    .flatMap(parts => inside(parts.at(-1)))
    .flatMap(inside)
}

function inside(element: Element | undefined): readonly Element[] {
  const elements: Element[] = []
  let rest = element?.content ?? Buffer.alloc(0)
  while (rest.length >= 2) {
    const [tag = 0, size = 0] = rest
    const start = size < 0x80 ? 2 : 2 + size - 0x80
    const length = size < 0x80 ? size : rest.subarray(2, start).reduce((sum, byte) => sum * 256 + byte, 0)
    elements.push({ tag, content: rest.subarray(start, start + length) })
    rest = rest.subarray(start + length)
  }
  return elements
}
