/** Offers the study's best trial as the next proposal of the rollout page. */

import { percentText } from "../../../../engine/base/index.ts";
import type { ViewExtension } from "../../../../host/live-view.ts";
import { pointAt } from "../../../../platform/mabeam/samplers/index.ts";
import { bestTrial, spaceOf } from "../model/index.ts";
import { readStudy } from "../readings/study.ts";

export function createRolloutExtension(): ViewExtension<"rollout"> {
  return ({ world }) => {
    const study = readStudy(world.nodes);
    const best = bestTrial(study?.trials ?? []);
    const ended = study?.trials.filter(({ state }) => state !== "running").length ?? 0;
    const found = best && `; the best has ${percentText(1 - (best.value ?? 1))} accuracy`;
    return {
      study: {
        text: study ? `${ended} of ${study.trialsMax} trials are over${found ?? ""}` : "its server is down",
        best: best === undefined ? null : pointAt(spaceOf(study?.parameters), best.place),
      },
    };
  };
}
