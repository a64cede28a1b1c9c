import type { Discovery } from '#shared/ipc/index.ts'
import { type ManifestRef, parseApiVersion, type ResourceInfo } from '#shared/kube/index.ts'

/** Only this many characters are searched. */
const maxSearchLength = 200_000

/** Works on incomplete text. Missing fields are empty. */
export function parseManifestIdentity(text: string): ManifestRef {
  const head = text.slice(0, maxSearchLength).replaceAll('\r\n', '\n')
  if (/^\s*\{/.test(head)) return parseJsonIdentity(head)
  const topLevelField = (field: string) =>
    parseScalar(new RegExp(`^${field}:[ \\t]+(.*)$`, 'm').exec(head)?.[1])
  const metadata = /^metadata:[ \t]*(\{.*|)(?:#.*)?\n?((?:[ \t]+.*\n?|[ \t]*\n|#.*\n?)*)/m.exec(head)
  const flowMapping = metadata?.[1] ?? ''
  const blockMapping = metadata?.[2] ?? ''
  const indent = /^([ \t]+)\S/m.exec(blockMapping)?.[1] ?? '  '
  const metadataField = (field: string) =>
    flowMapping === ''
      ? parseScalar(new RegExp(`^${indent}${field}:[ \\t]+(.*)$`, 'm').exec(blockMapping)?.[1])
      : parseScalar(new RegExp(`[{,]\\s*["']?${field}["']?:\\s*([^,}]*)`).exec(flowMapping)?.[1])
  return {
    apiVersion: topLevelField('apiVersion'),
    kind: topLevelField('kind'),
    namespace: metadataField('namespace'),
    name: metadataField('name'),
  }
}

function parseJsonIdentity(text: string): ManifestRef {
  const findField = (field: string, source: string) =>
    new RegExp(`"${field}"\\s*:\\s*"([^"]*)"`).exec(source)?.[1] ?? ''
  const metadata = /"metadata"\s*:\s*(\{[\s\S]*)/.exec(text)?.[1] ?? ''
  return {
    apiVersion: findField('apiVersion', text),
    kind: findField('kind', text),
    namespace: findField('namespace', metadata),
    name: findField('name', metadata),
  }
}

function parseScalar(text: string | undefined): string {
  const scalar = (text ?? '').replace(/\s+#.*$/, '').trim()
  return /^(["']).*\1$/.test(scalar) ? scalar.slice(1, -1) : scalar
}

/** The resource of an object's kind. Null if the kind is missing or not served. */
export function findServedKind(
  discovery: Discovery | null,
  { apiVersion, kind }: ManifestRef,
): ResourceInfo | null {
  if (apiVersion === '' || kind === '') return null
  const { group, version } = parseApiVersion(apiVersion)
  return (
    discovery?.resources.find(
      info => info.group === group && info.version === version && info.kind === kind,
    ) ?? null
  )
}
