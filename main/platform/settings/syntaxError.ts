import { bisect } from '#shared/async/index.ts'
import { errorMessage } from '#shared/errors/index.ts'

/** Adds the line to a JSON.parse message. Node 20 never reports it, and later versions only for some errors. */
export function describeSyntaxError(text: string, message: string): string {
  const [suffix = '', position] = /(?: in JSON)? at position (\d+)(?: \(line .*\))?$/.exec(message) ?? []
  const offset = position === undefined ? unexpectedTokenOffset(text) : Number(position)
  const line = text.slice(0, offset).split('\n').length
  return `The file is not valid JSON (line ${line}: ${message.replace(suffix, '').replace(/\s+/g, ' ')}).`
}

/** Returns the offset of the first unexpected token, or of the last character if there is none. */
function unexpectedTokenOffset(text: string): number {
  return bisect(text.trimEnd().length - 1, index => hasUnexpectedToken(text.slice(0, index + 1)))
}

function hasUnexpectedToken(text: string): boolean {
  try {
    JSON.parse(text)
    return false
  } catch (error) {
    return errorMessage(error).startsWith('Unexpected token')
  }
}
