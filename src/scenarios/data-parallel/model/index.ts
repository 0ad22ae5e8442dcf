/** Data-parallel training: one model, many workers, and three synchronisation modes. */

export type { Gathering } from "./gathering.ts";
export { gradientWorkerModule, type WorkerPlan } from "./gradient-worker.ts";
export type { TrainingPlan, TrainingReading } from "./parameter-server.ts";
export { PARAMETER_SERVER, parameterServerModule, readTraining, workerName } from "./parameter-server.ts";
