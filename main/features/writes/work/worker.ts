import { serveJobs } from '#main/platform/workers/serveJobs.ts'
import { type Job, runJob } from './jobs.ts'

serveJobs((job: Job) => runJob(job))
