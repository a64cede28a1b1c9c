/** Flux's post-build variable substitution. Source: fluxcd/pkg/envsubst. */

import { isUtf8 } from 'node:buffer'
import { RE2JS } from 're2js'
import { manifestLimits } from '#shared/manifest/limits.ts'
import { BuildError } from './omissions.ts'

/** Returns undefined if the variable is not set. */
export type GetVariable = (name: string) => string | undefined

const maxNesting = 20
const maxPatternInput = 2000
const defaultOperators = ['=', ':=', ':-', ':?', ':+']
const headPattern = /\$\{(#?)([\p{L}\p{Nd}_]+)(:[-=?+]?|=|[,^]{1,2}|\/[/#%]?|##?|%%?|(?=\}))/uy

const syntaxError = (): BuildError =>
  new BuildError('buildFailed', 'A variable has invalid syntax. To keep a dollar sign, write it twice.')

function checkLength(length: number): void {
  if (length > manifestLimits.bytes)
    throw new BuildError('refused', 'The variables make the object too large.')
}

/** @throws BuildError for invalid syntax, or a variable without a value or default */
export function substitute(text: string, getVariable: GetVariable): string {
  let offset = 0
  const readUntil = (ends: string, escapes: readonly string[], depth: number, isSingle = false): string => {
    // Except in a default, an argument is either one variable or some text.
    if (isSingle && text.startsWith('${', offset)) return readVariable(depth + 1)
    let result = ''
    while (offset < text.length && !ends.includes(text.charAt(offset))) {
      if (isSingle && text.startsWith('${', offset)) throw syntaxError()
      if (text.startsWith('${', offset)) result += readVariable(depth + 1)
      else {
        if (escapes.some(sequence => text.startsWith(sequence, offset))) offset++
        result += text.charAt(offset++)
      }
      checkLength(result.length)
    }
    if (isSingle && result === '') throw syntaxError()
    return result
  }
  const readVariable = (depth: number): string => {
    headPattern.lastIndex = offset
    const [head, lengthSign, name = '', operator = ''] = headPattern.exec(text) ?? []
    if (head === undefined || depth > maxNesting || (lengthSign !== '' && operator !== ''))
      throw syntaxError()
    offset += head.length
    const isReplacement = operator.startsWith('/')
    const escapes = isReplacement ? ['$$', '\\/', '\\\\'] : []
    const separators = isReplacement ? '/' : operator === ':' ? ':}' : '}'
    const isDefault = defaultOperators.includes(operator)
    const args = /^[,^]|^$/.test(operator) ? [] : [readUntil(separators, escapes, depth, !isDefault)]
    if (isReplacement || (operator === ':' && text[offset] === ':')) {
      if (text[offset] !== operator[0]) throw syntaxError()
      while (text[offset] === operator[0]) offset++
      if (!isReplacement || text[offset] !== '}') args.push(readUntil('}', escapes, depth, true))
    }
    if (text[offset++] !== '}') throw syntaxError()
    const value = getVariable(name)
    if (isDefault) return value || args.join('')
    if (value === undefined)
      throw new BuildError(
        'buildFailed',
        `The variable ${name} is not set and has no default, which is an error since kustomize-controller 1.9.`,
      )
    return lengthSign === '' ? applyOperator(operator, value, args) : String(Buffer.byteLength(value))
  }
  return readUntil('', ['$$'], 0)
}

function applyOperator(operator: string, value: string, [first = '', second]: readonly string[]): string {
  switch (operator) {
    case ',':
      return value.replace(/^./u, letter => letter.toLowerCase())
    case ',,':
      return value.toLowerCase()
    case '^':
      return value.replace(/^./u, letter => letter.toUpperCase())
    case '^^':
      return value.toUpperCase()
    case ':':
      return getSubstring(value, first, second)
    case '/':
      return value.replace(first, () => second ?? '')
    case '//':
      checkLength(value.length * (second?.length ?? 0))
      return value.replaceAll(first, () => second ?? '')
    case '/#':
      return second !== undefined && value.startsWith(first) ? second + value.slice(first.length) : value
    case '/%':
      return second !== undefined && value.endsWith(first) ? value.slice(0, -first.length) + second : value
    case '#':
    case '##':
      return toText(trimPrefix(value, first, operator === '##'))
    case '%':
    case '%%':
      return reverse(trimPrefix(reverse(value), reverse(first), operator === '%%').toString())
    default:
      return value
  }
}

const reverse = (text: string): string => [...text].reverse().join('')

/** Offsets count bytes. A negative one counts from the end. */
function getSubstring(value: string, offset: string, length: string | undefined): string {
  if (![offset, length ?? '0'].every(text => /^[+-]?\d+$/.test(text))) return value
  return toText(
    Buffer.from(value)
      .subarray(Number(offset))
      .subarray(0, length === undefined ? undefined : Number(length)),
  )
}

function toText(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString()
  throw new BuildError(
    'buildFailed',
    'A variable is cut inside a non-ASCII character, because Flux counts bytes.',
  )
}

function trimPrefix(value: string, glob: string, isLongest: boolean): Buffer {
  if (/[[\\]/.test(glob) || value.length + glob.length > maxPatternInput)
    throw new BuildError('unknownValue', 'A variable uses a pattern that Gatehouse does not evaluate.')
  const pattern = RE2JS.compile(
    [...glob].map(char => (char === '*' ? '.*' : char === '?' ? '.' : RE2JS.quote(char))).join(''),
  )
  const bytes = Buffer.from(value)
  const lengths = Array.from({ length: bytes.length }, (_, index) => index + 1)
  return bytes.subarray(
    (isLongest ? lengths.reverse() : lengths).find(length =>
      pattern.matches(bytes.toString('utf8', 0, length)),
    ),
  )
}
