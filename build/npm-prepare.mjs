// npm's `prepare` script: builds dist/ for `npm pack` and for an install from a git URL.
if (process.env.GATEHOUSE_SKIP_PREPARE === undefined) {
  process.argv.splice(2, Infinity, 'build', '--if-stale')
  await import('./run.mjs')
}
