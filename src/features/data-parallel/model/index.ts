/** Data-parallel training: one model, many workers, and three synchronisation modes. */

export { TRAINING_EVENTS } from "./events.ts";
export type { Gathering } from "./gathering.ts";
export { GRADIENT_WORKER, gradientWorkerModule, type WorkerPlan } from "./gradient-worker.ts";
export type { TrainingPlan, TrainingReading } from "./parameter-server.ts";
export { PARAMETER_SERVER, parameterServerModule, readTraining, workerName } from "./parameter-server.ts";
