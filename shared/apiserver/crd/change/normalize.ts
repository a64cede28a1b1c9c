import { at, type Fields, fieldsOf, isMapping, listOf, maxJsonDepth, objectAt } from '#shared/kube/index.ts'

export const documentationKeywords: readonly string[] = ['description', 'title', 'example', 'externalDocs']

/** Fields for which an empty value differs from no value. */
const keptWhenEmpty: readonly string[] = ['default', 'example', 'additionalProperties']

/** Drops the values that the API server omits when it stores a CRD. */
export function omitEmpty(fields: unknown): Record<string, unknown> {
  const isEmpty = (value: unknown): boolean =>
    value === false || value === '' || (Array.isArray(value) && value.length === 0)
  return Object.fromEntries(
    Object.entries(fieldsOf(fields)).filter(
      ([name, value]) =>
        value !== null && value !== undefined && (keptWhenEmpty.includes(name) || !isEmpty(value)),
    ),
  )
}

/** Drops the `ignored` keywords, and those that only state the default behavior, at every level. */
export function normalizeSchema(json: unknown, ignored: readonly string[] = [], depth = 0): Fields {
  if (depth > maxJsonDepth) return {}
  const { properties, ...schema } = omitEmpty(json)
  const normalize = (child: unknown): Fields => normalizeSchema(child, ignored, depth + 1)
  for (const keyword of ignored) delete schema[keyword]
  if (schema['x-kubernetes-list-type'] === 'atomic') delete schema['x-kubernetes-list-type']
  if (schema['x-kubernetes-map-type'] === 'granular') delete schema['x-kubernetes-map-type']
  for (const keyword of ['items', 'additionalProperties', 'not'])
    if (isMapping(schema[keyword])) schema[keyword] = normalize(schema[keyword])
  for (const keyword of ['allOf', 'anyOf', 'oneOf', 'x-kubernetes-validations'])
    if (Array.isArray(schema[keyword])) schema[keyword] = listOf(schema[keyword]).map(normalize)
  const children = Object.entries(fieldsOf(properties)).map(([name, child]) => [name, normalize(child)])
  return children.length === 0 ? schema : { ...schema, properties: Object.fromEntries(children) }
}

/** Flattens `spec.conversion` and applies its defaults. */
export function normalizeConversion(spec: unknown): Fields {
  const { strategy, webhook, ...others } = objectAt(spec, 'conversion')
  const { clientConfig, ...settings } = fieldsOf(webhook)
  const service = at(clientConfig, 'service')
  return omitEmpty({
    ...others,
    ...settings,
    ...fieldsOf(clientConfig),
    strategy: strategy || 'None',
    service: isMapping(service) && { port: 443, ...omitEmpty(service) },
  })
}
