/**
 * The Electron host: windows, the menu, a single instance that receives links and files, the `app://` protocol,
 * restrictions on navigation and permissions, and the transport over Electron IPC. Decisions that need no
 * Electron API are in files that do not import it, so that unit tests can run them.
 */
export { runDesktop } from './desktop.ts'
