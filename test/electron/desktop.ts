import type { Page } from '@playwright/test'
import type * as electron from 'electron'

type Electron = typeof electron

/** Test driver for the desktop app, on either real Electron or the mock. */
export interface Desktop {
  readonly page: Page
  /** Contains the settings and the profile. Reuse it to simulate a restart. */
  readonly home: string
  /** Runs a function in the main process, passing it the `electron` module. */
  evaluate<Argument, Result>(
    run: (electron: Electron, argument: Argument) => Result | Promise<Result>,
    argument: Argument,
  ): Promise<Result>
  /** Runs `open` and returns the page of the window that it opens. */
  nextWindow(open: () => Promise<unknown>): Promise<Page>
  /** Starts a second instance and resolves when it exits. */
  startSecondInstance(args: readonly string[]): Promise<void>
  /** Quits like the Quit menu item. */
  quit(): Promise<ExitReport>
}

export interface ExitReport {
  /** Resources that were still open at exit. */
  readonly leaks: readonly string[]
  /** Uncaught errors, CSP violations and console errors from the page. */
  readonly errors: readonly string[]
}

export interface DesktopOptions {
  readonly home?: string
  readonly args?: readonly string[]
  readonly env?: Readonly<Record<string, string>>
}

export type StartDesktop = (options?: DesktopOptions) => Promise<Desktop>
