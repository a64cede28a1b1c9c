import { Checkbox, Section, Select } from '#renderer/components/ui/index.ts'
import { saveSettings } from '#renderer/components/view/saveSettings.ts'
import { useSettings } from '#renderer/platform/live/index.ts'
import type { EditorSettings } from '#shared/ipc/index.ts'
import { EditorPreview } from './EditorPreview.tsx'
import { Note } from './SettingsList.tsx'

const fontSizes = [10, 11, 12, 13, 14, 16, 18, 20, 24]

export function EditorSection() {
  const editor = useSettings()?.editor
  if (editor === undefined) return null
  const update = (change: Partial<EditorSettings>) => saveSettings({ editor: { ...editor, ...change } })
  return (
    <Section title="YAML editor">
      <Note>These settings apply to all YAML views, including open ones.</Note>
      <div className="button-row">
        <Select
          label="Font size"
          value={String(editor.fontSize)}
          options={[...new Set([...fontSizes, editor.fontSize])]
            .sort((a, b) => a - b)
            .map(size => ({ id: String(size), label: `${size} px` }))}
          onChange={size => update({ fontSize: Number(size) })}
        />
      </div>
      <Checkbox isChecked={editor.wraps} onChange={wraps => update({ wraps })}>
        Wrap long lines
      </Checkbox>
      <Checkbox isChecked={editor.indentGuides} onChange={indentGuides => update({ indentGuides })}>
        Show indentation guides
      </Checkbox>
      <Checkbox
        isChecked={editor.showsManagedFields}
        onChange={showsManagedFields => update({ showsManagedFields })}
        description="Applies to objects that you open from now on. You can also show or hide these fields in each YAML view."
      >
        Show managedFields and the last-applied-configuration annotation
      </Checkbox>
      <EditorPreview editor={editor} />
    </Section>
  )
}
