/**
 * A baseline for the memory benchmark. Loads every full pod from the server given as the first argument, then
 * prints memory usage after garbage collection.
 */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

interface Page {
  readonly metadata: { readonly continue?: string }
  readonly items: readonly unknown[]
}

const [server = ''] = process.argv.slice(2)
setFlagsFromString('--expose-gc')
const collect = runInNewContext('gc') as () => void
const start = performance.now()
const pods: unknown[] = []
let continueToken = ''
do {
  const response = await fetch(
    `${server}/api/v1/pods?limit=500&continue=${encodeURIComponent(continueToken)}`,
  )
  const page = (await response.json()) as Page
  pods.push(...page.items)
  continueToken = page.metadata.continue ?? ''
} while (continueToken !== '')
const milliseconds = performance.now() - start
collect()
const { rss, heapUsed, external } = process.memoryUsage()
console.log(JSON.stringify({ count: pods.length, rss, live: heapUsed + external, milliseconds }))
