const secretNamePattern =
  /token|secret|passw|pwd|credential|auth|api[-_]?key|access[-_]?key|private|cookie|session/i

/** Whether a flag or variable name suggests a credential. */
export function isSecretName(name: string): boolean {
  return secretNamePattern.test(name)
}

/** Whether a value looks machine-generated: long, with both letters and digits, and not a path. */
export function looksLikeSecret(value: string): boolean {
  return value.length >= 16 && !/[\s/\\]/.test(value) && /\d/.test(value) && /[a-z]/i.test(value)
}

/** Returns the values of environment variables whose names suggest a credential. */
export function findSecretsInEnv(env: Readonly<Record<string, string | undefined>>): readonly string[] {
  return Object.entries(env).flatMap(([name, value]) =>
    // Skip paths, since such variables often point to a socket or file.
    value !== undefined && isSecretName(name) && !/^[./~]|^[A-Z]:\\/.test(value) && value.length >= 8
      ? [value]
      : [],
  )
}

/** Returns the values of credential flags, and other arguments that look like secrets. */
export function findSecretsInArgs(args: readonly string[]): readonly string[] {
  return args.flatMap((argument, index) => {
    const [, name, value] = /^--?([^=]+)=([\s\S]*)$/.exec(argument) ?? []
    if (name !== undefined && value !== undefined)
      return isSecretName(name) || looksLikeSecret(value) ? [value] : []
    if (argument.startsWith('-')) return []
    const previous = args[index - 1] ?? ''
    return (/^--?[^=]+$/.test(previous) && isSecretName(previous)) || looksLikeSecret(argument)
      ? [argument]
      : []
  })
}
