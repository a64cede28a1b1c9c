import { useRef } from 'react'
import { Dialog, DialogTrigger, Popover } from 'react-aria-components'
import { Button, Checkbox, Icon, overlayPlace, Section } from '#renderer/components/ui/index.ts'
import type { LogPlace } from '#renderer/routing/index.ts'
import { counted } from '#shared/text/index.ts'
import type { LogFacts } from '../feed/LogFeed.ts'
import styles from '../Logs.module.css'

type LogOptions = LogPlace['options']

export interface SourceMenuProps {
  readonly words: string
  readonly options: LogOptions
  readonly facts: LogFacts | null
  readonly change: (part: Partial<LogOptions>) => void
}

/** Selects the containers, whether to show previous logs, and whether to stream new lines. */
export function SourceMenu(props: SourceMenuProps) {
  const { words, options, facts } = props
  return (
    <DialogTrigger>
      <Button label={`Log sources: ${words}, ${sourceWords(options, facts)}`}>
        <span className={styles.source}>{words}</span>
        <span className={styles.sourceMore}>{sourceWords(options, facts)}</span>
        <Icon name="chevronDown" />
      </Button>
      <Popover {...overlayPlace()} className={styles.popover ?? ''} offset={4} placement="bottom start">
        <Dialog aria-label="Log sources" className={styles.choices ?? ''}>
          <Choices {...props} />
        </Dialog>
      </Popover>
    </DialogTrigger>
  )
}

function sourceWords({ containers, isAll, previous }: LogOptions, facts: LogFacts | null): string {
  const pods = new Set(facts?.sources.map(({ namespace, pod }) => `${namespace}/${pod}`))
  const parts = [
    pods.size > 1 ? counted(pods.size, 'pod') : '',
    isAll ? 'all containers' : containers === null ? '' : containers.join(', '),
    previous ? 'previous logs' : '',
  ]
  return parts.filter(part => part !== '').join(' · ')
}

function Choices({ options, facts, change }: SourceMenuProps) {
  const names = useSeenNames(options, facts)
  const isSome = options.containers !== null
  const toggle = (name: string, isChecked: boolean) => {
    const before = options.containers ?? []
    const next = isChecked ? [...before, name] : before.filter(other => other !== name)
    change({ containers: next.length === 0 ? null : next, isAll: false })
  }
  return (
    <>
      <Section title="Containers">
        <Checkbox
          isChecked={!isSome && !options.isAll}
          onChange={() => change({ containers: null, isAll: false })}
          description="Excludes init and debug containers"
        >
          App containers
        </Checkbox>
        <Checkbox
          isChecked={options.isAll}
          onChange={isAll => change({ isAll, containers: null })}
          description="Includes init and debug containers"
        >
          All
        </Checkbox>
        {names.length > 0 && <p className={styles.choicesTitle}>Select containers</p>}
        {names.map(name => (
          <Checkbox
            key={name}
            isChecked={options.containers?.includes(name) ?? false}
            onChange={isChecked => toggle(name, isChecked)}
          >
            <span className={styles.mono}>{name}</span>
          </Checkbox>
        ))}
      </Section>
      <Section title="Options">
        <Checkbox
          isChecked={options.previous}
          onChange={previous => change({ previous })}
          description="Logs from before the last restart"
        >
          Previous logs
        </Checkbox>
        <Checkbox
          isChecked={options.follow}
          onChange={follow => change({ follow })}
          description="Turn off to load existing lines only"
        >
          Stream new lines
        </Checkbox>
      </Section>
    </>
  )
}

/** Remembers every container name seen so far, so that excluded containers can be selected again. */
function useSeenNames({ containers }: LogOptions, facts: LogFacts | null): readonly string[] {
  const seen = useRef(new Set<string>())
  for (const { container } of facts?.sources ?? []) seen.current.add(container)
  for (const container of containers ?? []) seen.current.add(container)
  return [...seen.current].sort()
}
