import { serveJobs } from '../../workers/index.ts'
import { answerTo, type Job } from './jobs.ts'

serveJobs((job: Job) => answerTo(job))
