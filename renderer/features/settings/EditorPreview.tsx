// biome-ignore-all lint/a11y/noNoninteractiveTabindex: a region that scrolls must take focus
import type { EditorSettings } from '#shared/ipc/index.ts'
import styles from './EditorPreview.module.css'

const lines = [
  'spec:',
  '  replicas: 3',
  '  template:',
  '    metadata:',
  '      annotations:',
  '        example.com/note: This example annotation is long enough to reach the right edge of the editor, so that you can see how lines wrap',
  '    spec:',
  '      containers:',
  '        - name: web',
]
const managed = ['metadata:', '  managedFields:', '    - manager: kubectl', '      operation: Apply']

/** A few lines as they will look. */
export function EditorPreview({ editor }: { readonly editor: EditorSettings }) {
  const shown = editor.showsManagedFields ? [...managed, ...lines] : lines
  const look = [styles.preview, editor.wraps ? styles.wraps : '', editor.indentGuides ? styles.guides : '']
  return (
    // biome-ignore lint/a11y/useSemanticElements: a group that may scroll, no set of fields
    <div
      role="group"
      className={look.join(' ')}
      style={{ fontSize: editor.fontSize }}
      aria-label="Editor preview"
      tabIndex={0}
    >
      {shown.map(line => (
        <div
          key={line}
          className={styles.line}
          style={{ '--deep': line.search(/\S/) } as React.CSSProperties}
        >
          {line}
        </div>
      ))}
    </div>
  )
}
