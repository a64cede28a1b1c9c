import { join } from 'node:path'

/** Optional test data from other projects (`corpus/`, `suites/`). Tests that need it skip when it is absent. */
export const sharedFolder: string =
  process.env.GATEHOUSE_SHARED ?? join(import.meta.dirname, '../../../shared')
