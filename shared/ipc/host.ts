import { method, stateStream } from './define.ts'
import { noParams, z } from './schemas.ts'

/** Commands that the native menu can send to the renderer. */
export const hostCommands = [
  'palette',
  'settings',
  'contexts',
  'openKubeconfig',
  'openSnapshot',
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

/** An external request for the renderer, such as opening a link or file. */
export type HostRequest =
  /** A `gatehouse://` deep link, as an app route such as `#/c/…`. Requires user confirmation. */
  | { readonly id: number; readonly type: 'link'; readonly route: string }
  /** Absolute paths of files or folders opened with Gatehouse. Requires user confirmation. */
  | {
      readonly id: number
      readonly type: 'files'
      readonly paths: readonly string[]
      readonly contentType: 'kubeconfig' | 'objects'
    }
  /** A native menu command. */
  | { readonly id: number; readonly type: 'command'; readonly command: HostCommand }

export const host = {
  /**
   * The index under which this window saves its layout. No two open windows have the same index.
   * `page` identifies a browser tab across reloads and lost connections.
   */
  'host.window': stateStream<number>()(z.strictObject({ page: z.string().max(100) }), noParams),
  /** Desktop app only. */
  'host.newWindow': method<null>()(noParams),
  /** Opens an HTTP or HTTPS link in the web browser, if the user confirms in a native dialog. Desktop app only. */
  'host.openLink': method<null>()(z.strictObject({ url: z.string() })),
  /** Pending requests, oldest first. */
  'host.requests': stateStream<readonly HostRequest[]>()(noParams, noParams),
  /** Marks a request as handled. */
  'host.acknowledge': method<null>()(z.strictObject({ id: z.int() })),
  /** Sets the window's enabled menu commands and its active context. */
  'host.setMenuState': method<null>()(
    z.strictObject({
      commands: z.array(z.enum(hostCommands)).max(50),
      context: z.strictObject({ id: z.string(), name: z.string() }).nullable(),
    }),
  ),
  /** Reports the browser's `online` event. */
  'host.online': method<null>()(noParams),
  /** Shows the native open dialog. Returns null if canceled. Desktop app only. */
  'host.pickPaths': method<readonly string[] | null>()(
    z.strictObject({ title: z.string().max(200), mode: z.enum(['files', 'folder', 'filesOrFolders']) }),
  ),
}
