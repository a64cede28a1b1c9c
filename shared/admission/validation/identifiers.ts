import { dns1035Message } from '#shared/kube/index.ts'

/** Validates an RFC 1035 label, the format of version and kind names. */
export function validateDns1035Label(text: string): readonly string[] {
  const errors = text.length > 63 ? ['must be no more than 63 bytes'] : []
  if (!/^[a-z]([-a-z0-9]*[a-z0-9])?$/.test(text)) errors.push(dns1035Message)
  return errors
}

/** CEL keywords and reserved words. */
const reserved: ReadonlySet<string> = new Set([
  ...['true', 'false', 'null', 'in', 'as', 'break', 'const', 'continue', 'else', 'for', 'function', 'if'],
  ...['import', 'let', 'loop', 'package', 'namespace', 'return', 'var', 'void', 'while'],
])

export const isCelIdentifier = (text: string): boolean =>
  /^[_a-zA-Z][_a-zA-Z0-9]*$/.test(text) && !reserved.has(text)
