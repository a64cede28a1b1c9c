import { existsSync } from 'node:fs'

/** Debian's Chromium, where it is installed; the one without a window first, which takes a fifth less time. */
export function debianChromium(): string | undefined {
  return ['/usr/bin/chromium-headless-shell', '/usr/bin/chromium'].find(path => existsSync(path))
}

const executablePath = process.env.GATEHOUSE_CHROMIUM ?? debianChromium()

/**
 * How tests, benchmarks and screenshots launch Chromium: the one named, Debian's, or Playwright's
 * own; as root and without a GPU, and quiet towards the network.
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
