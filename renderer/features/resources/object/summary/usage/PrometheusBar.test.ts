import { expect, it } from 'vitest'
import { PrometheusBar } from './PrometheusBar.tsx'

it('shows nothing if the search for Prometheus is forbidden', () => {
  const message =
    'services is forbidden: User "team" cannot list resource "services" in API group "" at the cluster scope'
  expect(
    PrometheusBar({ prometheus: { state: 'unreadable', error: { kind: 'denied', message } } }),
  ).toBeNull()
})

it('shows any other error of the search', () => {
  const error = { kind: 'unreachable', message: 'Timed out.' } as const
  expect(PrometheusBar({ prometheus: { state: 'unreadable', error } })?.props.children).toBe(
    'Could not search for Prometheus: Timed out.',
  )
})
