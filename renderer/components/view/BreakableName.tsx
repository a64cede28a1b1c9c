import { Fragment } from 'react'
import { escapeHidden } from '#shared/kube/index.ts'

/** Lets a long name wrap after any of `-./:_`, and at camelCase boundaries. */
export function BreakableName({ name }: { readonly name: string }) {
  return <BreakableText parts={splitName(escapeHidden(name))} />
}

/** Text that can wrap between its parts. */
export function BreakableText({ parts }: { readonly parts: readonly string[] }) {
  return parts.map((part, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: name segments have no stable ID
    <Fragment key={index}>
      {index > 0 && <wbr />}
      {part}
    </Fragment>
  ))
}

/** Beyond this limit, the rest of the name is not split. */
const maxParts = 60

export function splitName(name: string): readonly string[] {
  const parts = name.split(/(?<=[-./:_])(?=[^-./:_])|(?<=[a-z])(?=[A-Z])/, maxParts)
  const rest = name.slice(parts.join('').length)
  return rest === '' ? parts : [...parts, rest]
}
