/**
 * The health-check window after a guarded change: each agent's reports as cells, with bad reports crossed out. The
 * cells are decorative, because the sentence gives the same information.
 */
import type { WatchRow } from "../../../../host/assigns/views.ts";
import { watchSentence } from "./proposal-messages.ts";
import "./rollout.css";

export function HealthWindow({ watch }: { readonly watch: WatchRow }) {
  const { agents, reports, limit } = watch;
  return (
    <div className="control-row health-window">
      <span className="health-title">Rollback guard</span>
      <span className="health-agents" aria-hidden="true">
        {Object.entries(agents).map(([agent, metrics]) => (
          <span key={agent} className="health-agent" title={`${agent}: ${metricsText(metrics)}`}>
            {Array.from({ length: reports }, (_, at) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: the cell is the number of the report.
              <span key={at} className={`health-cell health-${stateOf(metrics[at], limit)}`} />
            ))}
          </span>
        ))}
      </span>
      <span>{watchSentence(watch)}</span>
    </div>
  );
}

function stateOf(metric: number | undefined, limit: number): "waiting" | "worse" | "well" {
  if (metric === undefined) return "waiting";
  return metric > limit ? "worse" : "well";
}

function metricsText(metrics: readonly number[]): string {
  if (metrics.length === 0) return "no report yet";
  return metrics.map((metric) => `${metric < 0 ? "−" : "+"}${Math.abs(metric).toFixed(2)} loss`).join(", ");
}
