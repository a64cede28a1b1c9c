import { powerMonitor } from 'electron'

/** Calls `onWake` after a resume or screen unlock, when connections may have been lost. */
export function watchPowerEvents(onWake: () => void): void {
  powerMonitor.on('resume', onWake)
  powerMonitor.on('unlock-screen', onWake)
}
