import { existsSync } from 'node:fs'
import { findDebianChromium } from './chromium.ts'
import { run, runPackage } from './run-tool.ts'

/**
 * Installs Chromium if needed, through Playwright or else apt. Returns an error message, or null on success.
 */
export async function ensureBrowser(): Promise<string | null> {
  if (process.env.GATEHOUSE_CHROMIUM !== undefined || findDebianChromium() !== undefined) return null
  console.error('Downloading Chromium for the browser tests …')
  const download = await runPackage('playwright', ['install', '--with-deps', 'chromium'], { quiet: true })
  if (download.code === 0) return null
  if (!existsSync('/usr/bin/apt-get'))
    return `Playwright could not download Chromium: ${lastLine(download.output)}`
  console.error('Playwright could not download Chromium. Installing the Debian package …')
  await run('apt-get', ['update', '-qq'], { quiet: true })
  const aptInstall = await run('apt-get', ['install', '-y', '-qq', 'chromium', 'chromium-headless-shell'], {
    quiet: true,
    env: { DEBIAN_FRONTEND: 'noninteractive' },
  })
  return aptInstall.code === 0 && findDebianChromium() !== undefined
    ? null
    : `apt-get install chromium failed: ${lastLine(aptInstall.output)}`
}

function lastLine(text: string): string {
  return text.trim().split('\n').at(-1) ?? ''
}
