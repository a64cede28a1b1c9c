import { escapeHidden } from '#shared/kube/index.ts'

/** Renders text, formatting the parts between backticks as code. */
export function CodeText({ children }: { readonly children: string }) {
  const parts = children.split('`')
  // Text with an unmatched backtick is rendered literally.
  const isPaired = parts.length % 2 === 1
  if (!isPaired) return escapeHidden(children)
  return parts.map((part, index) =>
    index % 2 === 1 ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: text segments have no stable ID
      <code key={index} className="mono-text mono-name">
        {part}
      </code>
    ) : (
      escapeHidden(part)
    ),
  )
}
