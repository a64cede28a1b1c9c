/** The report's document model and its two formats. Every string in a block is plain, untrusted text. */
import { createHash } from 'node:crypto'
import { escapeHidden } from '#shared/kube/index.ts'
import { escapeMarkdown, markdownTable } from '#shared/printing/markdown.ts'

export type Block =
  | { readonly type: 'h1' | 'h2' | 'h3' | 'p'; readonly text: string }
  | { readonly type: 'list'; readonly items: readonly string[] }
  /** The first row is the header. */
  | { readonly type: 'table'; readonly rows: readonly (readonly string[])[] }

export function toMarkdown(blocks: readonly Block[]): string {
  const prefixes = { h1: '# ', h2: '## ', h3: '### ', p: '' }
  const render = (block: Block): string => {
    if (block.type === 'table') return markdownTable(block.rows)
    if (block.type === 'list') return block.items.map(item => `- ${escapeMarkdown(item)}\n`).join('')
    return `${prefixes[block.type]}${escapeMarkdown(block.text)}\n`
  }
  return blocks.map(render).join('\n')
}

const style = `
:root { color-scheme: light dark; font: 14px/1.45 system-ui, sans-serif }
body { max-width: 100em; margin: 2em auto; padding: 0 2em; overflow-wrap: break-word }
h2 { margin-top: 2em; border-bottom: 2px solid }
h2, h3, tr { break-inside: avoid } h2, h3 { break-after: avoid }
table { width: 100%; border-collapse: collapse; font-size: 13px }
th, td { padding: 4px 8px; border-bottom: 1px solid #8885; text-align: left; vertical-align: top; overflow: hidden }
th { background: #8882 } .long { min-width: 12em; overflow-wrap: anywhere }
ul { padding: 8px 8px 8px 28px; border-left: 3px solid #8b74d6; background: #8b74d61a }
@media print { @page { size: landscape } :root { color-scheme: light } body { margin: 0; padding: 0 } table { font-size: 10px } }
`

export function toHtml(blocks: readonly Block[]): string {
  const tag = (name: string, text: string): string => {
    const escaped = escapeHidden(text).replace(/[&<>"']/g, character => `&#${character.charCodeAt(0)};`)
    return `<${name}${/^t[dh]$/.test(name) && text.length > 24 ? ' class="long"' : ''}>${escaped}</${name}>`
  }
  const render = (block: Block): string => {
    if (block.type === 'list') return `<ul>${block.items.map(item => tag('li', item)).join('\n')}</ul>`
    if (block.type !== 'table') return tag(block.type, block.text)
    const [header, ...rows] = block.rows.map(
      (row, index) => `<tr>${row.map(cell => tag(index === 0 ? 'th' : 'td', cell)).join('')}</tr>\n`,
    )
    return `<table><thead>${header}</thead><tbody>${rows.join('')}</tbody></table>`
  }
  const hash = createHash('sha256').update(style).digest('base64')
  return `<!doctype html>\n<html lang="en"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'sha256-${hash}'; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width"><title>Gatehouse report</title><style>${style}</style></head>
<body><main>\n${blocks.map(render).join('\n')}\n</main></body></html>\n`
}
