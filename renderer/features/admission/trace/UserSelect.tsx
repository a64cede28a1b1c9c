import { useState } from 'react'
import { Button, Dialog, Icon, TextField } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useSession } from '#renderer/platform/live/index.ts'
import type { TraceQuery } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './UserSelect.module.css'

export interface UserSelectProps extends ContextProps {
  /** Null for the current user. */
  readonly user: TraceQuery['user']
  readonly onChange: (user: TraceQuery['user']) => void
}

/** Selects the requesting user. */
export function UserSelect({ context, user, onChange }: UserSelectProps) {
  const [isOpen, setIsOpen] = useState(false)
  const currentUser = useSession(context)?.userName
  const name = user === null ? 'me' : user.username
  const groupsText =
    user === null || user.groups.length === 0 ? '' : ` in ${pluralize(user.groups.length, 'group')}`
  return (
    <>
      <Button label={`As ${name}${groupsText}`} onPress={() => setIsOpen(true)}>
        As
        <span className={styles.name} title={groupsText === '' ? undefined : (user?.groups.join(', ') ?? '')}>
          {name}
        </span>
        {groupsText !== '' && <span className="secondary-text">{`+${user?.groups.length}`}</span>}
        <Icon name="chevronDown" />
      </Button>
      {isOpen && (
        <UserDialog
          currentUser={currentUser ?? ''}
          user={user}
          onClose={() => setIsOpen(false)}
          onSelect={next => {
            onChange(next)
            setIsOpen(false)
          }}
        />
      )}
    </>
  )
}

interface UserDialogProps {
  readonly currentUser: string
  readonly user: TraceQuery['user']
  readonly onSelect: (user: TraceQuery['user']) => void
  readonly onClose: () => void
}

function UserDialog({ currentUser, user, onSelect, onClose }: UserDialogProps) {
  const [username, setUsername] = useState(user?.username ?? '')
  const [groups, setGroups] = useState(user?.groups.join(', ') ?? '')
  const trimmedName = username.trim()
  const submit = () =>
    onSelect(trimmedName === '' ? null : { username: trimmedName, groups: parseGroups(groups) })
  return (
    <Dialog
      title="Trace as user"
      onClose={onClose}
      actions={
        <Button onPress={() => onSelect(null)}>
          {currentUser === '' ? 'Current user' : `Current user (${currentUser})`}
        </Button>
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
function parseGroups(text: string): string[] {
  const names = text.split(/[,\n]/).map(name => name.trim())
  return [...new Set(names.filter(name => name !== ''))]
}
