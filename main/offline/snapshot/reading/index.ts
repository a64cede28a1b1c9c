/**
 * Loads files, folders and archives into the in-memory server, in a worker thread. Input is streamed, so only
 * the objects stay in memory.
 */
export { serveSnapshot } from './serveSnapshot.ts'
