import { type ReactNode, useMemo } from 'react'
import { Section } from '#renderer/components/ui/index.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { ConnectionBanners } from '#renderer/components/view/SourceBanners.tsx'
import { getSourceCaveats } from '#renderer/components/view/sourceCaveats.ts'
import { formatAddress } from '#renderer/routing/index.ts'
import { notInSnapshotReason } from '#shared/errors/index.ts'
import { type KubeObject, textAt } from '#shared/kube/index.ts'
import { toCatalogNamespace } from '#shared/policy/catalog/catalog.ts'
import { CoverageList } from './CoverageList.tsx'
import { useCoverage } from './useCoverage.ts'

interface NamespaceCoverageProps extends ContextProps {
  readonly object: KubeObject
}

/** Uses the labels of the Namespace on the page, so no permission to list namespaces is needed. */
export function NamespaceCoverage({ context, object }: NamespaceCoverageProps): ReactNode {
  const { rows, sources, error } = useCoverage(context)
  const namespace = useMemo(() => {
    const { name, labels } = toCatalogNamespace(object)
    return { name, labels: textAt(object, 'status', 'phase') === notInSnapshotReason ? null : labels }
  }, [object])
  const policySources = sources.filter(({ kind }) => kind !== 'Namespace')
  const actions = (
    <>
      <CaveatChip caveats={getSourceCaveats(policySources)} />
      <a href={formatAddress({ view: 'coverage', context, namespace: namespace.name })}>Open in Coverage</a>
    </>
  )
  return (
    <Section title="Policies and webhooks" actions={actions}>
      {rows === null ? (
        <p className="note-text">{error?.message ?? 'Loading policies…'}</p>
      ) : (
        <>
          <ConnectionBanners context={context} sources={policySources} error={error} />
          <CoverageList key={namespace.name} {...{ context, rows, namespace }} limit={10} />
        </>
      )}
    </Section>
  )
}
