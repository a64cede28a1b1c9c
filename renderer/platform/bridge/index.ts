/**
 * The typed IPC client. `engine.call` sends one request, and `engine.openStream` subscribes to updates. After
 * a disconnect, streams reopen and in-flight calls fail. No other renderer code uses the preload script or
 * the socket.
 */
export type { EngineConnection, OpenedStream } from './client.ts'
export { engine, getFilePath, isDesktop } from './engine.ts'
