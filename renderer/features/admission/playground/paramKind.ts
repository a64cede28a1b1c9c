import type { KindRef } from '#renderer/components/cel/targets.ts'

const maxScanLength = 100_000

/** Extracts `paramKind` from policy YAML that may be incomplete. Returns null if it is not set. */
export function parseParamKind(text: string): KindRef | null {
  const block = /^( *)["']?paramKind["']?:([^\n]*\n?(?:\1[ \t]+[^\n]*\n?)*)/m.exec(
    text.slice(0, maxScanLength),
  )?.[2]
  if (block === undefined) return null
  const readField = (name: string): string =>
    new RegExp(`(?:^|[\\s{,])["']?${name}["']?:[ \\t]*["']?([^\\s"',}]+)`).exec(block)?.[1] ?? ''
  const [apiVersion, kind] = [readField('apiVersion'), readField('kind')]
  return apiVersion === '' || kind === '' ? null : { apiVersion, kind }
}
