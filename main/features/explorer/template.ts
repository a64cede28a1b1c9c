import { printYaml } from '#shared/diff/index.ts'
import type { ApiOperation, KindSchema } from '#shared/ipc/index.ts'
import { apiVersionOf } from '#shared/kube/index.ts'
import { childrenOf, describeNode, rootNode, type SchemaNode } from './schemaNode.ts'

const maxDepth = 6

/**
 * Returns a starter YAML body with the kind's required fields.
 * @param schema null if the server has no schema for the kind
 */
export function createBodyTemplate({ body, method }: ApiOperation, schema: KindSchema | null): string {
  if (body === null || body.kind === '' || method === 'DELETE' || method === 'PATCH') return ''
  const { group, version, kind } = body
  const typeMeta = version === '' ? {} : { apiVersion: apiVersionOf({ group, version }), kind }
  const required = schema === null ? {} : buildRequiredFields(schema, rootNode(schema), 0)
  const { apiVersion: _apiVersion, kind: _kind, metadata: _metadata, status: _status, ...rest } = required
  const hasSpec = schema !== null && childrenOf(schema, rootNode(schema)).some(({ name }) => name === 'spec')
  return printYaml({ ...typeMeta, metadata: { name: '' }, ...(hasSpec && { spec: {} }), ...rest })
}

function buildRequiredFields(schema: KindSchema, node: SchemaNode, depth: number): Record<string, unknown> {
  if (depth > maxDepth) return {}
  return Object.fromEntries(
    childrenOf(schema, node)
      .filter(child => child.isRequired || (depth === 0 && child.name === 'spec'))
      .map(child => [child.name, placeholderValue(schema, child, depth + 1)]),
  )
}

function placeholderValue(schema: KindSchema, node: SchemaNode, depth: number): unknown {
  const { choices, defaultValue } = describeNode(schema, node)
  const { type, format, properties, 'x-kubernetes-int-or-string': isIntOrString } = node.schema
  if (defaultValue !== '') return JSON.parse(defaultValue)
  if (choices[0] !== undefined) return choices[0]
  if (type === 'array') {
    const item = buildRequiredFields(schema, node, depth)
    return Object.keys(item).length === 0 ? [] : [item]
  }
  if (type === 'object' && properties === undefined) return {}
  if (type === 'integer' || type === 'number' || format === 'int-or-string' || isIntOrString === true)
    return 0
  if (type === 'boolean') return false
  return childrenOf(schema, node).length > 0 ? buildRequiredFields(schema, node, depth) : ''
}
