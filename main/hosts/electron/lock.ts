import { type App, type Session, session, shell, type WebContents } from 'electron'
import { forwardedPort, isOurPage, isPermitted, mayLoad } from './origin.ts'

/**
 * Blocks external navigation, frames, popups, remote content, downloads, permissions, devices, HTTP
 * authentication and client certificates. Only port-forward URLs and sign-in links from a running exec plugin
 * open in the user's browser. Certificate errors are never overridden.
 * @param isForwarded whether an active port forward listens on a local port
 */
export function lockDown(
  app: App,
  isForwarded: (port: number) => boolean,
  isSignInLink: (url: string) => boolean,
): void {
  app.on('web-contents-created', (_event, contents) => lockContents(contents, isForwarded, isSignInLink))
  app.on('select-client-certificate', (event, _contents, _url, _certificates, answer) => {
    event.preventDefault()
    answer()
  })
  app.on('login', (event, _contents, _details, _info, answer) => {
    event.preventDefault()
    answer()
  })
  lockSession(session.defaultSession, !app.isPackaged)
}

function lockContents(
  contents: WebContents,
  isForwarded: (port: number) => boolean,
  isSignInLink: (url: string) => boolean,
): void {
  contents.setWindowOpenHandler(({ url }) => {
    const port = forwardedPort(url)
    if ((port !== null && isForwarded(port)) || isSignInLink(url)) void shell.openExternal(url)
    return { action: 'deny' }
  })
  contents.on('will-navigate', details => {
    if (!isOurPage(details.url)) details.preventDefault()
  })
  contents.on('will-frame-navigate', details => {
    if (!details.isMainFrame || !isOurPage(details.url)) details.preventDefault()
  })
  contents.on('will-redirect', details => details.preventDefault())
  contents.on('will-attach-webview', event => event.preventDefault())
}

function lockSession(session: Session, hasTools: boolean): void {
  session.setPermissionRequestHandler((_contents, permission, answer) => answer(isPermitted(permission)))
  session.setPermissionCheckHandler((_contents, permission) => isPermitted(permission))
  session.setDevicePermissionHandler(() => false)
  session.on('will-download', event => event.preventDefault())
  session.webRequest.onBeforeRequest((details, answer) => answer({ cancel: !mayLoad(details.url, hasTools) }))
}
