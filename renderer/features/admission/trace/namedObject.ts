import type { Discovery } from '#shared/ipc/index.ts'
import { parseApiVersion, type ResourceInfo } from '#shared/kube/index.ts'

/** The identity of the object in a manifest, found without parsing or validating it. */
export interface NamedObject {
  readonly apiVersion: string
  readonly kind: string
  readonly namespace: string
  readonly name: string
}

/** Only this many characters are searched. */
const maxLength = 200_000

/** Works on incomplete text. Missing fields are empty. */
export function namedObject(text: string): NamedObject {
  const start = text.slice(0, maxLength).replaceAll('\r\n', '\n')
  if (/^\s*\{/.test(start)) return fromJson(start)
  const top = (field: string) => valueIn(new RegExp(`^${field}:[ \\t]+(.*)$`, 'm').exec(start)?.[1])
  const metadata = /^metadata:[ \t]*(\{.*|)(?:#.*)?\n?((?:[ \t]+.*\n?|[ \t]*\n|#.*\n?)*)/m.exec(start)
  const flow = metadata?.[1] ?? ''
  const inner = metadata?.[2] ?? ''
  const indent = /^([ \t]+)\S/m.exec(inner)?.[1] ?? '  '
  const within = (field: string) =>
    flow === ''
      ? valueIn(new RegExp(`^${indent}${field}:[ \\t]+(.*)$`, 'm').exec(inner)?.[1])
      : valueIn(new RegExp(`[{,]\\s*["']?${field}["']?:\\s*([^,}]*)`).exec(flow)?.[1])
  return {
    apiVersion: top('apiVersion'),
    kind: top('kind'),
    namespace: within('namespace'),
    name: within('name'),
  }
}

function fromJson(text: string): NamedObject {
  const found = (field: string, where: string) =>
    new RegExp(`"${field}"\\s*:\\s*"([^"]*)"`).exec(where)?.[1] ?? ''
  const metadata = /"metadata"\s*:\s*(\{[\s\S]*)/.exec(text)?.[1] ?? ''
  return {
    apiVersion: found('apiVersion', text),
    kind: found('kind', text),
    namespace: found('namespace', metadata),
    name: found('name', metadata),
  }
}

function valueIn(text: string | undefined): string {
  const plain = (text ?? '').replace(/\s+#.*$/, '').trim()
  return /^(["']).*\1$/.test(plain) ? plain.slice(1, -1) : plain
}

/** The resource of an object's kind. Null if the kind is missing or not served. */
export function servedKind(
  discovery: Discovery | null,
  { apiVersion, kind }: NamedObject,
): ResourceInfo | null {
  if (apiVersion === '' || kind === '') return null
  const { group, version } = parseApiVersion(apiVersion)
  return (
    discovery?.resources.find(
      info => info.group === group && info.version === version && info.kind === kind,
    ) ?? null
  )
}
