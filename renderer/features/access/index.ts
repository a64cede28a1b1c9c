/** The Access view: who can do what, the permissions of a subject, escalation paths, and flow control. */
export { AccessView } from './AccessView.tsx'
