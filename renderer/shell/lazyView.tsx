import { type FunctionComponent, type ReactNode, useEffect, useState } from 'react'
import { Loading } from '#renderer/components/ui/index.ts'

/**
 * Loads a component's code when it is first rendered. `React.lazy` is not used, because React holds back the
 * content of a Suspense boundary for 300 ms after its fallback appears.
 */
export function lazyView<Props extends object>(
  load: () => Promise<FunctionComponent<Props>>,
): FunctionComponent<Props> {
  let Loaded: FunctionComponent<Props> | undefined
  // biome-ignore lint/correctness/noComponentHookFactories: called once for each view, when the module loads
  return function LazyView(props: Props): ReactNode {
    const [, rerender] = useState({})
    const needsLoad = Loaded === undefined
    useEffect(() => {
      if (!needsLoad) return
      load().then(
        component => {
          Loaded = component
          rerender({})
        },
        // An error thrown by an updater reaches the error boundary.
        (error: unknown) =>
          rerender(() => {
            throw error
          }),
      )
    }, [needsLoad])
    return Loaded === undefined ? <Loading /> : <Loaded {...props} />
  }
}
