import { useRef } from 'react'
import { Dialog, DialogTrigger, Popover } from 'react-aria-components'
import { Checkbox, DropdownButton, getPortalProps, Section } from '#renderer/components/ui/index.ts'
import type { LogParams } from '#renderer/routing/index.ts'
import { pluralize } from '#shared/text/index.ts'
import type { LogStats } from '../feed/LogFeed.ts'
import styles from '../Logs.module.css'

type LogOptions = LogParams['options']

export interface SourceMenuProps {
  readonly targetLabel: string
  readonly options: LogOptions
  readonly stats: LogStats | null
  readonly onChange: (patch: Partial<LogOptions>) => void
}

/** Selects the containers, whether to show previous logs, and whether to stream new lines. */
export function SourceMenu(props: SourceMenuProps) {
  const { targetLabel, options, stats } = props
  return (
    <DialogTrigger>
      <DropdownButton label={`Log sources: ${targetLabel}, ${summarizeSources(options, stats)}`}>
        <span className={styles.source}>{targetLabel}</span>
        <span className={styles.sourceMore}>{summarizeSources(options, stats)}</span>
      </DropdownButton>
      <Popover {...getPortalProps()} className={styles.popover ?? ''} offset={4} placement="bottom start">
        <Dialog aria-label="Log sources" className={styles.choices ?? ''}>
          <SourceOptions {...props} />
        </Dialog>
      </Popover>
    </DialogTrigger>
  )
}

function summarizeSources({ containers, isAll, previous }: LogOptions, stats: LogStats | null): string {
  const pods = new Set(stats?.sources.map(({ namespace, pod }) => `${namespace}/${pod}`))
  const parts = [
    pods.size > 1 ? pluralize(pods.size, 'Pod') : '',
    isAll ? 'all containers' : containers === null ? '' : containers.join(', '),
    previous ? 'previous logs' : '',
  ]
  return parts.filter(part => part !== '').join(' · ')
}

function SourceOptions({ options, stats, onChange }: SourceMenuProps) {
  const names = useSeenNames(options, stats)
  const hasSelection = options.containers !== null
  const toggle = (name: string, isChecked: boolean) => {
    const current = options.containers ?? []
    const next = isChecked ? [...current, name] : current.filter(other => other !== name)
    onChange({ containers: next.length === 0 ? null : next, isAll: false })
  }
  return (
    <>
      <Section title="Containers">
        <Checkbox
          isChecked={!hasSelection && !options.isAll}
          onChange={() => onChange({ containers: null, isAll: false })}
          description="Excludes init and debug containers"
        >
          App containers
        </Checkbox>
        <Checkbox
          isChecked={options.isAll}
          onChange={isAll => onChange({ isAll, containers: null })}
          description="Includes init and debug containers"
        >
          All
        </Checkbox>
        {names.length > 0 && <p className="caption-text">Select containers</p>}
        {names.map(name => (
          <Checkbox
            key={name}
            isChecked={options.containers?.includes(name) ?? false}
            onChange={isChecked => toggle(name, isChecked)}
          >
            <span className="mono">{name}</span>
          </Checkbox>
        ))}
      </Section>
      <Section title="Options">
        <Checkbox
          isChecked={options.previous}
          onChange={previous => onChange({ previous })}
          description="Logs from before the last restart"
        >
          Previous logs
        </Checkbox>
        <Checkbox
          isChecked={options.follow}
          onChange={follow => onChange({ follow })}
          description="Turn off to load existing lines only"
        >
          Stream new lines
        </Checkbox>
      </Section>
    </>
  )
}

/** Remembers every container name seen so far, so that excluded containers can be selected again. */
function useSeenNames({ containers }: LogOptions, stats: LogStats | null): readonly string[] {
  const seen = useRef(new Set<string>())
  for (const { container } of stats?.sources ?? []) seen.current.add(container)
  for (const container of containers ?? []) seen.current.add(container)
  return [...seen.current].sort()
}
