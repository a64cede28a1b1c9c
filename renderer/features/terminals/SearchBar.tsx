import { type KeyboardEvent, useEffect, useState } from 'react'
import { IconButton, TextField } from '#renderer/components/ui/index.ts'
import styles from './Terminal.module.css'

export interface SearchBarProps {
  readonly matches: { readonly index: number; readonly count: number }
  readonly onFind: (text: string, isBackward: boolean, isIncremental: boolean) => void
  readonly onClose: () => void
}

/** Searches terminal output. Enter finds the next match and Shift+Enter the previous one. */
export function SearchBar({ matches, onFind, onClose }: SearchBarProps) {
  const [text, setText] = useState('')
  // biome-ignore lint/correctness/useExhaustiveDependencies: restart the search only when the text changes
  useEffect(() => onFind(text, false, true), [text])
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !event.shiftKey) return
    event.preventDefault()
    event.stopPropagation()
    onFind(text, true, false)
  }
  return (
    <search className={styles.search} onKeyDownCapture={onKeyDown}>
      <TextField
        label="Find in terminal"
        isLabelHidden
        value={text}
        placeholder="Find in terminal"
        autoFocus
        onChange={setText}
        onSubmit={() => onFind(text, false, false)}
        onEscape={onClose}
      />
      <output className={styles.count}>{formatMatchCount(text, matches)}</output>
      <IconButton icon="arrowUp" label="Previous match" onPress={() => onFind(text, true, false)} />
      <IconButton icon="arrowDown" label="Next match" onPress={() => onFind(text, false, false)} />
      <IconButton icon="close" label="Close search" onPress={onClose} />
    </search>
  )
}

function formatMatchCount(text: string, { index, count }: SearchBarProps['matches']): string {
  if (text === '') return ''
  if (count === 0) return 'no match'
  return index < 0 ? `${count} matches` : `${index + 1} of ${count}`
}
