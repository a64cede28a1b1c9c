/** Retires v1alpha1 of a CRD until it is killed. Arguments: kubeconfig, home, CRD reference as JSON. */
import { startWriteHarness } from '../writesEngine.ts'

const [kubeconfig = '', home = '', ref = ''] = process.argv.slice(2)
const app = await startWriteHarness(kubeconfig, home)
const plan = await app.engine.handlers['operations.plan'](
  {
    context: app.context,
    targets: [JSON.parse(ref)],
    operation: { type: 'retireVersion', version: 'v1alpha1' },
  },
  new AbortController().signal,
)
await app.waitForRun(await app.send(plan))
await app.stop()
