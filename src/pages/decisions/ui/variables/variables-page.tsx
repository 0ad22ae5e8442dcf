/**
 * Universal variables: each value over time with its trials and its metric, and below them the proposals and versions.
 * Proposing a value here is a vote among processes, not a setting: it can be refused.
 */

import { hasOwnTeam } from "../../../../catalog/folders.ts";
import type { VariableRow, VariablesAssigns } from "../../../../host/assigns/views.ts";
import type { PageProps } from "../../../../web/page.ts";
import { PlayButton } from "../../../../web/parts/story-actions.tsx";
import { PageIntro } from "../../../../web/parts/story-cards.tsx";
import { Details } from "../../../../web/picture/topic.tsx";
import { IncidentLine } from "../../../../web/shell/incident-line.tsx";
import { useRun } from "../../../../web/state/hooks.ts";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import { ProposalList } from "./proposal-list.tsx";
import { VariableBoard } from "./variable-board.tsx";
import { VersionList } from "./version-list.tsx";
import "../../../shared/ui/rows/rows.css";
import "./variables.css";
import "./proposals.css";

const TUNING_INTRO =
  "The agents try other values of each setting, and vote for those that improve its metric.";
const INTRO = "The settings that all agents share, and change by a vote.";
/** More rows fill the first screen by themselves. */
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
  const isOwnTeam = useRun(hasOwnTeam);
  const { stimulus } = assigns;
  const action = stimulus?.action;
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
      {shown && <VersionList assigns={assigns} variable={shown} select={select} act={act} />}
    </div>
  );
  return (
    <>
      <div className="variables-first" data-tuned={assigns.tuning !== undefined}>
        <PageIntro text={assigns.tuning && !isOwnTeam ? TUNING_INTRO : INTRO}>
          {stimulus && (
            <PlayButton isPrimary label={stimulus.title} onPress={action ? () => act(action) : null} />
          )}
        </PageIntro>
        {assigns.tuning && <IncidentLine />}
        <VariableBoard
          {...{ assigns, params, setParams }}
          shown={shown?.name}
          onShow={show}
          onPropose={(target, value, also) =>
            act({ kind: "propose", target, value, ...(also.length > 0 && { also }) })
          }
        />
      </div>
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

function shownVariable(
  assigns: VariablesAssigns,
  selection: string | null,
  wanted: unknown,
): VariableRow | undefined {
  const selected = selection === null ? undefined : assigns.variables[selection];
  const asked = typeof wanted === "string" ? assigns.variables[wanted] : undefined;
  return selected ?? asked ?? assigns.variables[assigns.order[0] ?? ""];
}
