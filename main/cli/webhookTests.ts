import { Option } from 'commander'
import { ObservedCalls } from '#main/features/admission/index.ts'
import { systemClock } from '#shared/async/index.ts'
import { UsageError } from './exit.ts'
import { readStream } from './readStream.ts'
import type { OpenedSource } from './session.ts'
import { oneLine } from './terminal.ts'

export function testWebhooksOption(): Option {
  return new Option(
    '--test-webhooks',
    'send a dry run to each admission webhook, to see whether it works now',
  )
}

export async function readAfterWebhookTests<T>(
  source: OpenedSource,
  read: (source: OpenedSource) => Promise<T>,
): Promise<T> {
  const { engine, entry, signal } = source
  const context = entry.id
  if (entry.origin === 'snapshot') throw new UsageError('--test-webhooks needs a cluster, not a snapshot.')
  const { webhooks } = await readStream(source, 'admission.webhooks', {})
  // Keeps the test results until `read` has finished.
  const { release } = ObservedCalls.acquire(source.api, systemClock, () => undefined)
  try {
    for (const { ref, webhook } of webhooks) {
      const params = { context, ref, name: webhook.name, consented: true }
      const { outcome, message } = await engine.handlers['admission.testWebhook'](params, signal)
      if (outcome === 'unknown') console.error(oneLine(`warning: Could not test ${webhook.name}. ${message}`))
    }
    return await read(source)
  } finally {
    release()
  }
}
