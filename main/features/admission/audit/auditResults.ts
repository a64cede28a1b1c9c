import { maskSecretsIn } from '#main/platform/secrets/index.ts'
import type { AuditFile } from '#shared/ipc/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { compactFinding } from '#shared/policy/audit/reported.ts'
import type { AuditCaveats, AuditFinding, UnevaluatedRule } from '#shared/policy/audit/types.ts'
import type { AdmissionWorker } from '../trace/admissionWorker.ts'
import type { Job, JobResults } from '../trace/messages.ts'
import type { ObjectId } from './messages.ts'
import { noResultsError } from './waiting.ts'

interface AuditResultsOptions {
  readonly worker: AdmissionWorker
  readonly stateKey: string
  /** When the audit started, in milliseconds since the epoch. */
  readonly time: number
  readonly getSecrets: () => Iterable<KubeObject>
}

/** For a worker that does not stop its job by itself. */
export const jobTimeoutMs = 120_000

/** Reads an audit's results from its worker, with Secret values masked. Its methods throw `AppError`. */
export class AuditResults {
  /** The generation of the worker that has the results. They are lost if the worker restarts. */
  generation: number | null = null
  readonly #options: AuditResultsOptions
  readonly #findings: AuditFinding[] = []
  #pendingFetch: Promise<readonly AuditFinding[]> = Promise.resolve([])
  #state: 'open' | 'detached' | 'closed' = 'open'

  constructor(options: AuditResultsOptions) {
    this.#options = options
  }

  findings(): Promise<readonly AuditFinding[]> {
    const fetchRest = async (): Promise<readonly AuditFinding[]> => {
      while (this.#state !== 'detached') {
        const page = await this.#read({ type: 'auditFindings', start: this.#findings.length })
        if (page.length === 0) break
        this.#findings.push(...page.map(item => compactFinding({ ...item, time: this.#options.time })))
      }
      return this.#findings.slice()
    }
    this.#pendingFetch = this.#pendingFetch.then(fetchRest, fetchRest)
    return this.#pendingFetch
  }

  getUnevaluatedRules(object: ObjectId): Promise<readonly UnevaluatedRule[]> {
    return this.#read({ type: 'auditNotEvaluated', object })
  }

  exportFile(
    format: 'csv' | 'json' | 'sarif',
    caveats: AuditCaveats,
    signal: AbortSignal,
  ): Promise<AuditFile> {
    return this.#read({ type: 'exportAudit', format, caveats }, signal)
  }

  /** Fetches all findings and stops the worker. Afterward, only `findings` works. */
  async detach(): Promise<void> {
    await this.findings()
    this.#state = 'detached'
    // A fetch that started in the meantime still needs the worker.
    await this.#pendingFetch
    this.#options.worker.close()
  }

  close(): void {
    this.#state = 'closed'
    this.#options.worker.close()
  }

  async #read<J extends Job>(job: J, signal?: AbortSignal): Promise<JobResults[J['type']]> {
    const { worker, stateKey, getSecrets } = this.#options
    if (this.generation === null || this.#state !== 'open') throw noResultsError()
    const getUpdates = (generation: number): readonly never[] => {
      if (generation !== this.generation) throw noResultsError()
      return []
    }
    const result = await worker.run(
      { job, stateKey, getUpdates },
      { timeoutMs: jobTimeoutMs, ...(signal && { signal }) },
    )
    return maskSecretsIn(result, getSecrets())
  }
}
