/**
 * The origin of the Vite server under `npm run dev`, and otherwise empty. The build replaces the variable, so
 * it has no effect on a production bundle.
 */
export const devOrigin: string = process.env.GATEHOUSE_DEV_ORIGIN ?? ''

/** Under `npm run dev`, the key with which an open page connects to each restarted engine. */
export const devSessionKey: string | undefined = devOrigin === '' ? undefined : process.env.GATEHOUSE_DEV_KEY
