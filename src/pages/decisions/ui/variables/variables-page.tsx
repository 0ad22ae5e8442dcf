/**
 * Universal variables: what the agents have agreed on, how they came to agree, and what it did to their accuracy.
 * Proposing a value here is a vote among processes, not a setting: it can be refused.
 */

import { useCallback, useMemo } from "react";
import { variableTitle } from "../../../../analysis/tuning/variable-wording.ts";
import { hasOwnTeam } from "../../../../catalog/folders.ts";
import type { VariableRow, VariablesAssigns } from "../../../../host/assigns/views.ts";
import type { RunCurves } from "../../../../host/compare-protocol.ts";
import { Chart } from "../../../../web/charts/chart.tsx";
import { ChartGroup } from "../../../../web/charts/chart-group.tsx";
import { useGhost } from "../../../../web/charts/ghost.ts";
import type { PageProps } from "../../../../web/page.ts";
import { PageIntro } from "../../../../web/parts/story-cards.tsx";
import { baselinesText } from "../../../../web/picture/score.ts";
import { Details } from "../../../../web/picture/topic.tsx";
import { useBaselines } from "../../../../web/report/use-baselines.ts";
import { IncidentLine } from "../../../../web/shell/incident-line.tsx";
import { useRun } from "../../../../web/state/hooks.ts";
import { choicesOf, valueText } from "../../../../web/variables/variable-values.ts";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import { formatNumber } from "../../../../web/widgets/format.ts";
import { ProposalList } from "./proposal-list.tsx";
import { accuracyData, accuracyGhost, historyData, historyGhost } from "./variable-charts-data.ts";
import { VariableTable } from "./variable-table.tsx";
import { VersionList } from "./version-list.tsx";
import "./variables.css";
import "./proposals.css";

/** A longer table fills the first screen by itself. */
const UNFOLDED_MAX = 8;

export function PageComponent(props: PageProps<"variables">) {
  const assigns = withoutBackground(props.assigns);
  const { order, hasConsensus } = assigns;
  if (order.length === 0) return <NoVariables mayCome={hasConsensus} />;
  return (
    <section className="part-page variables-page" aria-label="Variables">
      <Agreement {...props} assigns={assigns} />
    </section>
  );
}

function withoutBackground(assigns: VariablesAssigns): VariablesAssigns {
  const { background = [], order, proposals } = assigns;
  if (background.length === 0) return assigns;
  const isShown = (name: string): boolean => !background.includes(name);
  return {
    ...assigns,
    order: order.filter(isShown),
    proposals: proposals.filter(({ changes }) => changes.some(({ variable }) => isShown(variable))),
  };
}

/** Shows the agreed values and the proposals that led to them. */
function Agreement({ assigns, selection, select, act, params, setParams }: PageProps<"variables">) {
  const shown = shownVariable(assigns, selection, params["variable"]);
  const filter = typeof params["filter"] === "string" ? params["filter"] : "";
  const show = (variable: string) => {
    select(variable);
    setParams({ ...params, variable });
  };
  const history = (
    <div className="variables-below">
      <ProposalList
        assigns={assigns}
        selection={selection}
        select={select}
        filter={assigns.order.includes(filter) ? filter : ""}
        onFilter={(variable) => setParams({ ...params, filter: variable })}
      />
      <div className="variables-side">
        {shown?.hasOwnMetric ? (
          <HistoryChart assigns={assigns} variable={shown} />
        ) : (
          <VariableCharts assigns={assigns} variable={shown} />
        )}
        {shown === undefined ? null : (
          <VersionList assigns={assigns} variable={shown} select={select} act={act} />
        )}
      </div>
    </div>
  );
  return (
    <>
      {assigns.tuning && <PageIntro text="The settings that all agents share." />}
      {assigns.tuning && <IncidentLine />}
      <VariableTable
        assigns={assigns}
        shown={shown?.name ?? null}
        onShow={show}
        onPropose={(target, value, also) =>
          act({ kind: "propose", target, value, ...(also.length > 0 && { also }) })
        }
      />
      {/* Choosing a variable brings its history back. */}
      {assigns.order.length > UNFOLDED_MAX && selection === null ? (
        <Details title="Proposals and history">{history}</Details>
      ) : (
        history
      )}
    </>
  );
}

