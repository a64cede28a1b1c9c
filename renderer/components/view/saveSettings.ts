import { announceError } from '#renderer/components/ui/index.ts'
import { changeSettings } from '#renderer/platform/live/index.ts'
import type { Settings } from '#shared/ipc/index.ts'

/** Saves a partial settings update. Errors are shown in the status bar. */
export function saveSettings(change: Partial<Settings>): void {
  changeSettings(change).catch(announceError)
}
