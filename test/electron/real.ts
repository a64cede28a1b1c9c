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
  const baseArgs = [root, '--no-sandbox']
  const app = await electron.launch({
    executablePath,
    args: [...baseArgs, ...(options.args ?? [])],
    env,
    cwd: home,
  })
  const errors: string[] = []
  const watchErrors = (page: Page): Page => {
    page.on('pageerror', error => errors.push(`uncaught: ${error.message}`))
    page.on('console', message => {
      if (message.type() === 'error') errors.push(`console: ${message.text()}`)
    })
    return page
  }
  const page = watchErrors(await app.firstWindow())
  return {
    page,
    home,
    evaluate: (run, argument) => app.evaluate(run as never, argument) as never,
    nextWindow: async open => watchErrors((await Promise.all([app.waitForEvent('window'), open()]))[0]),
    startSecondInstance: args =>
      new Promise((resolve, reject) => {
        const second = spawn(executablePath, [...baseArgs, ...args], { env, cwd: home, stdio: 'ignore' })
        second.once('exit', code =>
          code === 0 ? resolve() : reject(new Error(`The second instance exited with code ${code}`)),
        )
      }),
    quit: async () => {
      const child = app.process()
      await app.close()
      return { leaks: child.exitCode === null ? ['Electron'] : [], errors }
    },
  }
}
