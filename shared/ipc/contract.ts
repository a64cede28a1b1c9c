import { access } from './access.ts'
import { admission } from './admission.ts'
import { apis } from './apis.ts'
import { causes } from './causes.ts'
import { clusters } from './clusters.ts'
import { compare } from './compare.ts'
import { contexts } from './contexts.ts'
import { diagnostics } from './diagnostics.ts'
import { drift } from './drift.ts'
import { events } from './events.ts'
import { explorer } from './explorer.ts'
import { fixes } from './fixes.ts'
import { forecast } from './forecast.ts'
import { forwards } from './forwards.ts'
import { helm } from './helm.ts'
import { host } from './host.ts'
import { impact } from './impact.ts'
import { logs } from './logs.ts'
import { map } from './map.ts'
import { network } from './network.ts'
import { objects } from './objects.ts'
import { operations } from './operations.ts'
import { overview } from './overview.ts'
import { promotion } from './promotion.ts'
import { report } from './report.ts'
import { resources } from './resources.ts'
import { rollout } from './rollout.ts'
import { search } from './search.ts'
import { settings } from './settings.ts'
import { signIns } from './signIns.ts'
import { snapshots } from './snapshots.ts'
import { tables } from './tables.ts'
import { terminals } from './terminals.ts'
import { timeline } from './timeline.ts'
import { transfers } from './transfers.ts'
import { upgrade } from './upgrade.ts'
import { usage } from './usage.ts'
import { violations } from './violations.ts'
import { writes } from './writes.ts'

/** Every method and stream between renderer and main. */
export const contract = {
  ...admission,
  ...apis,
  ...causes,
  ...clusters,
  ...compare,
  ...contexts,
  ...signIns,
  ...diagnostics,
  ...drift,
  ...events,
  ...explorer,
  ...forwards,
  ...helm,
  ...map,
  ...access,
  ...network,
  ...search,
  ...host,
  ...impact,
  ...forecast,
  ...fixes,
  ...logs,
  ...objects,
  ...operations,
  ...overview,
  ...promotion,
  ...report,
  ...resources,
  ...rollout,
  ...settings,
  ...snapshots,
  ...tables,
  ...terminals,
  ...timeline,
  ...transfers,
  ...upgrade,
  ...usage,
  ...violations,
  ...writes,
} as const
export type Contract = typeof contract
