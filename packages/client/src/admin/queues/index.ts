// The code behind `QueueAdmin`, for the workbench. This entry is not published.
export { type ParsedJobId, parseJobId } from "../../messages/job-id.ts";
export { countFailed, type QueueSurvey, type QueueWorker, surveyOf } from "./counts.ts";
export { choiceOf, FailedJobs } from "./failed-jobs.ts";
export { findJob } from "./finding.ts";
export type { JobChoice } from "./job-choice.ts";
export { JOB_STATES, type JobState, type QueueJob, type QueueStatus } from "./job-states.ts";
export { QueueAccess, type QueueCluster } from "./queue-access.ts";
export { type QueueSchedule, RecordsView, storePause } from "./records.ts";
export { clearJobs, removeJob, removeJobs } from "./removing.ts";
export type { StoredJob } from "./stored-job.ts";
