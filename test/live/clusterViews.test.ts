/** Tests the usage and admission views. `admission` runs last because it adds an unavailable APIService. */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster({
  usage: () => import('./usage.suite.ts'),
  webhookStatus: () => import('./webhookStatus.suite.ts'),
  admission: () => import('./admission.suite.ts'),
})
