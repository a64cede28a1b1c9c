/** Native UI calls recorded by the mock. Tests read them with `getNativeCalls`. */
export interface NativeRecord {
  about: object
  clipboard: string
  /** Labels of the enabled items of each context menu. */
  readonly popups: string[][]
  /** Message boxes without a parent window, which block the main process on macOS. */
  readonly blockingDialogs: string[]
  /** The initial folder of the most recent open dialog. */
  openDialogFolder: string
}

export const record: NativeRecord = {
  about: {},
  clipboard: '',
  popups: [],
  blockingDialogs: [],
  openDialogFolder: '',
}