/** The URL of a scenario that has variables, with this page open. */
const SCENARIO_WITH_VARIABLES = "#/run/learning-cluster?lens=variables";

/** The empty state: variables are not registered yet, or this scenario has none. */
function NoVariables({ mayCome }: { readonly mayCome: boolean }) {
  const open = () => {
    location.hash = SCENARIO_WITH_VARIABLES;
  };
  const isOwnTeam = useRun(hasOwnTeam);
  return (
    <section className="part-page variables-page" aria-label="Variables">
      {isOwnTeam ? (
        <EmptyState
          title="No variables"
          reason="Declare one in your code, and your agents can read it and vote on it."
        />
      ) : mayCome ? (
        <EmptyState
          title="No universal variables yet"
          reason="They are registered once the cluster has elected a leader."
        />
      ) : (
        <EmptyState
          title="This scenario has no universal variables"
          reason="It has no agents that train, propose and vote. The learning cluster has ten."
          action={{ label: "Open the learning cluster", onPress: open }}
        />
      )}
    </section>
  );
}

interface ChartsProps {
  readonly assigns: VariablesAssigns;
  readonly variable: VariableRow | undefined;
}

function VariableCharts({ assigns, variable }: ChartsProps) {
  const { accuracy, history, endUs } = assigns;
  const name = variable?.name ?? null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the charts read only these parts of the assigns.
  const accuracyChart = useMemo(() => accuracyData(assigns, variable), [accuracy, history, endUs, name]);
  const ghost = useGhost(accuracyGhost);
  const baselines = useBaselines();
  const isOwnTeam = useRun(hasOwnTeam);
  const beside = baselines === undefined ? "" : ` · ${baselinesText(baselines)}`;
  return (
    <ChartGroup>
      <div className="variables-charts">
        {isOwnTeam ? null : (
          <Chart
            ghost={ghost}
            title={baselines?.metric === "r2" ? "Validation R²" : "Validation accuracy"}
            unit="%"
            hint={`mean, lowest to highest agent${beside}${name === null ? "" : ` · marks: versions of ${variable?.title ?? name}`}`}
            data={accuracyChart}
            height={180}
            empty={{
              title: "No accuracy measured yet",
              reason:
                "Each agent evaluates its model on validation data; the chart starts with the first evaluation.",
            }}
            format={(value) => (value === null ? formatNumber(null) : value.toFixed(1))}
          />
        )}
        {variable === undefined ? null : <HistoryChart assigns={assigns} variable={variable} />}
      </div>
    </ChartGroup>
  );
}

function HistoryChart({
  assigns,
  variable,
}: {
  readonly assigns: VariablesAssigns;
  readonly variable: VariableRow;
}) {
  const { accuracy, history, endUs } = assigns;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the chart reads only these parts of the assigns.
  const data = useMemo(() => historyData(assigns, variable), [accuracy, history, endUs, variable]);
  const choices = choicesOf(variable);
  const ghost = useGhost(useCallback((b: RunCurves) => historyGhost(b, variable), [variable]));
  return (
    <Chart
      ghost={ghost}
      title={`Value of ${variableTitle(variable)}`}
      unit=""
      hint="each step is a version"
      data={data}
      height={150}
      empty={{
        title: `No history of ${variableTitle(variable)} yet`,
        reason: "Each accepted change adds a step to this chart.",
      }}
      format={(value) => (value === null ? formatNumber(null) : (choices?.[value] ?? valueText(value)))}
    />
  );
}

function shownVariable(
  assigns: VariablesAssigns,
  selection: string | null,
  wanted: unknown,
): VariableRow | undefined {
  const selected = selection === null ? undefined : assigns.variables[selection];
  const asked = typeof wanted === "string" ? assigns.variables[wanted] : undefined;
  return selected ?? asked ?? assigns.variables[assigns.order[0] ?? ""];
}
