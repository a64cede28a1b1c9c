import type { ClusterState } from '#shared/apiserver/request/types.ts'
import {
  createTypeProvider,
  declareSchema,
  PolicyCompiler,
  readSchema,
} from '#shared/cel/kubernetes/index.ts'
import { fieldsOf, listOf, textOf } from './json.ts'

/** Adds `status.typeChecking` to a ValidatingAdmissionPolicy. Returns other objects unchanged. */
export function withTypeCheckStatus(object: unknown, cluster: ClusterState): unknown {
  const { kind, metadata, spec } = fieldsOf(object)
  if (kind !== 'ValidatingAdmissionPolicy') return object
  const warnings = listOf(fieldsOf(spec).validations).flatMap((validation, index) => {
    const expression = textOf(fieldsOf(validation).expression)
    const messages = findMatchedKinds(spec, cluster).flatMap(matchedKind => {
      const schema = cluster.schema(matchedKind)
      if (schema.state !== 'known') return []
      const resolve = (reference: string): unknown => schema.schemas[reference.split('/').at(-1) ?? '']
      const declared = declareSchema(readSchema(schema.schemas[schema.root], resolve), schema.root, true)
      if (declared === null) return []
      const schemaTypes = { provider: createTypeProvider(declared.structs, true), object: declared.type }
      const compiler = new PolicyCompiler({ minor: cluster.minor, hasParams: false, schemaTypes })
      return compiler.compile('validation', expression).issues.map(({ message }) => message)
    })
    if (messages.length === 0) return []
    return [{ fieldRef: `spec.validations[${index}].expression`, warning: messages.join('\n') }]
  })
  const { generation } = fieldsOf(metadata)
  return {
    ...fieldsOf(object),
    status: { observedGeneration: generation, typeChecking: { expressionWarnings: warnings } },
  }
}

function findMatchedKinds(spec: unknown, { servedApis }: ClusterState) {
  const rules = listOf(fieldsOf(fieldsOf(spec).matchConstraints).resourceRules).map(fieldsOf)
  return servedApis.resources.filter(({ group, version, resource }) =>
    rules.some(
      ({ apiGroups, apiVersions, resources }) =>
        listOf(apiGroups).includes(group) &&
        listOf(apiVersions).includes(version) &&
        listOf(resources).includes(resource),
    ),
  )
}
