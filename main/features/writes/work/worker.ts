import { serveJobs } from '#main/platform/workers/serveJobs.ts'
import { runJob } from './jobs.ts'

serveJobs(runJob)
