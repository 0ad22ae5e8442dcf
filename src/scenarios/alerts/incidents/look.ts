/** One inspection of an incident: the metrics that an on-call engineer could measure, and the symptom that they show. */

import type { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { median } from "#beam/numeric/index.ts";
import { type Asked, CALL_TIMEOUT_US, DESK, PROBE, readAsked, SERVER_NODES } from "../model/on-call-shop.ts";
import { ALL_CALLS, type LookId, type Side, WELL } from "./suspects.ts";

/** The window of an inspection. It is short, so that data from before the fault does not dilute it. */
export const BACK_S = 3;
const MS_US = 1_000;
/** A healthy server has almost no queue and takes about 12 ms per call. */
const WAITING_MAX = 5;
const WORK_MS_MAX = 50;

/** Times in ms; null where nothing was measured. */
export type FindingRow = {
  readonly server: string;
  readonly figures: Readonly<Record<string, number | null>>;
};

export type Finding = {
  readonly look: LookId;
  readonly rows: readonly FindingRow[];
  readonly sign: string;
};

export function lookInto(run: Run, look: LookId): Finding {
  if (look === ALL_CALLS) return allCalls(run);
  const [server, side] = look.split(".") as [string, Side];
  const [figures, sign] = LOOK[side](run, server);
  return { look, rows: [{ server, figures }], sign };
}

type Looked = readonly [figures: FindingRow["figures"], sign: string];

const LOOK: Readonly<Record<Side, (run: Run, server: string) => Looked>> = {
  mail(run, server) {
    const waiting = run.samples.at(-1)?.charts["waiting"]?.[server] ?? 0;
    return [{ waiting }, waiting > WAITING_MAX ? "full" : WELL.mail];
  },
  work(run, server) {
    const handled = lately(run, "handled", server);
    const eachMs = handled === 0 ? null : lately(run, "busy", server) / handled;
    if (eachMs === null) return [{ handled, eachMs }, "none"];
    return [{ handled, eachMs }, eachMs > WORK_MS_MAX ? "slow" : WELL.work];
  },
  line(run, server) {
    const { asked, lost, typicalMs } = countOf(run, PROBE, server);
    if (lost === 0) return [{ asked, lost, typicalMs }, WELL.line];
    return [{ asked, lost, typicalMs }, lost === asked ? "dead" : "lossy"];
  },
};

function allCalls(run: Run): Finding {
  const rows = SERVER_NODES.map((server) => ({ server, figures: countOf(run, DESK, server) }));
  const sign = rows.flatMap(({ server, figures }) => (figures.lost > 0 ? [server] : [])).join();
  return { look: ALL_CALLS, rows, sign };
}

function countOf({ world }: Run, who: string, server: string) {
  const fromUs = world.nowUs - BACK_S * SECOND_US;
  const settled = readAsked(world.nodes, who, server).filter(({ sentUs }: Asked) => sentUs > fromUs);
  const answers = settled.flatMap(({ tookUs }) => (tookUs === null ? [] : [tookUs / MS_US]));
  const typicalMs = answers.length === 0 ? null : median(answers);
  return { asked: settled.length, lost: settled.length - answers.length, typicalMs };
}

/** When a front-end call first timed out after `fromUs`; null if none did or the record has expired. */
export function firstLostUs({ world }: Run, fromUs: number): number | null {
  const lost = SERVER_NODES.flatMap((server) => readAsked(world.nodes, DESK, server)).flatMap(
    ({ sentUs, tookUs }) =>
      tookUs === null && sentUs + CALL_TIMEOUT_US > fromUs ? [sentUs + CALL_TIMEOUT_US] : [],
  );
  return lost.length === 0 ? null : Math.min(...lost);
}

/** The increase of a counter in the scenario's charts over the inspection window. */
function lately({ samples }: Run, chart: string, server: string): number {
  const [now, before] = [samples.at(-1), samples.at(-1 - BACK_S)].map(
    (sample) => sample?.charts[chart]?.[server] ?? 0,
  );
  return (now ?? 0) - (before ?? 0);
}
