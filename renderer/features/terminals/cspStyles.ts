import type { Terminal } from '@xterm/xterm'
import { pageNonce } from '#renderer/components/ui/index.ts'

/** Opens a terminal, patching xterm.js so that its styles comply with the Content Security Policy. */
export function openWithCsp(terminal: Terminal, container: HTMLElement): void {
  const create = document.createElement
  document.createElement = ((...args: Parameters<typeof create>) => {
    const element = create.apply(document, args)
    if (element instanceof HTMLStyleElement) element.nonce = pageNonce()
    return element
  }) as typeof create
  try {
    terminal.open(container)
  } finally {
    Reflect.deleteProperty(document, 'createElement')
  }
  // xterm.js sets non-palette colors through style attributes. The CSP blocks those, but allows CSSOM.
  const rowFactory = (terminal as unknown as Internals)._core._renderService._renderer.value._rowFactory
  rowFactory._addStyle = (element, style) => {
    element.style.cssText += style
  }
}

/** Private API of xterm.js 6.0. If it changes, opening throws and the CSP tests fail. */
interface Internals {
  readonly _core: {
    readonly _renderService: {
      readonly _renderer: {
        readonly value: {
          readonly _rowFactory: { _addStyle: (element: HTMLElement, style: string) => void }
        }
      }
    }
  }
}
