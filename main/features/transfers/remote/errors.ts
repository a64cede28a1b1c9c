import { AppError } from '#shared/errors/index.ts'
import type { Container } from './command.ts'

export function noShellError({ session, pod, container }: Container, action: string): AppError {
  return new AppError({
    kind: 'invalid',
    reason: 'NoShell',
    context: session.context,
    message: `Container ${container} of Pod ${pod} has no shell (sh), which is required to ${action}. Use a debug container instead, and find the files under /proc/1/root.`,
  })
}

export function noTarError({ session, pod, container }: Container): AppError {
  return new AppError({
    kind: 'invalid',
    reason: 'NoTar',
    context: session.context,
    message: `Container ${container} of Pod ${pod} has no tar command, so only single files can be copied. To copy a folder, use a debug container and find the folder under /proc/1/root.`,
  })
}
