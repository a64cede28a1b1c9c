import { stripVTControlCharacters } from 'node:util'
import { parse } from 'yaml'
import type { ExecPlugin, ResolvedContext } from '#main/cluster/kubeconfig/index.ts'
import { redactText } from '#main/platform/diagnostics/redact.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import { textAt } from '#shared/kube/index.ts'
import { type Environment, findCommand, formatCommandLine, normalizeEnvironment } from './command.ts'
import type { CredentialProvider, Credentials } from './credentialProvider.ts'
import type { PluginOutcome, SignIns } from './signIns.ts'
import { readTlsMaterial } from './tls.ts'

export interface ExecOptions {
  readonly clock: Clock
  readonly env: Environment
  /** The fallback PATH, used if the plugin is not found on `env.PATH`. */
  readonly pluginPath: () => Promise<string>
  readonly signIns: SignIns
  /** Called when a run fails, even if every request has stopped waiting for it. */
  readonly onSignInFailure?: (error: AppError) => void
}

/** Renew early so that a token does not expire while a request is in flight. */
const expiryMarginMs = 10_000

interface CachedGrant extends Credentials {
  /** Epoch milliseconds. Infinite when the credential does not expire. */
  readonly renewAt: number
}

/**
 * Gets credentials from an exec plugin (client.authentication.k8s.io v1 or v1beta1). The plugin first runs on
 * demand, and concurrent requests share one run.
 */
export class ExecCredential implements CredentialProvider {
  readonly #context: ResolvedContext
  readonly #plugin: ExecPlugin
  readonly #options: ExecOptions
  readonly #abortController = new AbortController()
  #cached: CachedGrant | null = null
  #activeRun: Promise<CachedGrant> | null = null

  constructor(context: ResolvedContext, plugin: ExecPlugin, options: ExecOptions) {
    this.#context = context
    this.#plugin = plugin
    this.#options = options
  }

  async getCredentials(): Promise<Credentials> {
    if (this.#cached !== null && this.#cached.renewAt > this.#options.clock.now()) {
      return this.#cached
    }
    return this.#run()
  }

