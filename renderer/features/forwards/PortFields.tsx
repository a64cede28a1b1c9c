import { Checkbox, TextField } from '#renderer/components/ui/index.ts'
import type { ForwardChoices } from '#shared/ipc/index.ts'
import type { DraftProblems, ForwardDraft, PortDraft } from './draft.ts'
import styles from './Forwards.module.css'

export interface PortFieldsProps {
  readonly choices: ForwardChoices
  readonly draft: ForwardDraft
  readonly problems: DraftProblems
  /** False for a Service. Unlike a Service, a container can listen on ports that it does not declare. */
  readonly allowCustomPort: boolean
  readonly onChange: (draft: ForwardDraft) => void
  readonly onSubmit: () => void
}

/** Lists a target's ports, each with an input for the local port. */
export function PortFields({
  choices,
  draft,
  problems,
  allowCustomPort,
  onChange,
  onSubmit,
}: PortFieldsProps) {
  const updatePort = (index: number, patch: Partial<PortDraft>) =>
    onChange({
      ...draft,
      ports: draft.ports.map((port, portIndex) => (portIndex === index ? { ...port, ...patch } : port)),
    })
  const updateCustomPort = (patch: Partial<ForwardDraft['custom']>) =>
    onChange({ ...draft, custom: { ...draft.custom, ...patch } })
  const firstSelectedIndex = draft.ports.findIndex(({ isSelected }) => isSelected)
  return (
    <fieldset className="spaced-column plain-fieldset small">
      <legend className="visually-hidden">Ports</legend>
      <div className={styles.port} aria-hidden="true">
        <span className="secondary-text">{allowCustomPort ? 'Pod port' : 'Service port'}</span>
        <span className="secondary-text">Local port</span>
      </div>
      {choices.ports.length === 0 && <p className="secondary-text">The containers declare no ports.</p>}
      {choices.ports.map((port, index) => {
        const { isSelected = false, local = '' } = draft.ports[index] ?? {}
        const name = formatPortName(port)
        return (
          <div key={`${port.container} ${port.protocol} ${port.requested}`} className={styles.port}>
            <Checkbox
              isChecked={isSelected}
              isDisabled={port.protocol !== 'TCP'}
              onChange={next => updatePort(index, { isSelected: next })}
            >
              <span className={styles.mono}>{name}</span>{' '}
              <span className="secondary-text">{describePort(port)}</span>
            </Checkbox>
            {port.protocol === 'TCP' && (
              <TextField
                label={`Local port for ${name}`}
                isLabelHidden
                placeholder="any free port"
                value={local}
                onChange={next => updatePort(index, { local: next, isSelected: true })}
                onSubmit={onSubmit}
                error={problems.localPorts.get(index)}
                autoFocus={index === firstSelectedIndex}
                isMono
              />
            )}
          </div>
        )
      })}
      {allowCustomPort && (
        <div className={styles.port}>
          <TextField
            label="Other Pod port"
            isLabelHidden
            placeholder={choices.ports.length === 0 ? 'a port' : 'port number'}
            value={draft.custom.remote}
            onChange={remote => updateCustomPort({ remote })}
            onSubmit={onSubmit}
            error={problems.customRemote}
            autoFocus={choices.ports.length === 0}
            isMono
          />
          <TextField
            label="Local port for the Pod port that you entered"
            isLabelHidden
            placeholder="any free port"
            value={draft.custom.local}
            onChange={local => updateCustomPort({ local })}
            onSubmit={onSubmit}
            error={problems.customLocal}
            isMono
          />
        </div>
      )}
    </fieldset>
  )
}

type Port = ForwardChoices['ports'][number]

function formatPortName({ requested, name, remote }: Port): string {
  if (name !== '' && name !== requested) return `${requested} ${name}`
  return name === '' || remote === 0 ? requested : `${remote} ${name}`
}

function describePort({ protocol, container, remote, requested, name }: Port): string {
  if (protocol !== 'TCP') return `${protocol} cannot be forwarded`
  const targetPort =
    remote !== 0 && String(remote) !== requested && name !== requested ? `target port ${remote}` : ''
  return [targetPort, container === '' ? '' : `in ${container}`].filter(part => part !== '').join(', ')
}
