/** An audit that the user did not start stops above these limits. */
export const backgroundLimits = { objects: 10_000, resources: 300 } as const

export const skippedSecretsNote = 'A background audit does not read Secrets. Select Run audit to check them.'
