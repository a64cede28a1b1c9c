import { serveJobs } from '#main/platform/workers/serveJobs.ts'
import { answerTo, type Job } from './jobs.ts'

serveJobs((job: Job) => answerTo(job))
