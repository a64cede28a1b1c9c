/**
 * Worker threads. `spawnWorker` starts every worker with a memory limit. `JobWorker` adds a queue,
 * timeouts, cancellation and restarts, and `serveJobs` is its counterpart inside the worker.
 */
export { JobWorker } from './jobWorker.ts'
export { LiveJob } from './liveJob.ts'
export { serveJobs } from './serveJobs.ts'
export { isOutOfMemory, spawnWorker, workerUrl } from './spawn.ts'
