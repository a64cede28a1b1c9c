import { joinErrors } from '#shared/apiserver/go/index.ts'
import { checkSchema } from '#shared/apiserver/schema/check.ts'
import { coerceEmbedded } from '#shared/apiserver/schema/coerce.ts'
import { validateEmbeddedResources } from '#shared/apiserver/schema/embedded.ts'
import type { FieldProblem } from '#shared/apiserver/schema/problem.ts'
import { prune } from '#shared/apiserver/schema/prune.ts'
import { evaluateDefaultRules } from '#shared/apiserver/schema/rules.ts'
import { RuleTree } from '#shared/apiserver/schema/ruleTree.ts'
import { readStructural } from '#shared/apiserver/schema/structuralSchema.ts'
import { fieldsOf } from '#shared/kube/index.ts'
import { embeddedResource, isMetaField, isResource, pathTo, type SchemaNode } from './schemaNodes.ts'

/** The API server does not check defaults below `additionalProperties`. */
export const hasCheckedDefault = (node: SchemaNode): boolean =>
  node.field.has('default') && pathTo(node).every(({ keyword }) => keyword !== 'additionalProperties')

/** The nodes from the enclosing `apiVersion`, `kind` or `metadata` to `node`. Empty outside those fields. */
function metaPathTo(node: SchemaNode): readonly SchemaNode[] {
  const path = pathTo(node)
  const inResource = path.slice(path.findLastIndex(isResource) + 1)
  return inResource.some(isMetaField) ? inResource : []
}

export function hasUnprunedDefault(node: SchemaNode): boolean {
  if (!node.field.has('default') || metaPathTo(node).length > 0) return false
  const schema = readStructural(node.field.value)
  return prune(schema.default ?? null, schema, isResource(node)).prunedPaths.length > 0
}

function validateMetaDefault(node: SchemaNode): readonly FieldProblem[] {
  const field = node.field.get('default')
  const fields = metaPathTo(node).reduceRight(
    (value, { keyword, name }) => (keyword === 'items' ? [value] : { [name]: value }),
    field.value,
  )
  const resource = { apiVersion: 'validation/v1', kind: 'Validation', ...fieldsOf(fields) }
  const problems = validateEmbeddedResources(resource, readStructural({ [embeddedResource]: true }))
  const detail = joinErrors(problems.map(({ message }) => message.replace(/^\./, '')))
  return problems.length > 0 ? [field.invalid(`must result in valid metadata: ${detail}`)] : []
}

/** Checks a default against its own schema. Source: `schema/defaulting/validation.go`. */
export function validateDefault(node: SchemaNode): readonly FieldProblem[] {
  const { value, path, context } = node.field.get('default')
  const schema = readStructural({ ...fieldsOf(node.field.value), [embeddedResource]: isResource(node) })
  const metaProblems =
    metaPathTo(node).length > 0 ? validateMetaDefault(node) : validateEmbeddedResources(value, schema, path)
  if (metaProblems.length > 0) return metaProblems
  // The API server normalizes the metadata of embedded resources first.
  const coerced = coerceEmbedded(schema.default ?? null, schema).value
  const { failures } = checkSchema(schema.json, coerced, '', { minor: context.minor, isDefault: true })
  if (failures.length > 0) return failures.map(({ toProblem }) => toProblem(path))
  const tree = new RuleTree(schema, schema, isResource(node), {
    minor: context.minor,
    resolve: () => undefined,
  })
  return evaluateDefaultRules(tree, coerced, path)
}
