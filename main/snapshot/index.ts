/**
 * An API server in memory, over HTTP/1.1 on a Unix socket or named pipe, never on a network.
 * `SampleCluster` runs the sample cluster in a thread of its own; `createDumps` lists dumps as
 * contexts and reads and serves each in a thread once it is opened; `createSnapshotServer` serves
 * any `SnapshotStore`. Its clients reach it over HTTP alone, as they reach any cluster.
 */

export { builtInResources, builtInSchema } from '../simulator/catalog/index.ts'
export { createSnapshotServer, type SnapshotServer } from '../simulator/server/index.ts'
export { SnapshotStore } from '../simulator/store/index.ts'
export { createDumps, type Dumps, snapshotHandlers } from './dumps/index.ts'
export { SampleCluster } from './sampleCluster.ts'
export { sampleEntry } from './sampleEntry.ts'
