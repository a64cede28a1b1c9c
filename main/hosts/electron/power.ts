import { powerMonitor } from 'electron'

/** Calls `onWake` after a resume or screen unlock, when connections may have been lost. */
export function followPower(wake: () => void): void {
  powerMonitor.on('resume', wake)
  powerMonitor.on('unlock-screen', wake)
}
