import { create } from 'zustand'
import { errorBody } from '#shared/errors/index.ts'

interface Announcement {
  readonly text: string
  readonly count: number
}

const announcement = create<Announcement>()(() => ({ text: '', count: 0 }))

const displayMs = 4000

/** Briefly shows a message in the status bar and announces it to screen readers. */
export function announce(text: string): void {
  const count = announcement.getState().count + 1
  announcement.setState({ text, count })
  setTimeout(() => {
    if (announcement.getState().count === count) announcement.setState({ text: '' })
  }, displayMs)
}

export function useAnnouncement(): string {
  return announcement(state => state.text)
}

export function announceError(error: unknown): void {
  announce(errorBody(error).message)
}
