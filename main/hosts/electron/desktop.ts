import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { app, type BrowserWindow } from 'electron'
import { type ReadonlyObservable, systemClock } from '../../../shared/flow/index.ts'
import type { EngineHandlers, Handlers, Settings } from '../../../shared/ipc/index.ts'
import type { RouterLog } from '../../ipc/index.ts'
import { paced, wakePace } from '../pace.ts'
import { cliMenuEntry } from './cliMenu.ts'
import { closeBeforeQuit } from './closing.ts'
import { addContextMenu } from './contextMenu.ts'
import { showMessage } from './dialogs.ts'
import { Handover } from './handover.ts'
import { forwardToCli } from './installedCli.ts'
import { becomeOnlyInstance } from './instance.ts'
import { lockDown } from './lock.ts'
import { showMenuBar } from './menuBar.ts'
import { pickPaths } from './pick.ts'
import { followPower } from './power.ts'
import { registerScheme, servePage } from './protocol.ts'
import { hostHandlers, RequestQueue } from './requests.ts'
import { followTheme } from './theme.ts'
import { connectWindow } from './transport.ts'
import { fail, reportUncaught, watchPage } from './trouble.ts'
import { Updates } from './updates.ts'
import { bringForward, openWindow } from './window.ts'

/** The part of the engine that the desktop host needs. */
export interface DesktopEngine {
  readonly handlers: EngineHandlers
  readonly log: RouterLog
  readonly settings: ReadonlyObservable<Settings>
  /** Whether a forward of ours listens on a port of this machine. */
  isForwarded(port: number): boolean
  readonly signIns: { hasLink(url: string): boolean }
  wake(): void
  close(): Promise<void>
}

export interface DesktopOptions {
  /** Folder of the built product, with `renderer` and `preload` in it. */
  readonly dist: string
  /** Gatehouse's own folder. */
  readonly folder: string
  /** Builds the engine once the app is ready. */
  readonly engine: (version: string) => Promise<DesktopEngine>
}

/** Runs the desktop application until it quits. */
export function runDesktop(options: DesktopOptions): void {
  const cliExitCode = app.isPackaged ? forwardToCli(process.argv.slice(1), process) : null
  if (cliExitCode !== null) {
    app.exit(cliExitCode)
    return
  }
  let engine: DesktopEngine | null = null
  let window: BrowserWindow | null = null
  reportUncaught(() => engine?.log ?? null)
  prepare(options.folder)
  const requests = new RequestQueue()
  const shown = Promise.withResolvers<void>()
  const handover = new Handover({
    clock: systemClock,
    ask: request => requests.add(request),
    refuse: detail =>
      void shown.promise.then(() =>
        showMessage({ type: 'warning', message: 'Cannot open the file or link', detail }),
      ),
  })
  const show = (): void => {
    if (window !== null) bringForward(window)
  }
  if (!becomeOnlyInstance(handed => handover.take(handed), show)) {
    app.exit(0)
    return
  }
  app.on('window-all-closed', () => app.quit())
  void app
    .whenReady()
    .then(async () => {
      servePage(join(options.dist, 'renderer'))
      lockDown(
        app,
        port => engine?.isForwarded(port) === true,
        url => engine?.signIns.hasLink(url) === true,
      )
      engine = await options.engine(app.getVersion())
      window = start(options, engine, requests)
      window.once('closed', () => {
        window = null
      })
      window.once('ready-to-show', () => shown.resolve())
      app.on('activate', show)
    })
    .catch(fail)
}

/** What must be settled before the app is ready. */
function prepare(folder: string): void {
  app.setName('Gatehouse')
  app.setAppUserModelId('gatehouse.client')
  app.setAboutPanelOptions({
    applicationName: 'Gatehouse',
    applicationVersion: app.getVersion(),
    copyright: 'The Gatehouse authors, Apache-2.0',
  })
  // Chromium's own files stand beside ours, not among them.
  const profile = join(folder, 'browser')
  mkdirSync(profile, { recursive: true, mode: 0o700 })
  app.setPath('userData', profile)
  // enableSandbox() would remove the switch from a process that has already started with it.
  if (!app.commandLine.hasSwitch('no-sandbox')) app.enableSandbox()
  registerScheme()
}

function start(options: DesktopOptions, engine: DesktopEngine, requests: RequestQueue): BrowserWindow {
  const { log, settings } = engine
  let window: BrowserWindow | null = null
  const wake = paced(() => engine.wake(), wakePace, systemClock)
  const updates = new Updates(options.folder, log)
  const menuBar = showMenuBar({
    extraHelp: app.isPackaged ? [cliMenuEntry, ...updates.menuEntries()] : [],
    settings,
    logFile: join(options.folder, 'gatehouse.log'),
    run: command => requests.add({ type: 'command', command }),
  })
  const handlers: Handlers = {
    ...engine.handlers,
    ...hostHandlers(requests, {
      pickPaths: (title, what) => pickPaths(window, title, what),
      offered: commands => menuBar.offer(commands),
      online: wake.ask,
    }),
  }
  followPower(wake.ask)
  followTheme(settings, () => window)
  closeBeforeQuit(() => {
    wake.stop()
    return engine.close()
  }, log)
  const opened = openWindow({
    preload: join(options.dist, 'preload', 'index.cjs'),
    stateFile: join(options.folder, 'window.json'),
    log,
  })
  window = opened
  opened.once('closed', () => {
    window = null
  })
  opened.once('ready-to-show', () => updates.checkAtStartup())
  addContextMenu(opened)
  watchPage(opened, log)
  connectWindow(opened, handlers, log, () => {
    menuBar.offer([])
    requests.dropCommands()
  })
  return opened
}
