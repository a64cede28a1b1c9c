import { useState } from 'react'
import { Button, Dialog, Icon, TextField } from '#renderer/components/ui/index.ts'
import { useSession } from '#renderer/platform/live/index.ts'
import type { TraceQuestion } from '#shared/ipc/index.ts'
import { type ContextId, visibleText } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import styles from './UserSelect.module.css'

export interface UserSelectProps {
  readonly context: ContextId
  /** Null for the current user. */
  readonly user: TraceQuestion['user']
  readonly onChange: (user: TraceQuestion['user']) => void
}

/** Selects the requesting user. */
export function UserSelect({ context, user, onChange }: UserSelectProps) {
  const [isOpen, setIsOpen] = useState(false)
  const me = useSession(context)?.userName
  const name = user === null ? 'me' : user.username
  const groups =
    user === null || user.groups.length === 0 ? '' : ` in ${counted(user.groups.length, 'group')}`
  return (
    <>
      <Button label={`As ${name}${groups}`} onPress={() => setIsOpen(true)}>
        As
        <span
          className={styles.name}
          title={groups === '' ? undefined : visibleText(user?.groups.join(', ') ?? '')}
        >
          {visibleText(name)}
        </span>
        {groups !== '' && <span className="secondary-text">{`+${user?.groups.length}`}</span>}
        <Icon name="chevronDown" />
      </Button>
      {isOpen && (
        <UserDialog
          me={me ?? ''}
          user={user}
          onClose={() => setIsOpen(false)}
          onChoose={next => {
            onChange(next)
            setIsOpen(false)
          }}
        />
      )}
    </>
  )
}

interface UserDialogProps {
  readonly me: string
  readonly user: TraceQuestion['user']
  readonly onChoose: (user: TraceQuestion['user']) => void
  readonly onClose: () => void
}

function UserDialog({ me, user, onChoose, onClose }: UserDialogProps) {
  const [username, setUsername] = useState(user?.username ?? '')
  const [groups, setGroups] = useState(user?.groups.join(', ') ?? '')
  const named = username.trim()
  const submit = () => onChoose(named === '' ? null : { username: named, groups: groupsOf(groups) })
  return (
    <Dialog
      title="Trace as user"
      onClose={onClose}
      actions={
        <Button onPress={() => onChoose(null)}>{me === '' ? 'Current user' : `Current user (${me})`}</Button>
      }
      primary={{ text: 'Set user', onPress: submit }}
    >
      <TextField
        label="Username"
        placeholder="system:serviceaccount:shop:deployer"
        value={username}
        onChange={setUsername}
        onSubmit={submit}
        description="Leave empty to trace as the current user. For another user, the trace evaluates RBAC rules and does not use impersonation."
        isMono
        autoFocus
      />
      <TextField
        label="Groups (comma-separated)"
        placeholder="system:authenticated, team-shop"
        value={groups}
        onChange={setGroups}
        onSubmit={submit}
        isMono
      />
    </Dialog>
  )
}

/** The distinct names in a list separated by commas or newlines. */
function groupsOf(text: string): string[] {
  const names = text.split(/[,\n]/).map(name => name.trim())
  return [...new Set(names.filter(name => name !== ''))]
}
