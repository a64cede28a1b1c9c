import type { Page } from '@playwright/test'

/**
 * Collects anything that should fail a test: CSP violations, uncaught and console errors, dialogs, popups,
 * downloads, and requests to other origins.
 */
export async function collectPageErrors(page: Page): Promise<readonly string[]> {
  const errors: string[] = []
  const origins = new Set<string>()
  await page.addInitScript(() => {
    document.addEventListener('securitypolicyviolation', event => {
      console.error(
        `policy: ${event.violatedDirective} ${event.blockedURI} ${event.sourceFile}:${event.lineNumber}`,
      )
    })
  })
  page.on('pageerror', error => errors.push(`uncaught: ${error.message}`))
  page.on('console', message => {
    if (message.type() === 'error') errors.push(`console: ${message.text()}`)
  })
  page.on('dialog', dialog => {
    errors.push(`dialog: ${dialog.message()}`)
    void dialog.dismiss()
  })
  page.on('popup', popup => errors.push(`window: ${popup.url()}`))
  page.on('download', download => errors.push(`download: ${download.url()}`))
  page.on('request', request => {
    const url = new URL(request.url())
    // Only origins that the test itself navigates to are allowed.
    if (request.isNavigationRequest() && request.frame() === page.mainFrame() && isLoopback(url))
      origins.add(url.origin)
    if (/^https?:$/.test(url.protocol) && !origins.has(url.origin))
      errors.push(`remote content: ${request.url()}`)
  })
  page.on('websocket', socket => {
    const url = new URL(socket.url())
    if (!origins.has(`http://${url.host}`)) errors.push(`remote connection: ${socket.url()}`)
  })
  page.on('crash', () => errors.push('the page crashed'))
  return errors
}

function isLoopback({ hostname }: URL): boolean {
  return hostname === '127.0.0.1' || hostname === 'localhost'
}
