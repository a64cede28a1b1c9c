import { method, stateStream } from './define.ts'
import { nothing, z } from './schemas.ts'

/** What the native menu can ask of the page, and the page offers while it can do it. */
export const hostCommands = [
  'palette',
  'settings',
  'contexts',
  'openKubeconfig',
  'openDump',
  'closeTab',
  'nextTab',
  'previousTab',
  'back',
  'forward',
  'themeSystem',
  'themeLight',
  'themeDark',
  'shortcuts',
  'copyLink',
] as const
export type HostCommand = (typeof hostCommands)[number]

/** Something from outside that the page is asked to show: a link or a file handed to the program. */
export type HostRequest =
  /** A deep link `gatehouse://…`; `address` is the page's own address, e.g. `#/c/…`. Never opened unasked. */
  | { readonly id: number; readonly type: 'link'; readonly address: string }
  /** Files or folders opened with Gatehouse together; `paths` are absolute. Never added unasked. */
  | {
      readonly id: number
      readonly type: 'files'
      readonly paths: readonly string[]
      readonly as: 'kubeconfig' | 'objects'
    }
  /** A command of the native menu. */
  | { readonly id: number; readonly type: 'command'; readonly command: HostCommand }

export const host = {
  /**
   * The index under which this window saves its layout. No two open windows have the same index.
   * `page` identifies a browser tab across reloads and lost connections.
   */
  'host.window': stateStream<number>()(z.strictObject({ page: z.string().max(100) }), nothing),
  /** Desktop app only. */
  'host.newWindow': method<null>()(nothing),
  /** Opens an HTTP or HTTPS link in the web browser, if the user confirms in a native dialog. Desktop app only. */
  'host.openLink': method<null>()(z.strictObject({ url: z.string() })),
  /** Requests not yet answered, oldest first. */
  'host.requests': stateStream<readonly HostRequest[]>()(nothing, nothing),
  /** The page has dealt with a request. */
  'host.answered': method<null>()(z.strictObject({ id: z.int() })),
  /** The menu commands that the window can run now, and the context that it shows. */
  'host.offer': method<null>()(
    z.strictObject({
      commands: z.array(z.enum(hostCommands)).max(50),
      context: z.strictObject({ id: z.string(), name: z.string() }).nullable(),
    }),
  ),
  /** The page's browser says that there is a network again. */
  'host.online': method<null>()(nothing),
  /** The system's own open dialog; null when cancelled. Only where `AppInfo.host` is `electron`. */
  'host.pickPaths': method<readonly string[] | null>()(
    z.strictObject({ title: z.string().max(200), what: z.enum(['files', 'folder', 'filesOrFolders']) }),
  ),
}
