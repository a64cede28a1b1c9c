/** Port of apimachinery's `validate/content`. Error messages match the API server's. */

const dnsLabelPattern = '[a-z0-9]([-a-z0-9]*[a-z0-9])?'
const dnsSubdomainPattern = `${dnsLabelPattern}(\\.${dnsLabelPattern})*`
const labelKeyPattern = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'
const labelValuePattern = `(${labelKeyPattern})?`

/** Returns the UTF-8 length, which is what name limits count. */
export function byteLength(text: string): number {
  let bytes = 0
  for (const character of text) {
    const code = character.codePointAt(0) ?? 0
    bytes += code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4
  }
  return bytes
}

const tooLongMessage = (max: number): string => `must be no more than ${max} bytes`

const isDnsLabel = (text: string): boolean => /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/.test(text)
const isDnsSubdomain = (text: string): boolean => text.split('.').every(isDnsLabel)

function regexError(message: string, pattern: string, examples: readonly string[]): string {
  return `${message} (e.g. ${examples.map(example => `'${example}', `).join(' or ')}regex used for validation is '${pattern}')`
}

export function dnsSubdomainErrors(text: string): readonly string[] {
  const errors = byteLength(text) > 253 ? [tooLongMessage(253)] : []
  if (!isDnsSubdomain(text))
    errors.push(
      regexError(
        "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character",
        dnsSubdomainPattern,
        ['example.com'],
      ),
    )
  return errors
}

export function dnsLabelErrors(text: string): readonly string[] {
  const errors = byteLength(text) > 63 ? [tooLongMessage(63)] : []
  if (isDnsLabel(text)) return errors
  errors.push(
    isDnsSubdomain(text)
      ? 'must not contain dots'
      : regexError(
          "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character",
          dnsLabelPattern,
          ['my-name', '123-abc'],
        ),
  )
  return errors
}

/** The API server's message for a name that is not an RFC 1035 label. */
export const dns1035Message =
  "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"

const labelKeyMessage =
  "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character"
const keyExamples = ['MyName', 'my.name', '123-abc']

/** A qualified name has an optional DNS subdomain prefix. */
export function qualifiedNameErrors(text: string): readonly string[] {
  const parts = text.split('/')
  if (parts.length > 2)
    return [
      `a valid label key ${regexError(labelKeyMessage, labelKeyPattern, keyExamples)} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`,
    ]
  const errors: string[] = []
  const name = parts.at(-1) ?? ''
  if (parts.length === 2) {
    const [prefix = ''] = parts
    const prefixErrors = prefix === '' ? ['must be non-empty'] : dnsSubdomainErrors(prefix)
    errors.push(...prefixErrors.map(error => `prefix part ${error}`))
  }
  if (name === '') errors.push('name part must be non-empty')
  else if (byteLength(name) > 63) errors.push(`name part ${tooLongMessage(63)}`)
  if (!/^([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]$/.test(name))
    errors.push(`name part ${regexError(labelKeyMessage, labelKeyPattern, keyExamples)}`)
  return errors
}

export function labelValueErrors(text: string): readonly string[] {
  const errors = byteLength(text) > 63 ? [tooLongMessage(63)] : []
  if (!/^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$/.test(text))
    errors.push(
      regexError(
        "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character",
        labelValuePattern,
        ['MyValue', 'my_value', '12345'],
      ),
    )
  return errors
}

/** Validates a ConfigMap or Secret key. */
export function configKeyErrors(text: string): readonly string[] {
  const errors = byteLength(text) > 253 ? ['must be no more than 253 characters'] : []
  if (!/^[-._a-zA-Z0-9]+$/.test(text))
    errors.push(
      regexError(
        "a valid config key must consist of alphanumeric characters, '-', '_' or '.'",
        '[-._a-zA-Z0-9]+',
        ['key.name', 'KEY_NAME', 'key-name'],
      ),
    )
  if (text === '.' || text === '..') errors.push(`must not be '${text}'`)
  else if (text.startsWith('..')) errors.push("must not start with '..'")
  return errors
}

export function pathSegmentErrors(text: string): readonly string[] {
  if (text === '.' || text === '..') return [`may not be '${text}'`]
  return ['/', '%'].filter(part => text.includes(part)).map(part => `may not contain '${part}'`)
}

/** Masks the trailing dash allowed in a name prefix. Like upstream, drops one extra character. */
export const maskTrailingDash = (text: string): string =>
  text.length > 1 && text.endsWith('-') ? `${text.slice(0, -2)}a` : text

export function dns1035LabelErrors(text: string): readonly string[] {
  const errors = byteLength(text) > 63 ? [tooLongMessage(63)] : []
  return isDnsLabel(text) && /^[a-z]/.test(text) ? errors : [...errors, dns1035Message]
}

/** Length limits always count bytes, but some of the API server's messages say characters. */
export const withCharacterUnit = (errors: readonly string[]): readonly string[] =>
  errors.map(message => message.replace(/ bytes$/, ' characters'))
