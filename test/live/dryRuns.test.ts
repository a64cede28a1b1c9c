/** Comparisons with dry runs. The last two suites add admission rules that match only their own objects. */
import { describeOnOneCluster } from './sharedCluster.ts'

describeOnOneCluster({
  roundTrip: () => import('./roundTrip.suite.ts'),
  crdValidation: () => import('./crdValidation.suite.ts'),
  admissionCorpus: () => import('./admissionCorpus.suite.ts'),
  celServer: () => import('./celServer.suite.ts'),
  storedSelectors: () => import('./storedSelectors.suite.ts'),
})
