import { create } from 'zustand'
import { errorBody } from '#shared/errors/index.ts'

interface Announcement {
  readonly text: string
  readonly id: number
}

const useAnnouncementStore = create<Announcement>()(() => ({ text: '', id: 0 }))

const displayMs = 4000

/** Briefly shows a message in the status bar and announces it to screen readers. */
export function announce(text: string): void {
  const id = useAnnouncementStore.getState().id + 1
  useAnnouncementStore.setState({ text, id })
  setTimeout(() => {
    if (useAnnouncementStore.getState().id === id) useAnnouncementStore.setState({ text: '' })
  }, displayMs)
}

export function useAnnouncement(): string {
  return useAnnouncementStore(state => state.text)
}

export function announceError(error: unknown): void {
  announce(errorBody(error).message)
}
