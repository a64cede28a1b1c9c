import { serveJobs } from '#main/platform/workers/serveJobs.ts'
import { type Job, jobs } from './jobs.ts'

serveJobs<Job>(([name, args]) => Reflect.apply(jobs[name], undefined, args))
