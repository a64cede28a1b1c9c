import type { Command } from 'commander'
import type { SchemaField, SchemaPlace } from '#shared/ipc/index.ts'
import { type GroupVersionKind, parseApiVersion, visibleText } from '#shared/kube/index.ts'
import { WrongCommand } from './ending.ts'
import { explainText } from './explainText.ts'
import { findKind } from './kinds.ts'
import { type OpenedSource, type SourceOptions, withSource } from './session.ts'

interface ExplainOptions extends SourceOptions {
  readonly apiVersion?: string
  readonly recursive: boolean
}

export function addExplain(program: Command, version: string, source: (command: Command) => Command): void {
  source(
    program
      .command('explain')
      .description('show the schema of a resource type or field')
      .argument('<kind.path>', 'resource type and optional field path, such as deployments.spec.strategy'),
  )
    .option('--api-version <version>', 'API version, such as apps/v1 (default: the preferred version)')
    .option('--recursive', 'list all nested fields without descriptions', false)
    .action((asked: string, options: ExplainOptions) =>
      withSource(options, version, source => explain(source, asked, options)),
    )
}

/** @throws AppError `gone` if the kind or field does not exist */
async function explain(source: OpenedSource, asked: string, options: ExplainOptions): Promise<void> {
  const { info, path } = kindAndPath(source, asked, options.apiVersion)
  const { group, version, kind } = info
  const place = await source.engine.handlers['explorer.fields'](
    { context: source.entry.id, group, version, kind, path: [...path] },
    source.ended,
  )
  const head = { group, version, kind }
  const inside = options.recursive ? await everyField(source, head, place) : null
  console.log(visibleText(explainText(head, place, inside)).trimEnd())
}

/** Group names also contain dots, so the longest prefix that names a kind wins. */
function kindAndPath(
  { api }: OpenedSource,
  asked: string,
  apiVersion: string | undefined,
): { readonly info: GroupVersionKind; readonly path: readonly string[] } {
  const segments = asked.split('.')
  if (segments.some(segment => segment === ''))
    throw new WrongCommand(`Invalid field path "${asked}": a segment is empty.`)
  const wanted = apiVersion === undefined ? null : parseApiVersion(apiVersion)
  for (let count = segments.length; count > 1; count--) {
    const name = segments.slice(0, count).join('.')
    const found = tried(() => findKind(api, name))
    if (found !== null) return { info: inVersion(found, wanted), path: segments.slice(count) }
  }
  return { info: inVersion(findKind(api, segments[0] ?? ''), wanted), path: segments.slice(1) }

  function inVersion(found: GroupVersionKind, gv: typeof wanted): GroupVersionKind {
    if (gv === null) return found
    const served = api.discovery
      .get()
      .resources.find(one => one.group === gv.group && one.version === gv.version && one.kind === found.kind)
    if (served !== undefined) return served
    throw new WrongCommand(`The API server does not serve ${found.kind} in ${apiVersion}.`)
  }
}

function tried<T>(find: () => T): T | null {
  try {
    return find()
  } catch {
    return null
  }
}

/** Maximum number of fields printed with `--recursive`. */
const mostFields = 5000

/** Collects all nested fields with their depth, without descending into recursive types. */
async function everyField(
  source: OpenedSource,
  { group, version, kind }: GroupVersionKind,
  place: SchemaPlace,
): Promise<readonly { readonly depth: number; readonly field: SchemaField }[]> {
  const found: { depth: number; field: SchemaField }[] = []
  const add = async (fields: readonly SchemaField[], depth: number): Promise<void> => {
    for (const field of fields) {
      if (found.length >= mostFields) return
      found.push({ depth, field })
      if (!field.hasFields || field.isRecursive) continue
      const inner = await source.engine.handlers['explorer.fields'](
        { context: source.entry.id, group, version, kind, path: [...field.path] },
        source.ended,
      )
      await add(inner.fields, depth + 1)
    }
  }
  await add(place.fields, 0)
  return found
}
