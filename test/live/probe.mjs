/** Preloaded into the backend by leak tests. Writes a heap snapshot, which forces a GC, on SIGUSR2. */
import { renameSync } from 'node:fs'
import { writeHeapSnapshot } from 'node:v8'
import { isMainThread } from 'node:worker_threads'

const file = process.env.GATEHOUSE_TEST_HEAP
if (isMainThread && file !== undefined)
  process.on('SIGUSR2', () => {
    writeHeapSnapshot(`${file}.part`)
    renameSync(`${file}.part`, file)
  })
