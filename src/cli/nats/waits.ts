/**
 * The pauses and grace periods of commands and workers. Tests shorten them all by the factor in MABEAM_NATS_WAIT_SCALE.
 * Deadlines for an answer are not among them: a short one would expire on a busy machine.
 */

const given = Number(process.env["MABEAM_NATS_WAIT_SCALE"]);
const scaled = (ms: number): number => (given > 0 && given < 1 ? Math.ceil(ms * given) : ms);

/** A job goes to another worker when its worker has been silent for this long. */
export const ACK_WAIT_MS = scaled(5_000);
/** Results normally arrive by subscription. The sweep finds those that an outage hid, and resubmits lost jobs. */
export const SWEEP_EVERY_MS = scaled(2_000);
/** While the connection holds, a job is looked up again only this often. */
export const RECHECK_AFTER_MS = scaled(20_000);
/** A refusal may pass: a full queue drains, and a cluster elects a new leader for a stream. */
export const REFUSED_FOR_MS = scaled(6_000);
/** Commands ask for workers in every sweep, so by then each has heard why a worker stops. */
export const LINGER_MS = 2 * SWEEP_EVERY_MS + 1_000;
