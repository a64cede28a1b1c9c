import { useState } from 'react'
import { Dialog, DialogTrigger, Popover } from 'react-aria-components'
import {
  Button,
  Checkbox,
  DropdownButton,
  getPortalProps,
  KeyHint,
  RadioGroup,
  Section,
  TextField,
} from '#renderer/components/ui/index.ts'
import { type LogTimeFormat, logTimeFormats } from '#renderer/routing/index.ts'
import styles from '../Logs.module.css'
import type { LogViewerProps } from '../props.ts'

const timeLabels: Readonly<Record<LogTimeFormat, string>> = {
  off: 'off',
  time: 'time of day',
  relative: 'relative',
  full: 'date and time in UTC',
}

/** Edits the display options (`params.looks`): timestamps, wrapping and columns. */
export function ViewMenu(props: LogViewerProps) {
  const { looks: display } = props.params
  return (
    <DialogTrigger>
      <DropdownButton isPressed={display.columns.length > 0 || display.isWrapped ? true : undefined}>
        View
      </DropdownButton>
      <Popover {...getPortalProps()} className={styles.popover ?? ''} offset={4} placement="bottom end">
        <Dialog aria-label="Display options" className={styles.choices ?? ''}>
          <DisplayOptions {...props} />
        </Dialog>
      </Popover>
    </DialogTrigger>
  )
}

function DisplayOptions({ params, logs, onChange }: LogViewerProps) {
  const { looks: display } = params
  const setDisplay = (patch: Partial<typeof display>) => onChange({ looks: { ...display, ...patch } })
  const isTabular = display.columns.length > 0
  return (
    <>
      <div className="split-row">
        <RadioGroup
          label="Time"
          options={logTimeFormats.map(time => ({ id: time, label: timeLabels[time] }))}
          value={display.time}
          onChange={time => setDisplay({ time })}
        />
        <KeyHint keys="T" />
      </div>
      <div className="split-row">
        <Checkbox
          isChecked={display.isWrapped}
          isDisabled={isTabular}
          onChange={isWrapped => setDisplay({ isWrapped })}
          description={isTabular ? 'Unavailable when columns are shown' : 'Turn off to scroll horizontally'}
        >
          Wrap long lines
        </Checkbox>
        <KeyHint keys="w" />
      </div>
      <Section
        title="Columns"
        actions={
          isTabular && (
            <Button variant="quiet" onPress={() => setDisplay({ columns: [] })}>
              Reset columns
            </Button>
          )
        }
      >
        <ColumnPicker
          selected={display.columns}
          keys={logs.stats?.jsonKeys ?? []}
          onChange={columns => setDisplay({ columns })}
        />
      </Section>
    </>
  )
}

interface ColumnPickerProps {
  /** In the order they were selected. */
  readonly selected: readonly string[]
  readonly keys: readonly string[]
  readonly onChange: (columns: readonly string[]) => void
}

function ColumnPicker({ selected, keys, onChange }: ColumnPickerProps) {
  const [customKey, setCustomKey] = useState('')
  const allKeys = [...new Set([...selected, ...keys])]
  const toggle = (key: string, isChecked: boolean) =>
    onChange(isChecked ? [...selected, key] : selected.filter(column => column !== key))
  const addCustomKey = () => {
    const key = customKey.trim()
    if (key !== '' && !selected.includes(key)) onChange([...selected, key])
    setCustomKey('')
  }
  return (
    <>
      <p className="caption-text">Show JSON keys as columns. Lines that are not JSON are unchanged.</p>
      <div className={styles.keys}>
        {allKeys.map(key => (
          <Checkbox
            key={key}
            isChecked={selected.includes(key)}
            onChange={isChecked => toggle(key, isChecked)}
          >
            <span className="mono">{key}</span>
          </Checkbox>
        ))}
      </div>
      <TextField
        label="Add JSON key as column"
        isLabelHidden
        isMono
        placeholder="Enter a JSON key name"
        value={customKey}
        onChange={setCustomKey}
        onSubmit={addCustomKey}
      />
    </>
  )
}
