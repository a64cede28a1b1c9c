import { createContext, type ReactNode, use, useEffect, useId, useState } from 'react'
import { create, type StoreApi, useStore } from 'zustand'
import { useStableValue } from '#renderer/platform/live/index.ts'
import { type Caveat, CaveatChip } from './CaveatChip.tsx'
import { omitKeys } from './omitKeys.ts'

type CaveatsBySection = Readonly<Record<string, readonly Caveat[]>>

const createCaveatStore = (): StoreApi<CaveatsBySection> => create<CaveatsBySection>()(() => ({}))
const CaveatStore = createContext(createCaveatStore())

/** Collects the caveats of sections that load their own data, so that their view still has one chip. */
export function CaveatScope({ children }: { readonly children: ReactNode }): ReactNode {
  const [store] = useState(createCaveatStore)
  return <CaveatStore value={store}>{children}</CaveatStore>
}

/** Adds caveats to the chip of the enclosing scope. */
export function useCaveats(caveats: readonly Caveat[]): void {
  const store = use(CaveatStore)
  const id = useId()
  const stableCaveats = useStableValue(caveats.map(getKey).join('\n'), caveats)
  useEffect(() => {
    store.setState({ [id]: stableCaveats })
    return () => store.setState(omitKeys(store.getState(), id), true)
  }, [store, id, stableCaveats])
}

const getKey = ({ type, text, detail }: Caveat): string =>
  `${type} ${text} ${typeof detail === 'string' ? detail : ''}`

/** The chip of the enclosing scope. */
export function ScopeCaveatChip(): ReactNode {
  return <CaveatChip caveats={Object.values(useStore(use(CaveatStore))).flat()} />
}

export const toGap = (text: string): Caveat => ({ type: 'gap', text })
export const toAssumption = (text: string): Caveat => ({ type: 'assumption', text })
