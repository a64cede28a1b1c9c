/** Edits an object and prints its progress until it is killed. Arguments: kubeconfig, home, name. */
import { flushCompileCache } from 'node:module'
import { startWriteHarness } from './writesEngine.ts'

// Node writes the cache on exit, which a killed process never reaches.
flushCompileCache()

const [kubeconfig = '', home = '', name = ''] = process.argv.slice(2)
const signal = new AbortController().signal
const report = (text: string): void => void process.stdout.write(`${text}\n`)

const app = await startWriteHarness(kubeconfig, home)
const { handlers } = app.engine
const ref = { resource: { group: '', version: 'v1', resource: 'configmaps' }, namespace: 'default', name }
const { id } = await handlers['writes.openDraft']({ context: app.context, ref }, signal)
const { text } = app.getDraft(id)
let edited = text
for (let length = 1; length <= 40; length++) {
  edited = text.replace('typed: "0"', `typed: "${'x'.repeat(length)}"`)
  report(`typed ${length}`)
  await handlers['writes.saveDraft']({ id, text: edited }, signal)
  report(`saved ${length}`)
}
const plan = await app.plan(edited, {
  draft: id,
  method: { type: 'apply', manager: 'gatehouse', force: true },
})
report('planned')
const run = await app.send(plan)
report('sent')
await app.waitForRun(run)
report('finished')
setInterval(() => undefined, 1000)
