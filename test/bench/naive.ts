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
const began = performance.now()
const held: unknown[] = []
let next = ''
do {
  const answer = await fetch(`${server}/api/v1/pods?limit=500&continue=${encodeURIComponent(next)}`)
  const page = (await answer.json()) as Page
  held.push(...page.items)
  next = page.metadata.continue ?? ''
} while (next !== '')
const milliseconds = performance.now() - began
collect()
const { rss, heapUsed, external } = process.memoryUsage()
console.log(JSON.stringify({ count: held.length, rss, live: heapUsed + external, milliseconds }))
