import { existsSync } from 'node:fs'

/** Finds Debian's Chromium. Prefers the headless shell, which is about 20% faster. */
export function findDebianChromium(): string | undefined {
  return ['/usr/bin/chromium-headless-shell', '/usr/bin/chromium'].find(path => existsSync(path))
}

const executablePath = process.env.GATEHOUSE_CHROMIUM ?? findDebianChromium()

/**
 * Chromium options for tests, benchmarks and screenshots. The flags allow running as root without a GPU and
 * disable background network traffic.
 */
export const launchOptions = {
  ...(executablePath === undefined ? {} : { executablePath }),
  args: [
    '--no-sandbox',
    '--disable-gpu',
    '--font-render-hinting=none',
    '--disable-quic',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
    '--no-first-run',
  ],
}
