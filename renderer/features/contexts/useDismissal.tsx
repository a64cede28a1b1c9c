import { create } from 'zustand'
import { Button } from '#renderer/components/ui/index.ts'

const useDismissedStore = create<Record<string, boolean>>()(() => ({}))

/** Lets the user hide the banner with this key until the page is reloaded. */
export function useDismissal(key: string) {
  const hideButton = (
    <Button variant="quiet" onPress={() => useDismissedStore.setState({ [key]: true })}>
      Hide
    </Button>
  )
  return { isDismissed: useDismissedStore(state => state[key]), hideButton }
}
