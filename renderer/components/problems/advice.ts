import type { Consequence, Fix } from '#shared/ipc/index.ts'

/** The fix of a collapsed row. A webhook that blocks its own recovery has only fixes that weaken it. */
export function chooseLeadingFix(fixes: readonly Fix[], code: string): Fix | undefined {
  return fixes.find(({ weakens }) => !weakens || code === 'webhookRecovery')
}

/** What the user must know before applying or copying a fix. */
export function getCautions({ weakens, note }: Partial<Fix>): readonly Consequence[] {
  return [weakens && 'This fix weakens protection.', note].flatMap(text =>
    text ? { severity: weakens ? 'warning' : 'info', text, refs: [], total: 0 } : [],
  )
}

/** @param since when the problem began, or 0 if unknown */
export function getChangeLabel(changedAt: number, since: number): string {
  return since > 0 && changedAt <= since ? 'Preceding change' : 'Latest change'
}
