import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { app } from 'electron'
import type { AppUpdater } from 'electron-updater'
import { saveFileSync } from '#main/platform/files/saveFile.ts'
import type { ErrorLogger } from '#main/platform/ipc/router.ts'
import { errorMessage } from '#shared/errors/index.ts'
import { showMessage } from './dialogs.ts'
import type { MenuEntry } from './menu.ts'

/** The opt-in update check. It makes no request until the user asks for one. */
export class UpdateChecker {
  /** electron-builder writes this file only when the build has a release feed. */
  readonly #hasFeed = app.isPackaged && existsSync(join(process.resourcesPath, 'app-update.yml'))
  /** This file exists if the user opted in. It is not a setting, so importing settings cannot opt in. */
  readonly #optInFile: string
  readonly #log: ErrorLogger
  #isBusy = false

  constructor(settingsFolder: string, log: ErrorLogger) {
    this.#optInFile = join(settingsFolder, 'check-for-updates')
    this.#log = log
  }

  menuEntries(): readonly MenuEntry[] {
    if (!this.#hasFeed) return []
    return [
      {
        type: 'action',
        id: 'checkForUpdates',
        label: 'Check for Updates…',
        run: () => void this.#check(true),
      },
      {
        type: 'action',
        id: 'checkAtStartup',
        label: 'Check for Updates at Startup',
        checked: existsSync(this.#optInFile),
        run: checked =>
          checked ? saveFileSync(this.#optInFile, '') : rmSync(this.#optInFile, { force: true }),
      },
    ]
  }

  checkAtStartup(): void {
    if (this.#hasFeed && existsSync(this.#optInFile)) void this.#check(false)
  }

  /** An automatic check reports its result only if it finds an update. */
  async #check(isManual: boolean): Promise<void> {
    if (this.#isBusy) {
      await showMessage({ type: 'info', message: 'An update check or download is in progress' })
      return
    }
    this.#isBusy = true
    let shouldShowErrors = isManual
    try {
      const updater = await loadUpdater()
      const result = await updater.checkForUpdates()
      if (result === null) throw new Error('This type of installation does not support updates.')
      if (result.isUpdateAvailable) {
        shouldShowErrors = true
        await offerUpdate(updater, result.updateInfo.version)
      } else if (isManual)
        await showMessage({ type: 'info', message: `Gatehouse ${app.getVersion()} is up to date` })
    } catch (error) {
      const [reason = ''] = errorMessage(error).split('\n')
      this.#log.error('update failed', { reason })
      const detail = `${reason.slice(0, 400)}\n\nTry again later, or install the latest release manually.`
      if (shouldShowErrors) await showMessage({ type: 'error', message: 'Update failed', detail })
    } finally {
      this.#isBusy = false
    }
  }
}

async function loadUpdater(): Promise<AppUpdater> {
  const { autoUpdater } = (await import('electron-updater')).default
  autoUpdater.autoDownload = false
  autoUpdater.disableWebInstaller = true
  autoUpdater.logger = null
  // By default this header carries an ID that is unique to the installation.
  autoUpdater.requestHeaders = { 'x-user-staging-id': 'none' }
  return autoUpdater
}

async function offerUpdate(updater: AppUpdater, version: string): Promise<void> {
  const buttonIndex = await showMessage({
    type: 'info',
    message: `Gatehouse ${version} is available`,
    detail: `You have ${app.getVersion()}. The update downloads in the background and is installed when you quit.`,
    buttons: ['Later', 'Download'],
    cancelId: 0,
  })
  if (buttonIndex !== 1) return
  await updater.downloadUpdate()
  await showMessage({ type: 'info', message: `Gatehouse ${version} will be installed when you quit` })
}
