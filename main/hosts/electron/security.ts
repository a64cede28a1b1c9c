import { type App, type Session, session, shell, type WebContents } from 'electron'
import { canLoadUrl, isAppUrl, isPermitted, parseLoopbackPort } from './origin.ts'

/**
 * Blocks external navigation, frames, popups, remote content, downloads, permissions, devices, HTTP
 * authentication and client certificates. Only port-forward URLs and sign-in links from a running exec plugin
 * open in the user's browser. Certificate errors are never overridden.
 * @param isForwarded whether an active port forward listens on a local port
 */
export function applySecurityPolicy(
  app: App,
  isForwarded: (port: number) => boolean,
  isSignInLink: (url: string) => boolean,
): void {
  app.on('web-contents-created', (_event, contents) =>
    restrictWebContents(contents, isForwarded, isSignInLink),
  )
  app.on('select-client-certificate', (event, _contents, _url, _certificates, callback) => {
    event.preventDefault()
    callback()
  })
  app.on('login', (event, _contents, _details, _info, callback) => {
    event.preventDefault()
    callback()
  })
  restrictSession(session.defaultSession, !app.isPackaged)
}

function restrictWebContents(
  contents: WebContents,
  isForwarded: (port: number) => boolean,
  isSignInLink: (url: string) => boolean,
): void {
  contents.setWindowOpenHandler(({ url }) => {
    const port = parseLoopbackPort(url)
    if ((port !== null && isForwarded(port)) || isSignInLink(url)) void shell.openExternal(url)
    return { action: 'deny' }
  })
  contents.on('will-navigate', details => {
    if (!isAppUrl(details.url)) details.preventDefault()
  })
  contents.on('will-frame-navigate', details => {
    if (!details.isMainFrame || !isAppUrl(details.url)) details.preventDefault()
  })
  contents.on('will-redirect', details => details.preventDefault())
  contents.on('will-attach-webview', event => event.preventDefault())
}

function restrictSession(session: Session, allowDevTools: boolean): void {
  session.setPermissionRequestHandler((_contents, permission, callback) => callback(isPermitted(permission)))
  session.setPermissionCheckHandler((_contents, permission) => isPermitted(permission))
  session.setDevicePermissionHandler(() => false)
  session.on('will-download', event => event.preventDefault())
  session.webRequest.onBeforeRequest((details, callback) =>
    callback({ cancel: !canLoadUrl(details.url, allowDevTools) }),
  )
}
