/** The six charts of the Health page, from the run's samples. */

import type { Sample } from "../../../analysis/run/samples.ts";
import type { MetricSeries } from "../../../host/assigns/views.ts";
import { perSecond, shownSamples, timeOf } from "../../../host/views/scenario-series.ts";
import type { PlatformSample } from "../../../platform/cluster/index.ts";

export interface HealthCharts {
  readonly timeS: readonly number[];
  readonly series: readonly MetricSeries[];
}

export function healthCharts(samples: readonly Sample[]): HealthCharts {
  // At t = 0 no service has reported yet.
  const shown = shownSamples(samples).filter(({ atUs }) => atUs > 0);
  const platform = shown.map(({ custom }) => custom as PlatformSample);
  // A node that crashes takes its counters with it, and the difference is then no rate.
  const rate = (pick: (sample: Sample) => number): (number | null)[] =>
    perSecond(shown, pick).map((value) => (value !== null && value < 0 ? null : value));
  const chart = (title: string, unit: string, lines: MetricSeries["lines"]): MetricSeries => {
    return { id: title, title, unit, lines };
  };
  return {
    timeS: timeOf(shown),
    series: [
      chart("Agents", "", { running: platform.map(({ running }) => running) }),
      chart("Mailboxes", "", { queued: shown.map(({ mailboxTotal }) => mailboxTotal) }),
      chart("Raft commits", "per s", { committed: rate(({ committed }) => committed) }),
      chart("Network", "per s", { sent: rate(({ messagesSent }) => messagesSent) }),
      chart("Packet loss", "per s", { lost: rate(({ messagesLost }) => messagesLost) }),
      chart("Events stored", "per s", {
        stored: rate(({ metrics }) => metrics?.["event_store.by_type"] ?? 0),
      }),
    ],
  };
}
