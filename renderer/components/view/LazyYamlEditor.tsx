import { type ComponentProps, Suspense } from 'react'
import { lazyNamed } from '#renderer/components/ui/index.ts'

const YamlEditor = lazyNamed(async () => (await import('#renderer/components/yaml/index.ts')).YamlEditor)

/** Keeps CodeMirror out of a view's bundle. */
export function LazyYamlEditor(props: ComponentProps<typeof YamlEditor>) {
  return (
    <Suspense>
      <YamlEditor {...props} />
    </Suspense>
  )
}
