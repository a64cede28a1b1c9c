import { ScrollGroup } from '#renderer/components/ui/index.ts'
import type { EditorSettings } from '#shared/ipc/index.ts'
import styles from './EditorPreview.module.css'

const sampleLines = [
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
const managedFieldLines = [
  'metadata:',
  '  managedFields:',
  '    - manager: kubectl',
  '      operation: Apply',
]

/** Renders sample YAML with the given editor settings. */
export function EditorPreview({ editor }: { readonly editor: EditorSettings }) {
  const visibleLines = editor.showsManagedFields ? [...managedFieldLines, ...sampleLines] : sampleLines
  const classNames = [
    styles.preview,
    editor.wraps ? styles.wraps : '',
    editor.indentGuides ? styles.guides : '',
  ]
  return (
    <ScrollGroup
      className={classNames.join(' ')}
      style={{ fontSize: editor.fontSize }}
      aria-label="Editor preview"
    >
      {visibleLines.map(line => (
        <div
          key={line}
          className={styles.line}
          style={{ '--indent': line.search(/\S/) } as React.CSSProperties}
        >
          {line}
        </div>
      ))}
    </ScrollGroup>
  )
}
