import { spawn } from 'node:child_process'
import { mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { _electron as electron, type Page } from '@playwright/test'
import { electronBinary } from '../../build/electron.ts'
import { isolatedEnv } from '../support/cli.ts'
import type { Desktop, DesktopOptions } from './desktop.ts'

const root = join(import.meta.dirname, '../..')

/** The variables that a window needs on Linux. `xvfb-run` sets a private XAUTHORITY. */
export function displayEnv(): Record<string, string> {
  const names = ['DISPLAY', 'XAUTHORITY', 'WAYLAND_DISPLAY', 'XDG_RUNTIME_DIR']
  return Object.fromEntries(names.flatMap(name => (process.env[name] ? [[name, process.env[name]]] : [])))
}

/** Starts the built app on real Electron. */
export async function startOnElectron(options: DesktopOptions = {}): Promise<Desktop> {
  const executablePath = electronBinary() ?? ''
  const home = options.home ?? (await mkdtemp(join(tmpdir(), 'gatehouse-desktop-')))
  const env = { ...isolatedEnv(home), ...displayEnv(), ...options.env }
  const fixed = [root, '--no-sandbox']
  const app = await electron.launch({
    executablePath,
    args: [...fixed, ...(options.args ?? [])],
    env,
    cwd: home,
  })
  const faults: string[] = []
  const watch = (page: Page): Page => {
    page.on('pageerror', error => faults.push(`uncaught: ${error.message}`))
    page.on('console', message => {
      if (message.type() === 'error') faults.push(`console: ${message.text()}`)
    })
    return page
  }
  const page = watch(await app.firstWindow())
  return {
    page,
    home,
    evaluate: (run, argument) => app.evaluate(run as never, argument) as never,
    nextWindow: async open => watch((await Promise.all([app.waitForEvent('window'), open()]))[0]),
    startAgain: args =>
      new Promise((resolve, reject) => {
        const second = spawn(executablePath, [...fixed, ...args], { env, cwd: home, stdio: 'ignore' })
        second.once('exit', code => (code === 0 ? resolve() : reject(new Error(`it ended with ${code}`))))
      }),
    quit: async () => {
      const child = app.process()
      await app.close()
      return { left: child.exitCode === null ? ['Electron'] : [], faults }
    },
  }
}
