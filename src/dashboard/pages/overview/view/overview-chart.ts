/** What the Overview's charts draw. */

import { type CounterSeries, readCounterSeries } from "#analysis/cluster/counters.ts";
import { readTrafficSeconds } from "#analysis/cluster/traffic.ts";
import type { Clients } from "#analysis/incident/harm.ts";
import type { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import {
  isAboutOwnSystem,
  listTeamVariables,
  type ObjectiveSeries,
  ownTeamOf,
  readClientFigures,
  readObjectiveSeries,
} from "#mabeam/platform/index.ts";
import type { History } from "../../shared/view/assigns.ts";
import { readTrialSpans, type TrialSpan } from "../../shared/view/trial-spans.ts";
import type { Focus } from "./focus.ts";
import { readHistory } from "./history.ts";

export type ChartSubject =
  | { readonly kind: "traffic" }
  /** Of a service without `requests`, if no objective judges its variable. */
  | { readonly kind: "counters"; readonly counters: readonly CounterSeries[] }
  | { readonly kind: "objective"; readonly objective: ObjectiveSeries }
  /** The single learner beside the run knows nothing of a change of the data. */
  | { readonly kind: "score"; readonly history: History; readonly hasDrifted: boolean };

export interface OverviewChart {
  readonly subject: ChartSubject;
  readonly spanS: readonly [from: number, to: number];
  /** Present in every run that serves requests, because failures are drawn under any subject. */
  readonly traffic: (Clients & { readonly isOwnService: boolean }) | null;
  /** The trials of the variable in focus that reach into the span. */
  readonly trials: readonly TrialSpan[];
}

/** The span grows beyond the usual one to keep the user's action in view, since the cards still tell of it. */
const SPAN_S = { min: 8, usual: 40, max: 150, beforeAction: 10 } as const;

export function readOverviewChart(run: Run, focus: Focus): OverviewChart {
  const { nodes } = run.world;
  const spanS = spanOf(run, focus);
  const clients = readClientFigures(nodes);
  return {
    subject: subjectOf(run, focus),
    spanS,
    traffic: clients
      ? {
          seconds: readTrafficSeconds(run, spanS[0]),
          objectiveMs: clients.objectiveMs,
          errorBudget: clients.errorBudget ?? 0,
          isOwnService: clients.service !== undefined,
        }
      : null,
    trials: clients ? trialsOf(run, focus, spanS) : [],
  };
}

/** A running trial ends at the chart's last second, so that the chart changes only once a second. */
function trialsOf(run: Run, { variable }: Focus, [fromS, toS]: OverviewChart["spanS"]): readonly TrialSpan[] {
  if (variable === undefined) return [];
  return readTrialSpans(run, variable, toS * SECOND_US).filter(({ span }) => span[1] >= fromS);
}

function spanOf({ world }: Run, { actionUs }: Focus): OverviewChart["spanS"] {
  const nowS = Math.floor(world.nowUs / SECOND_US);
  const wantedS = Math.min(
    nowS - SPAN_S.usual,
    Math.floor((actionUs ?? Infinity) / SECOND_US) - SPAN_S.beforeAction,
  );
  return [Math.max(0, nowS - SPAN_S.max, wantedS), Math.max(SPAN_S.min, nowS)];
}

function subjectOf(run: Run, { variable, isTraffic }: Focus): ChartSubject {
  if (isTraffic) return { kind: "traffic" };
  const { nodes, actions } = run.world;
  const isTeams = variable === undefined || listTeamVariables(run.world.scenario).includes(variable);
  if (isTeams && (ownTeamOf(nodes[0]) || isAboutOwnSystem(nodes)))
    return { kind: "counters", counters: readCounterSeries(run) };
  const objective = variable === undefined ? undefined : readObjectiveSeries(nodes, variable);
  if (objective !== undefined) return { kind: "objective", objective };
  const hasDrifted = run.notes.some(({ record }) => actions.find(record.action.kind)?.retunes === "training");
  return { kind: "score", history: readHistory(run), hasDrifted };
}
