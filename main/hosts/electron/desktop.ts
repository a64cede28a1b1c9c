import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { app, powerMonitor } from 'electron'
import type { ErrorLogger } from '#main/platform/ipc/router.ts'
import { type ReadonlyObservable, systemClock } from '#shared/async/index.ts'
import type { EngineHandlers, RunningSignIn, Settings } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { throttle, wakeThrottleMs } from '../throttle.ts'
import { describeActiveWork, getCurrentWork } from './activeWork.ts'
import { cliMenuEntry } from './cliMenu.ts'
import { exitWithError, reportUncaught } from './crashHandling.ts'
import { setDefaultDialogParent, showMessage } from './dialogs.ts'
import { forwardToCli } from './installedCli.ts'
import { acquireInstanceLock } from './instance.ts'
import { LaunchHandler } from './launchHandler.ts'
import { installMenuBar } from './menuBar.ts'
import { registerScheme, serveRenderer } from './protocol.ts'
import { applySecurityPolicy } from './security.ts'
import { closeBeforeQuit, guardQuit } from './shutdown.ts'
import { syncNativeTheme } from './theme.ts'
import { UpdateChecker } from './updateChecker.ts'
import { WindowStateStore } from './windowStateStore.ts'
import { Windows } from './windows.ts'

/** The part of the engine that the desktop host needs. */
export interface DesktopEngine {
  readonly handlers: EngineHandlers
  readonly log: ErrorLogger
  readonly settings: ReadonlyObservable<Settings>
  /** Whether an active port forward listens on this local port. */
  isForwarded(port: number): boolean
  readonly signIns: {
    readonly running: ReadonlyObservable<readonly RunningSignIn[]>
    hasLink(url: string): boolean
  }
  readonly kubeconfig: { find(context: ContextId): { readonly label: string } | null }
  wake(): void
  close(): Promise<void>
}

export interface DesktopOptions {
  /** The build output folder, which contains `renderer` and `preload`. */
  readonly dist: string
  /** The app's settings folder. */
  readonly folder: string
  /** Builds the engine once the app is ready. */
  readonly createEngine: (version: string) => Promise<DesktopEngine>
}

/** Runs the desktop application until it quits. */
export function runDesktop(options: DesktopOptions): void {
  const cliExitCode = app.isPackaged ? forwardToCli(process.argv.slice(1), process) : null
  if (cliExitCode !== null) {
    app.exit(cliExitCode)
    return
  }
  let engine: DesktopEngine | null = null
  reportUncaught(() => engine?.log ?? null)
  configureApp(options.folder)
  // Links and files can arrive before the app is ready.
  const started = Promise.withResolvers<Windows>()
  const show = (): void => void started.promise.then(windows => windows.reveal())
  const launchHandler = new LaunchHandler({
    clock: systemClock,
    onRequest: request => void started.promise.then(windows => windows.send(request)),
    onError: detail =>
      void started.promise.then(windows => {
        windows.reveal()
        return showMessage({ type: 'warning', message: 'Cannot open the file or link', detail })
      }),
  })
  if (!acquireInstanceLock(targets => launchHandler.open(targets), show)) {
    app.exit(0)
    return
  }
  void app
    .whenReady()
    .then(async () => {
      serveRenderer(join(options.dist, 'renderer'))
      applySecurityPolicy(
        app,
        port => engine?.isForwarded(port) === true,
        url => engine?.signIns.hasLink(url) === true,
      )
      engine = await options.createEngine(app.getVersion())
      started.resolve(start(options, engine))
      app.on('activate', show)
    })
    .catch(exitWithError)
}

/** Setup that must run before the app is ready. */
function configureApp(folder: string): void {
  app.setName('Gatehouse')
  app.setAppUserModelId('gatehouse.client')
  app.setAboutPanelOptions({
    applicationName: 'Gatehouse',
    applicationVersion: app.getVersion(),
    copyright: 'The Gatehouse authors, Apache-2.0',
  })
  // Keep Chromium's profile separate from the app's own files.
  const profile = join(folder, 'browser')
  mkdirSync(profile, { recursive: true, mode: 0o700 })
  app.setPath('userData', profile)
  // enableSandbox() would remove --no-sandbox from a process that has already started with it.
  if (!app.commandLine.hasSwitch('no-sandbox')) app.enableSandbox()
  registerScheme()
}

function start({ dist, folder }: DesktopOptions, engine: DesktopEngine): Windows {
  const { log, settings, handlers } = engine
  const wake = throttle(() => engine.wake(), wakeThrottleMs, systemClock)
  // Connections may have been lost while the machine was asleep or locked. Keep this before `guardQuit`: on
  // Linux, Electron does not activate a `shutdown` listener that is the first one of `powerMonitor`.
  powerMonitor.on('resume', wake.trigger)
  powerMonitor.on('unlock-screen', wake.trigger)
  const updates = new UpdateChecker(folder, log)
  const contextName = (context: ContextId): string => engine.kubeconfig.find(context)?.label ?? context
  const quitGuard = guardQuit(
    () => describeActiveWork(getCurrentWork(handlers), contextName),
    () => windows.reveal(),
  )
  const windows: Windows = new Windows({
    preload: join(dist, 'preload', 'index.cjs'),
    stateStore: new WindowStateStore(folder, log),
    handlers,
    signIns: engine.signIns.running,
    log,
    isQuitting: () => quitGuard.isQuitting,
    canCloseLast: () => quitGuard.canCloseLastWindow(),
    onOnline: wake.trigger,
  })
  setDefaultDialogParent(() => windows.dialogParent())
  installMenuBar({
    extraHelp: app.isPackaged ? [cliMenuEntry, ...updates.menuEntries()] : [],
    settings,
    commands: windows.commands,
    logFile: join(folder, 'gatehouse.log'),
    run: command => windows.send({ type: 'command', command }),
    newWindow: () => windows.openNew(),
  })
  syncNativeTheme(settings)
  closeBeforeQuit(() => {
    wake.cancel()
    return engine.close()
  }, log)
  void windows.restore().then(() => updates.checkAtStartup())
  return windows
}
