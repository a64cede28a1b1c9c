import { serveJobs } from '../workers/index.ts'
import { type Job, jobs } from './jobs.ts'

serveJobs<Job>(({ name, args }) => Reflect.apply(jobs[name], undefined, args))
