/** The accuracy chart and the sparklines of the overview, from the run's samples. */

import type { Run } from "../../../analysis/run/run.ts";
import type { Sample } from "../../../analysis/run/samples.ts";
import { perSecond, shownSamples, timeOf } from "../../../host/views/scenario-series.ts";
import { type PlatformSample, readMetric, readTeam } from "../../../platform/cluster/index.ts";
import type { History } from "./assigns.ts";
import { METRICS } from "./messages.ts";

const TREND_SAMPLES = 60;
const SHORT_NAMES: Readonly<Record<string, string>> = { learning_rate: "lr", batch_size: "batch" };

function platformOf({ custom }: Sample): PlatformSample {
  return custom as PlatformSample;
}

function percent(share: number | undefined): number | null {
  return share === undefined ? null : Math.round(share * 1_000) / 10;
}

export function readHistory(run: Run, variables: readonly string[]): History {
  const shown = shownSamples(run.samples);
  const samples = shown.map(platformOf);
  const recent = run.samples.slice(-TREND_SAMPLES);
  const stored = perSecond(recent, ({ metrics }) => metrics?.["event_store.by_type"] ?? 0);
  const metric = readMetric(run.world.nodes);
  const score = (share: number | undefined): number | null =>
    share === undefined ? null : Math.round(share * 1_000) / (1_000 / METRICS[metric].scale);
  return {
    metric,
    timeS: timeOf(shown),
    lines: { Agents: samples.map(({ accuracy }) => score(accuracy?.mean)) },
    baselines: { Control: samples.map(({ baseline }) => score(baseline?.mean)) },
    band: {
      label: "Range",
      low: samples.map(({ accuracy }) => score(accuracy?.low)),
      high: samples.map(({ accuracy }) => score(accuracy?.high)),
    },
    markers: changeMarkers(run, variables),
    trends: {
      // At t = 0 no service has reported yet.
      health: recent.map((sample) => (sample.atUs === 0 ? null : percent(platformOf(sample).health))),
      accuracy: recent.map((sample) => percent(platformOf(sample).accuracy?.mean)),
      running: recent.map((sample) => platformOf(sample).running),
      decisionUs: recent.map((sample) => platformOf(sample).decisionUs),
      // A node that crashes takes its counters with it, and the difference is then no rate.
      eventsPerSecond: stored.map((rate) => (rate !== null && rate < 0 ? null : rate)),
    },
  };
}

function changeMarkers(run: Run, shown: readonly string[]): History["markers"] {
  const { variables } = readTeam(run.world.nodes);
  return run.scoreboard.activations.flatMap(({ variable, version, atUs }) => {
    const value = variables[variable]?.history.find((one) => one.version === version)?.value;
    if (version === 1 || value === undefined || !shown.includes(variable)) return [];
    return { atS: atUs / 1_000_000, label: `${SHORT_NAMES[variable] ?? variable} ${value}` };
  });
}
