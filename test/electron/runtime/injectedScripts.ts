/**
 * Scripts injected before the page loads: a bridge between the main world and the preload script's isolated
 * world, and the Electron APIs available to a sandboxed preload script. The functions are serialized as
 * source text, so they must not reference the outer scope.
 */

/** Name of the isolated world. */
export const preloadContextName = 'gatehouse-preload'
/** The DevTools binding that the isolated world uses to message the main process. */
export const sendBinding = 'mockSend'

/** Builds the script for the page's main world. */
export function buildPageScript(token: string): string {
  return `(${initPage})(${JSON.stringify(token)}, ${createBridge})`
}

/** Builds the script for the isolated world, including the preload script. */
export function buildPreloadScript(token: string, preload: string): string {
  return `(${initPreload})(${JSON.stringify(token)}, ${createBridge}, ${JSON.stringify(sendBinding)}, function (exports, require, module) {\n${preload}\n});(${forwardInput})(${JSON.stringify(sendBinding)})`
}

interface PackedValue {
  readonly kind: 'value' | 'function' | 'object'
  readonly value?: unknown
  readonly id?: number
  readonly entries?: readonly (readonly [string, PackedValue])[]
}

interface Bridge {
  pack(value: unknown): PackedValue
  unpack(packed: PackedValue): unknown
}

/**
 * Lets each world call the other's functions through window events. Values are passed as structured clones,
 * and functions as proxies.
 */
function createBridge(token: string, localName: string, remoteName: string): Bridge {
  const dispatch = window.dispatchEvent.bind(window)
  const functions: ((...args: unknown[]) => unknown)[] = []
  const results = new Map<number, { readonly value?: PackedValue; readonly error?: string }>()
  let lastCallId = 0
  const pack = (value: unknown): PackedValue => {
    if (typeof value === 'function') {
      functions.push(value as (...args: unknown[]) => unknown)
      return { kind: 'function', id: functions.length - 1 }
    }
    if (typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype)
      return { kind: 'object', entries: Object.entries(value).map(([key, item]) => [key, pack(item)]) }
    if (value instanceof globalThis.Promise)
      throw new Error('The Electron mock cannot pass promises across the bridge.')
    return { kind: 'value', value }
  }
  const unpack = (packed: PackedValue): unknown => {
    if (packed.kind === 'value') return packed.value
    if (packed.kind === 'function') return (...args: unknown[]) => call(packed.id ?? -1, args)
    const entries = (packed.entries ?? []).map(([key, item]) => [key, unpack(item)] as const)
    return Object.freeze(Object.fromEntries(entries))
  }
  const call = (id: number, args: readonly unknown[]): unknown => {
    const callId = ++lastCallId
    const detail = { id, args: args.map(pack), callId }
    dispatch(new CustomEvent(`${token} call ${remoteName}`, { detail }))
    const result = results.get(callId)
    results.delete(callId)
    if (result === undefined) throw new Error('The other world did not respond.')
    if (result.error !== undefined) throw new Error(result.error)
    return result.value === undefined ? undefined : unpack(result.value)
  }
  window.addEventListener(`${token} call ${localName}`, event => {
    const { id, args, callId } = (event as CustomEvent).detail
    let result: { readonly value?: PackedValue; readonly error?: string }
    try {
      result = { value: pack(functions[id]?.(...args.map(unpack))) }
    } catch (error) {
      result = { error: error instanceof Error ? error.message : String(error) }
    }
    dispatch(new CustomEvent(`${token} result ${remoteName}`, { detail: { callId, result } }))
  })
  window.addEventListener(`${token} result ${localName}`, event => {
    const { callId, result } = (event as CustomEvent).detail
    results.set(callId, result)
  })
  return { pack, unpack }
}

function initPage(token: string, bridgeFactory: typeof createBridge): void {
  if (window.top !== window) return
  const bridge = bridgeFactory(token, 'page', 'preload')
  window.addEventListener(`${token} expose`, event => {
    const { key, api } = (event as CustomEvent).detail
    Object.defineProperty(window, key, { value: bridge.unpack(api), enumerable: true })
  })
}

