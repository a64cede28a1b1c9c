import { request as httpRequest, type RequestOptions } from 'node:http'
import { StrictEmitter, strict } from './strict.ts'
import { addScheme } from './urls.ts'

type ProtocolHandler = (request: Request) => Response | Promise<Response>
interface RequestDetails {
  readonly url: string
  readonly method: string
  readonly resourceType: string
}
type Filter = (details: RequestDetails, callback: (result: { readonly cancel?: boolean }) => void) => void
type RequestHandler = (contents: null, permission: string, callback: (isGranted: boolean) => void) => void
type CheckHandler = (contents: null, permission: string, origin: string, details: object) => boolean

const protocolHandlers = new Map<string, ProtocolHandler>()
let requestFilter: Filter | null = null
let permissionRequestHandler: RequestHandler | null = null
let permissionCheckHandler: CheckHandler | null = null
let isReady = false

/** Called when the app is ready. Schemes cannot be registered afterward. */
export function lockSchemes(): void {
  isReady = true
}

interface SchemeRegistration {
  readonly scheme: string
  readonly privileges: { readonly standard?: boolean; readonly secure?: boolean }
}

export const protocol = strict('protocol', {
  registerSchemesAsPrivileged: (schemes: readonly SchemeRegistration[]) => {
    if (isReady) throw new Error('Schemes must be registered before the app is ready.')
    for (const { scheme, privileges } of schemes) {
      if (privileges.standard !== true || privileges.secure !== true)
        throw new Error('The Electron mock supports only standard, secure schemes.')
      addScheme(scheme)
    }
  },
  handle: (scheme: string, handler: ProtocolHandler) => {
    if (!isReady) throw new Error('Protocol handlers must be added after the app is ready.')
    protocolHandlers.set(scheme, handler)
  },
})

class Session extends StrictEmitter {
  readonly webRequest = strict('session.webRequest', {
    onBeforeRequest: (listener: Filter) => {
      requestFilter = listener
    },
  })

  constructor() {
    super('session', ['will-download'])
  }

  setPermissionRequestHandler(handler: RequestHandler): void {
    permissionRequestHandler = handler
  }

  setPermissionCheckHandler(handler: CheckHandler): void {
    permissionCheckHandler = handler
  }

  setDevicePermissionHandler(handler: (details: object) => boolean): void {
    if (handler({ deviceType: 'usb' }))
      throw new Error('The Electron mock does not support device permissions.')
  }
}

export const defaultSession = strict('session.defaultSession', new Session())
export const session = strict('session', { defaultSession, fromPartition: (name: string) => ({ name }) })

/** Enough of `net` for electron-updater to reach a test's feed. */
export const net = strict('net', {
  request: (options: RequestOptions) => {
    if (options.hostname !== '127.0.0.1') throw new Error('The Electron mock connects only to 127.0.0.1.')
    return httpRequest({ ...options, agent: false })
  },
})

/** Calls the app's two permission handlers. They must agree, because the browser uses only one. */
export async function isGranted(permission: string, origin: string): Promise<boolean> {
  const checkResult = permissionCheckHandler === null || permissionCheckHandler(null, permission, origin, {})
  const requestHandler = permissionRequestHandler
  if (requestHandler === null) return checkResult
  const requestResult = await new Promise<boolean>(resolve => requestHandler(null, permission, resolve))
  if (requestResult !== checkResult)
    throw new Error(`The two permission handlers disagree about ${permission}.`)
  return requestResult
}

/** Passes a page request through the app's filter and protocol handlers. There is no network. */
export async function handleRequest(details: RequestDetails): Promise<Response | 'blocked' | 'no network'> {
  const listener = requestFilter
  if (listener !== null) {
    const { cancel } = await new Promise<{ readonly cancel?: boolean }>(resolve => listener(details, resolve))
    if (cancel === true) return 'blocked'
  }
  const handler = protocolHandlers.get(new URL(details.url).protocol.replace(':', ''))
  return handler === undefined
    ? 'no network'
    : handler(new Request(details.url, { method: details.method === 'HEAD' ? 'HEAD' : 'GET' }))
}
