import { Button, Checkbox, Chip, Section } from '#renderer/components/ui/index.ts'
import { useSettings } from '#renderer/platform/live/index.ts'
import type { Settings } from '#shared/ipc/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import { leftOutPaths, withoutPath } from './leftOut.ts'
import { Line, Lines, Note } from './parts.tsx'
import { save } from './save.ts'

/** Settings for the fields that comparisons hide or ignore. */
export function CompareChoices() {
  const compare = useSettings()?.compare
  if (compare === undefined) return null
  const choose = (change: Partial<Settings['compare']>) => save({ compare: { ...compare, ...change } })
  const leftOut = leftOutPaths(compare.paths)
  return (
    <>
      <Section title="Hidden fields">
        <Note>These options apply to all comparisons. You can also change them on the Compare page.</Note>
        <Checkbox isChecked={compare.serverFields} onChange={serverFields => choose({ serverFields })}>
          Hide server-set fields
        </Checkbox>
        <Checkbox isChecked={compare.defaults} onChange={defaults => choose({ defaults })}>
          Hide defaults
        </Checkbox>
      </Section>
      <Section title="Ignored fields" aside={String(leftOut.length)}>
        <Note>
          {leftOut.length === 0
            ? 'No fields are ignored. To ignore a field, select “Ignored fields…” on the Compare page.'
            : 'Differences in these fields are hidden. To ignore more fields, select “Ignored fields…” on the Compare page.'}
        </Note>
        <Lines label="Ignored fields">
          {leftOut.map(one => {
            const kind = one.kind === '' ? 'all kinds' : one.kind
            return (
              <Line
                key={JSON.stringify(one)}
                action={
                  <Button
                    label={`Remove ${one.path} for ${kind}`}
                    onPress={() => choose({ paths: withoutPath(compare.paths, one) })}
                  >
                    Remove
                  </Button>
                }
              >
                <code>{visibleText(one.path)}</code>
                <Chip>{visibleText(kind)}</Chip>
              </Line>
            )
          })}
        </Lines>
      </Section>
    </>
  )
}