  async renew(rejected: Credentials): Promise<boolean> {
    // Another request may already have renewed the credential.
    if (this.#activeRun === null && this.#cached !== null && this.#cached !== rejected) return true
    await this.#run()
    return true
  }

  async hasChanged(): Promise<boolean> {
    return false
  }

  close(): void {
    this.#abortController.abort()
  }

  #run(): Promise<CachedGrant> {
    this.#activeRun ??= this.#runOnce()
      .catch((error: unknown) => {
        if (error instanceof AppError && !this.#abortController.signal.aborted)
          this.#options.onSignInFailure?.(error)
        throw error
      })
      .finally(() => {
        this.#activeRun = null
      })
    return this.#activeRun
  }

  async #runOnce(): Promise<CachedGrant> {
    const { clock, signIns } = this.#options
    const { interactiveMode, args } = this.#plugin
    if (interactiveMode === 'Always' && !signIns.canPrompt) {
      throw this.#loginError(
        `The exec plugin for ${this.#context.userLabel} requires input (interactiveMode: Always), but standard input is not a terminal.`,
      )
    }
    const isInteractive = interactiveMode !== 'Never' && signIns.canPrompt
    const { command, env } = await this.#findExecutable()
    const outcome = await signIns.run({
      context: this.#context.id,
      command,
      args,
      env: normalizeEnvironment(
        { ...env, ...(await this.#buildEnvironment(isInteractive)) },
        process.platform,
      ),
      isInteractive,
      clock,
      signal: this.#abortController.signal,
    })
    this.#cached = this.#toGrant(outcome)
    return this.#cached
  }

  async #findExecutable(): Promise<{ readonly command: string; readonly env: Environment }> {
    const { command: name, installHint } = this.#plugin
    const executable = await findCommand(name, this.#options.env)
    if (executable !== null) return { command: executable, env: this.#options.env }
    const env = { ...this.#options.env, PATH: await this.#options.pluginPath() }
    const command = await findCommand(name, env)
    if (command !== null) return { command, env }
    throw this.#loginError(
      `The exec plugin ${name} for ${this.#context.userLabel} was not found or is not executable.`,
      `PATH is ${env.PATH || 'empty'}\n${installHint}`,
    )
  }

  async #buildEnvironment(interactive: boolean): Promise<Environment> {
    const { apiVersion, clusterInfo, provideClusterInfo, env } = this.#plugin
    const { 'certificate-authority': _file, ...cluster } = clusterInfo
    const { ca } = this.#context.tls
    const caPem =
      provideClusterInfo && ca?.type === 'file'
        ? await readTlsMaterial(ca, `CA certificate of the ${this.#context.clusterLabel}`, this.#context)
        : null
    const caData = caPem !== null && { 'certificate-authority-data': Buffer.from(caPem).toString('base64') }
    const spec = { ...(provideClusterInfo && { cluster: { ...cluster, ...caData } }), interactive }
    return {
      ...Object.fromEntries(env.map(({ name, value }) => [name, value])),
      KUBERNETES_EXEC_INFO: JSON.stringify({ apiVersion, kind: 'ExecCredential', spec }),
    }
  }

  #toGrant(outcome: PluginOutcome): CachedGrant {
    const name = formatCommandLine(this.#plugin.command, this.#plugin.args)
    if (this.#abortController.signal.aborted) {
      throw new AppError({ kind: 'cancelled', context: this.#context.id, message: 'The context was closed.' })
    }
    if (outcome.type === 'cancelled') throw this.#loginError('Sign-in was canceled.')
    const pluginError = (message: string): AppError => this.#loginError(message, outcome.stderr)
    if (outcome.type === 'failed')
      throw pluginError(`The exec plugin ${name} could not be started: ${outcome.reason}.`)
    if (outcome.code === null)
      throw pluginError(`The exec plugin ${name} was terminated by ${outcome.signal}.`)
    if (outcome.code !== 0) throw pluginError(`The exec plugin ${name} exited with code ${outcome.code}.`)
    const grant = parseExecCredential(outcome.stdout, this.#plugin.apiVersion, this.#options.clock.now())
    if (typeof grant === 'string')
      throw pluginError(`The exec plugin ${name} returned an invalid credential: ${grant}.`)
    return grant
  }

  #loginError(message: string, details = ''): AppError {
    const causes = redactText(stripVTControlCharacters(details))
      .split('\n')
      .map(line => line.trimEnd())
      .filter(line => line !== '')
    return new AppError({
      kind: 'loginNeeded',
      context: this.#context.id,
      message: redactText(message),
      reason: 'ExecPlugin',
      ...(causes.length === 0 ? {} : { causes }),
    })
  }
}

/** Returns the credential, or a string that explains why the output is invalid. */
function parseExecCredential(stdout: string, apiVersion: string, now: number): CachedGrant | string {
  if (stdout.trim() === '') return 'the output is empty'
  const output = parseOutput(stdout)
  if (typeof output !== 'object') return 'the output is not a JSON or YAML object'
  const stringField = (...path: readonly string[]): string => textAt(output, ...path)
  if (!['', 'ExecCredential'].includes(stringField('kind')))
    return `kind is ${stringField('kind')} instead of ExecCredential`
  if (stringField('apiVersion') !== apiVersion)
    return `apiVersion is ${stringField('apiVersion') || 'empty'} instead of ${apiVersion}`
  const token = stringField('status', 'token')
  const certificate = stringField('status', 'clientCertificateData')
  const key = stringField('status', 'clientKeyData')
  if ((certificate === '') !== (key === '')) return 'clientCertificateData and clientKeyData must both be set'
  if (token === '' && certificate === '') return 'status has neither a token nor a client certificate'
  const expiresAt = Date.parse(stringField('status', 'expirationTimestamp'))
  // Skip the margin for a nearly expired token, which the plugin would just return again.
  const marginMs = expiresAt - now > expiryMarginMs ? expiryMarginMs : 0
  return {
    authorization: token === '' ? '' : `Bearer ${token}`,
    certificate: certificate === '' ? null : { certificate, key },
    // Go's zero time, in the year 1, means no expiry.
    renewAt: expiresAt >= 0 ? expiresAt - marginMs : Number.POSITIVE_INFINITY,
  }
}

function parseOutput(stdout: string): unknown {
  try {
    return parse(stdout, { uniqueKeys: false, logLevel: 'error' })
  } catch {
    return undefined // The parser's message would quote the credential.
  }
}
