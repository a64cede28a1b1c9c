import { protocol } from 'electron'
import { appScheme } from './origin.ts'
import { handlePageRequest } from './page.ts'

/** Registers `app://` as a standard, secure scheme with fetch support. Must run before the app is ready. */
export function registerScheme(): void {
  protocol.registerSchemesAsPrivileged([
    { scheme: appScheme, privileges: { standard: true, secure: true, supportFetchAPI: true } },
  ])
}

/** Serves `app://gatehouse/…` from the renderer's build folder. */
export function serveRenderer(folder: string): void {
  protocol.handle(appScheme, async request => {
    const { status, headers, body } = await handlePageRequest(folder, request.url, request.method)
    return new Response(new Uint8Array(body), { status, headers: { ...headers } })
  })
}
