/** The Tuning page as a figure. A figure computes no other runs, so it has the band and the totals only on the recorded day. */

import { readBand } from "#analysis/variants/band.ts";
import { DAY } from "#analysis/variants/day.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { RunAssigns } from "#worker/assigns/views.ts";
import type { TopicOf } from "../../../parts/picture/contract.ts";
import { DAY_RUN, loadRecording } from "../../../parts/variants/recording.ts";
import { TuningPicture } from "./plot/tuning-picture.tsx";
import { buildScene, findVisitorsValue } from "./scene.ts";
import { describeStep } from "./words.ts";

function hasSetupOfDay({ scenario, seed, defects, parameters, parameterSpecs }: RunAssigns): boolean {
  const isInitial = parameterSpecs.every(({ name, initial }) => (parameters[name] ?? initial) === initial);
  return scenario === DAY.scenario && seed === DAY.seed && defects.length === 0 && isInitial;
}

export async function loadTopicOf(): Promise<TopicOf<"tuning">> {
  const recording = await loadRecording(DAY_RUN);
  return ({ assigns: { data }, run, params, setParams, act }) => {
    if (data === null) return null;
    const fixed = findVisitorsValue(data, params);
    const untilS = Math.floor(data.spanS[1]);
    const isDay = untilS <= DAY.seconds && !data.hasOwnInputs && hasSetupOfDay(run);
    const band =
      recording && isDay
        ? readBand({ ...recording, variable: data.variable.name, chosen: fixed, untilS }, recording.records)
        : null;
    const { scene, headline } = buildScene(data, band?.rows.length ? band : null, fixed, run.scenario);
    const { title = "Change the conditions", action } = data.offers[0] ?? {};
    return {
      outcome: { tone: headline.tone, text: headline.sentences.join(" ").trim() },
      // A press plays the run. On the day it must do nothing else, because an input would leave the recording.
      action: isDay
        ? { label: "Play the day", onPress: () => undefined }
        : { label: title, onPress: action ? () => act(action) : undefined },
      steps: data.path.slice(1).map((step) => ({
        atUs: Math.ceil(step.atS * SECOND_US),
        caption: describeStep(data.variable, step),
      })),
      picture: (
        <TuningPicture
          scene={scene}
          hasTotals
          onMove={(value) => setParams({ ...params, fixed: value })}
          onSelect={(decision) => setParams({ ...params, decision })}
        />
      ),
    };
  };
}
