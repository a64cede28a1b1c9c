import { createContext, type ReactNode, use, useEffect, useId, useState } from 'react'
import { create, type StoreApi, useStore } from 'zustand'
import { useStableValue } from '#renderer/platform/live/index.ts'
import { type Caveat, CaveatChip } from './CaveatChip.tsx'
import { omitKeys } from './omitKeys.ts'

export interface TextCaveat extends Caveat {
  readonly detail?: string | undefined
}

type CaveatsBySection = Readonly<Record<string, readonly TextCaveat[]>>

const createCaveatStore = (): StoreApi<CaveatsBySection> => create<CaveatsBySection>()(() => ({}))
const CaveatStore = createContext(createCaveatStore())

/** Collects the caveats of sections that load their own data, so that their view still has one chip. */
export function CaveatScope({ children }: { readonly children: ReactNode }): ReactNode {
  const [store] = useState(createCaveatStore)
  return <CaveatStore value={store}>{children}</CaveatStore>
}

/** Adds caveats to the chip of the enclosing scope. */
export function useCaveats(caveats: readonly TextCaveat[]): void {
  const store = use(CaveatStore)
  const id = useId()
  const stableCaveats = useStableValue(JSON.stringify(caveats), caveats)
  useEffect(() => {
    store.setState({ [id]: stableCaveats })
    return () => store.setState(omitKeys(store.getState(), id), true)
  }, [store, id, stableCaveats])
}

/** The chip of the enclosing scope. */
export function ScopeCaveatChip(): ReactNode {
  return <CaveatChip caveats={Object.values(useStore(use(CaveatStore))).flat()} />
}

export const toGap = (text: string): TextCaveat => ({ type: 'gap', text })
export const toAssumption = (text: string): TextCaveat => ({ type: 'assumption', text })
