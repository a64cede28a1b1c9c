import type { Command } from 'commander'
import type { SchemaField, SchemaFieldDetails } from '#shared/ipc/index.ts'
import { escapeHidden, type GroupVersionKind, parseApiVersion } from '#shared/kube/index.ts'
import { UsageError } from './exit.ts'
import { formatSchema, type NestedField } from './explainText.ts'
import { addSourceCommand } from './flags.ts'
import { findKind } from './kinds.ts'
import { type OpenedSource, type SourceOptions, withSource } from './session.ts'

type ReadField = (path: readonly string[]) => Promise<SchemaFieldDetails>

interface ExplainOptions extends SourceOptions {
  readonly apiVersion?: string
  readonly recursive: boolean
}

export function addExplainCommand(program: Command): void {
  addSourceCommand(program, 'explain')
    .description('show the schema of a resource type or field')
    .argument('<kind.path>', 'resource type and optional field path, such as deployments.spec.strategy')
    .option('--api-version <version>', 'API version, such as apps/v1 (default: the preferred version)')
    .option('--recursive', 'list all nested fields without descriptions', false)
    .action((target: string, options: ExplainOptions) =>
      withSource(options, source => explain(source, target, options)),
    )
}

/** @throws AppError `gone` if the kind or field does not exist */
async function explain(source: OpenedSource, target: string, options: ExplainOptions): Promise<void> {
  const { info, path } = parseTarget(source, target, options.apiVersion)
  const { group, version, kind } = info
  const request = { context: source.entry.id, group, version, kind }
  const readField: ReadField = fieldPath =>
    source.engine.handlers['explorer.fields']({ ...request, path: [...fieldPath] }, source.signal)
  const node = await readField(path)
  const nestedFields = options.recursive ? await collectFields(node, readField) : null
  console.log(escapeHidden(formatSchema(info, node, nestedFields)).trimEnd())
}

/** Group names also contain dots, so the longest prefix that names a kind wins. */
function parseTarget(
  { api }: OpenedSource,
  target: string,
  apiVersion: string | undefined,
): { readonly info: GroupVersionKind; readonly path: readonly string[] } {
  const segments = target.split('.')
  if (segments.some(segment => segment === ''))
    throw new UsageError(`Invalid field path "${target}": a segment is empty.`)
  const groupVersion = apiVersion === undefined ? null : parseApiVersion(apiVersion)
  for (let count = segments.length; count > 1; count--) {
    const name = segments.slice(0, count).join('.')
    const match = tryOrNull(() => findKind(api, name))
    if (match !== null) return { info: resolveVersion(match, groupVersion), path: segments.slice(count) }
  }
  return { info: resolveVersion(findKind(api, segments[0] ?? ''), groupVersion), path: segments.slice(1) }

  function resolveVersion(match: GroupVersionKind, gv: typeof groupVersion): GroupVersionKind {
    if (gv === null) return match
    const served = api.discovery
      .get()
      .resources.find(
        info => info.group === gv.group && info.version === gv.version && info.kind === match.kind,
      )
    if (served !== undefined) return served
    throw new UsageError(`The API server does not serve ${match.kind} in ${apiVersion}.`)
  }
}

function tryOrNull<T>(action: () => T): T | null {
  try {
    return action()
  } catch {
    return null
  }
}

/** Maximum number of fields printed with `--recursive`. */
const maxFields = 5000

/** Collects all nested fields with their depth, without descending into recursive types. */
async function collectFields(
  node: SchemaFieldDetails,
  readField: ReadField,
): Promise<readonly NestedField[]> {
  const collected: NestedField[] = []
  const visit = async (fields: readonly SchemaField[], depth: number): Promise<void> => {
    for (const field of fields) {
      if (collected.length >= maxFields) return
      collected.push({ depth, field })
      if (!field.hasFields || field.isRecursive) continue
      const child = await readField(field.path)
      await visit(child.fields, depth + 1)
    }
  }
  await visit(node.fields, 0)
  return collected
}
