import { InvalidArgumentError } from 'commander'
import { type JsonPath, JsonPathError, parseJsonPath } from '#shared/printing/jsonPath.ts'
import { parseTemplate, type Template } from '#shared/printing/template.ts'

export interface CustomColumn {
  readonly header: string
  readonly path: JsonPath
}

/** The parsed value of `get -o`. */
export type Output =
  | { readonly format: 'table' | 'wide' | 'name' | 'json' | 'yaml' }
  | { readonly format: 'jsonpath' | 'jsonpath-as-json'; readonly template: Template }
  | { readonly format: 'custom-columns'; readonly columns: readonly CustomColumn[] }

const simpleFormats = ['table', 'wide', 'name', 'json', 'yaml'] as const

export const outputFormats: string = `${simpleFormats.join(', ')}, jsonpath=TEMPLATE, jsonpath-as-json=TEMPLATE, custom-columns=HEADER:PATH,...`

/** @throws InvalidArgumentError */
export function parseOutput(text: string): Output {
  const simpleFormat = simpleFormats.find(format => format === (text.toLowerCase() || 'table'))
  if (simpleFormat !== undefined) return { format: simpleFormat }
  const [, format, argument = ''] = /^([^=]+)=(.+)$/s.exec(text) ?? []
  if (format === 'custom-columns') return { format, columns: argument.split(',').map(parseColumn) }
  if (format !== 'jsonpath' && format !== 'jsonpath-as-json')
    throw new InvalidArgumentError(`Use one of: ${outputFormats}`)
  try {
    return { format, template: parseTemplate(argument) }
  } catch (error) {
    throw error instanceof JsonPathError
      ? new InvalidArgumentError(`Invalid JSONPath: ${error.message}.`)
      : error
  }
}

/** @throws InvalidArgumentError */
export function parsePath(text: string): JsonPath {
  const path = parseJsonPath(text)
  if (path === null)
    throw new InvalidArgumentError(`"${text}" is not a valid JSONPath. Example: .metadata.name`)
  return path
}

function parseColumn(text: string): CustomColumn {
  const colon = text.indexOf(':')
  if (colon < 0) throw new InvalidArgumentError(`Column "${text}" must have the form HEADER:PATH.`)
  return { header: text.slice(0, colon), path: parsePath(text.slice(colon + 1)) }
}

/** The response format to request from the server for an output format. */
export function getResponseFormat({ format }: Output): 'table' | 'objects' {
  return format === 'table' || format === 'wide' || format === 'name' ? 'table' : 'objects'
}
