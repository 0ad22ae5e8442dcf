/** A job as a request to the experiment pool. */

import type { JobOrder } from "#analysis/experiments/order.ts";
import { manifest } from "../manifest.ts";
import type { StoryJob } from "../story/story.ts";
import type { Job } from "./job.ts";

export function orderOf(job: Job | StoryJob): JobOrder {
  return { kind: "job", feature: manifest.id, scenario: "platform", job };
}
