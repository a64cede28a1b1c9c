/** What Electron would have shown or done natively. Tests read it with `recorded`. */
export interface NativeRecord {
  about: object
  clipboard: string
  /** Labels of the enabled items of each context menu. */
  readonly popups: string[][]
  /** Message boxes without a parent window, which block the main process on macOS. */
  readonly blockingDialogs: string[]
  /** Where the latest open dialog started. */
  openDialogFolder: string
}

export const record: NativeRecord = {
  about: {},
  clipboard: '',
  popups: [],
  blockingDialogs: [],
  openDialogFolder: '',
}
