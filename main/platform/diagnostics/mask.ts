/** The placeholder that replaces a credential. */
export const mask = '[redacted]'
