import { record } from './record.ts'
import { StrictEmitter, strict } from './strict.ts'

interface Rectangle {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}
interface Display {
  readonly bounds: Rectangle
  readonly workArea: Rectangle
}

/** Returns the displays configured in the environment, starting with the primary one. */
function getDisplays(): readonly Display[] {
  const areas: readonly Rectangle[] = JSON.parse(
    process.env.MOCK_ELECTRON_DISPLAYS ?? '[{"x":0,"y":0,"width":1920,"height":1080}]',
  )
  return areas.map(bounds => ({ bounds, workArea: { ...bounds, height: bounds.height - 40 } }))
}

const getPrimaryDisplay = (): Display => {
  const [first] = getDisplays()
  if (first === undefined) throw new Error('The Electron mock needs a display.')
  return first
}

export const screen = strict('screen', {
  getPrimaryDisplay,
  getAllDisplays: getDisplays,
  getDisplayMatching: (bounds: Rectangle) =>
    getDisplays().find(
      ({ bounds: { x, y, width, height } }) =>
        bounds.x >= x && bounds.x < x + width && bounds.y >= y && bounds.y < y + height,
    ) ?? getPrimaryDisplay(),
})

type ThemeSource = 'system' | 'light' | 'dark'

class NativeTheme extends StrictEmitter {
  #source: ThemeSource = 'system'

  constructor() {
    super('nativeTheme', ['updated'])
  }

  get themeSource(): ThemeSource {
    return this.#source
  }

  set themeSource(source: ThemeSource) {
    this.#source = source
    this.emit('updated')
  }

  get shouldUseDarkColors(): boolean {
    return this.#source === 'system' ? process.env.MOCK_ELECTRON_THEME === 'dark' : this.#source === 'dark'
  }
}

export const nativeTheme: NativeTheme = strict('nativeTheme', new NativeTheme())

export const powerMonitor = strict(
  'powerMonitor',
  new StrictEmitter('powerMonitor', ['suspend', 'resume', 'lock-screen', 'unlock-screen', 'shutdown']),
)

const createThrowingStub = (method: string) => (): never => {
  throw new Error(`The test did not stub ${method}.`)
}

type ShowDialog = (...args: { readonly message?: string; readonly defaultPath?: string }[]) => unknown

let messageBox: ShowDialog = createThrowingStub('dialog.showMessageBox')
let openDialog: ShowDialog = createThrowingStub('dialog.showOpenDialog')

export const clipboard = strict('clipboard', {
  writeText: (text: string) => {
    record.clipboard = text
  },
})

/** Tests replace these methods with stubs, as they do on real Electron. */
export const dialog = strict('dialog', {
  get showMessageBox(): ShowDialog {
    return (...args) => {
      if (args.length === 1) record.blockingDialogs.push(args[0]?.message ?? '')
      return messageBox(...args)
    }
  },
  set showMessageBox(stub: ShowDialog) {
    messageBox = stub
  },
  get showOpenDialog(): ShowDialog {
    return (...args) => {
      record.openDialogFolder = args.at(-1)?.defaultPath ?? 'Downloads'
      return openDialog(...args)
    }
  },
  set showOpenDialog(stub: ShowDialog) {
    openDialog = stub
  },
  showErrorBox: (title: string, content: string) => console.error(`${title}: ${content}`),
})

export const shell = strict('shell', {
  openExternal: createThrowingStub('shell.openExternal'),
  showItemInFolder: createThrowingStub('shell.showItemInFolder'),
})
