import { type ReactNode, useRef, useState } from 'react'
import { ApplicationCards } from '#renderer/components/applications/ApplicationCards.tsx'
import { useApplications } from '#renderer/components/applications/useApplications.ts'
import { useVisibleStream } from '#renderer/components/charts/useVisibleStream.ts'
import { useIsLargeCluster, useProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import { Button, FilterField } from '#renderer/components/ui/index.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { navigate } from '#renderer/routing/index.ts'
import styles from './Map.module.css'
import { getMapCaveats, MapBanners } from './mapStatus.tsx'

/** The first page of Map. */
export function Applications({ context, graphUrl }: ContextProps & { readonly graphUrl: string }): ReactNode {
  const [find, setFind] = useState('')
  const page = useRef<HTMLDivElement>(null)
  const state = useApplications(context, true, find.trim())
  const isSizeKnown = useProblems(context) !== null
  const isLarge = useIsLargeCluster(context)
  const showsRisks = !isLarge && isSizeKnown
  const risks = useVisibleStream('forecast.risks', showsRisks ? { context } : null)
  return (
    <div className="pane">
      <div className="toolbar">
        <h1 className="card-title">Applications</h1>
        <span className={styles.find}>
          <FilterField
            label="Find application"
            value={find}
            onChange={text => setFind(text.slice(0, 256))}
            onSubmit={() => page.current?.querySelector('a')?.focus()}
          />
        </span>
        <span className="spacer" />
        {state.value && <CaveatChip caveats={getMapCaveats({ ...state.value, omittedGroups: 0 }, true)} />}
        <Button onPress={() => navigate(graphUrl)}>Show all objects</Button>
      </div>
      {state.value && <MapBanners map={state.value} error={null} />}
      <div ref={page} className="scroll-page">
        <ApplicationCards context={context} state={state} risks={isLarge ? null : risks} />
      </div>
    </div>
  )
}
