/** The changes that Helm does not deploy as they render. Source: helm-controller, and source-controller's chart builder. */

import { at, isEqual, textAt } from '#shared/kube/index.ts'
import { getDefaultNamespace } from './delivery.ts'
import { getReleaseName } from './helmRelease.ts'
import type { Deployer } from './types.ts'

/** Returns why the upgrade cannot be forecast, if there is a reason. */
export function explainUncertainUpgrade(before: Deployer, after: Deployer): string | undefined {
  const { chart, delivery } = after
  if (chart === undefined || before.chart === undefined || delivery?.kind === 'Application') return undefined
  if (delivery !== null && !isEqual(identifyRelease(before), identifyRelease(after)))
    return 'Flux uninstalls the release and installs it again, because its name, namespace or chart name changes. The loss of its objects was not checked.'
  const followsRevision =
    delivery === null || at(delivery, 'spec', 'chart', 'spec', 'reconcileStrategy') === 'Revision'
  if (!followsRevision && chart.digest !== before.chart.digest && chart.version === before.chart.version)
    return 'The chart changes but its version does not, so Flux keeps the old chart. Raise the version in Chart.yaml.'
  if (
    chart.crdsDigest !== before.chart.crdsDigest &&
    at(delivery, 'spec', 'upgrade', 'crds') !== 'CreateReplace'
  )
    return 'The chart’s crds folder changes, but Helm does not upgrade CRDs. The forecast holds only if you apply them first.'
  return undefined
}

function identifyRelease({ delivery, chart }: Deployer): readonly unknown[] {
  if (delivery === null) return []
  const storageNamespace = textAt(delivery, 'spec', 'storageNamespace') || delivery.metadata.namespace
  return [getReleaseName(delivery), getDefaultNamespace(delivery), storageNamespace, chart?.name]
}
