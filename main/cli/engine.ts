import { createEngine, type Engine, type EngineOptions } from '#main/engine/engine.ts'
import type { SettingsStore } from '#main/platform/settings/store.ts'
import { oneLine } from './terminal.ts'
import { version } from './version.ts'

export async function startEngine(options: Omit<EngineOptions, 'host' | 'version'>): Promise<Engine> {
  const engine = await createEngine({ host: 'serve', version, ...options })
  warnAboutSettings(engine.settingsProblem)
  printStorageWarnings(engine.storageWarnings)
  return engine
}

function printStorageWarnings(warnings: Engine['storageWarnings']): void {
  let printedCount = 0
  const print = (): void => {
    for (const message of warnings.get().slice(printedCount)) console.error(`warning: ${oneLine(message)}`)
    printedCount = warnings.get().length
  }
  print()
  warnings.subscribe(print)
}

/** Prints the current problem with the settings file, and each later one. */
export function warnAboutSettings(problem: SettingsStore['problem']): void {
  const warn = (): void => {
    const { reason, message = '' } = problem.get() ?? {}
    // A read-only home folder is normal in CI, and commands save only the time of last use.
    if (message !== '' && reason !== 'NotSaved') console.error(`warning: ${oneLine(message)}`)
  }
  warn()
  problem.subscribe(warn)
}