type Listener = (event: object, ...args: unknown[]) => void

function initPreload(
  token: string,
  bridgeFactory: typeof createBridge,
  binding: string,
  preload: (exports: object, require: (name: string) => unknown, module: object) => void,
): void {
  if (window.top !== window) return
  const bridge = bridgeFactory(token, 'preload', 'page')
  const listeners = new Map<string, Set<Listener>>()
  const strict = (name: string, object: object): object =>
    new Proxy(object, {
      get: (target, key, receiver) => {
        if (typeof key === 'symbol' || key in target) return Reflect.get(target, key, receiver)
        throw new Error(`The Electron mock has no ${name}.${key} in preload scripts.`)
      },
    })
  const ipcRenderer = strict('ipcRenderer', {
    send: (channel: string, ...args: unknown[]) => {
      for (const arg of args)
        if (typeof arg !== 'string')
          throw new Error('The Electron mock can send only strings from preload scripts.')
      send({ channel, args })
    },
    on: (channel: string, listener: Listener) => {
      const channelListeners = listeners.get(channel) ?? new Set()
      listeners.set(channel, channelListeners.add(listener))
    },
    off: (channel: string, listener: Listener) => void listeners.get(channel)?.delete(listener),
  })
  const contextBridge = strict('contextBridge', {
    exposeInMainWorld: (key: string, api: unknown) => {
      const detail = { key, api: bridge.pack(api) }
      window.dispatchEvent(new CustomEvent(`${token} expose`, { detail }))
    },
  })
  const webUtils = strict('webUtils', {
    getPathForFile: () => {
      throw new Error('The Electron mock does not support getPathForFile.')
    },
  })
  const electron = strict('electron', { contextBridge, ipcRenderer, webUtils })
  Reflect.set(globalThis, 'mockReceive', (channel: string, args: readonly unknown[]) => {
    for (const listener of [...(listeners.get(channel) ?? [])]) listener({}, ...args)
  })
  const send = (message: object): void => {
    const sendToMain = Reflect.get(globalThis, binding) as (text: string) => void
    sendToMain(JSON.stringify(message))
  }
  const watchTitle = (): void => {
    let lastTitle = ''
    const sendTitle = (): void => {
      if (document.title === lastTitle) return
      lastTitle = document.title
      send({ title: lastTitle })
    }
    sendTitle()
    new MutationObserver(sendTitle).observe(document.head, {
      subtree: true,
      childList: true,
      characterData: true,
    })
  }
  document.addEventListener('DOMContentLoaded', watchTitle)
  window.addEventListener('contextmenu', ({ defaultPrevented, target }) => {
    if (defaultPrevented || !(target instanceof Element)) return
    const isEditable = target.matches(':read-write')
    const selectionText = String(getSelection())
    const canCopy = selectionText !== ''
    const editFlags = { canCopy, canCut: canCopy && isEditable, canPaste: isEditable, canSelectAll: true }
    send({ contextMenu: { isEditable, selectionText, editFlags } })
  })
  const module = { exports: {} }
  const require = (name: string): unknown => {
    if (name === 'electron') return electron
    throw new Error(`A sandboxed preload script cannot require “${name}”.`)
  }
  preload(module.exports, require, module)
}

/** Reports clicks and keys, which focus the window and trigger menu accelerators. */
function forwardInput(binding: string): void {
  const send = (message: object): void => Reflect.get(globalThis, binding)(JSON.stringify(message))
  window.addEventListener('pointerdown', () => send({ focus: true }), true)
  window.addEventListener(
    'keydown',
    event => {
      if (!event.isTrusted) return
      send({ focus: true })
      const { code, ctrlKey, metaKey, altKey, shiftKey } = event
      // The menu gets only the keys that the page did not handle, which is known after the dispatch.
      setTimeout(() => event.defaultPrevented || send({ keys: { code, ctrlKey, metaKey, altKey, shiftKey } }))
    },
    true,
  )
}
