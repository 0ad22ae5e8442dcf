/** The Pipelines page: the family tree of the search, what each round proposed, and the test score. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicAction, TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { useBaselines } from "#dashboard/parts/report/use-baselines.ts";
import { type Rerun, useRerun } from "#dashboard/parts/use-rerun.ts";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import type { Action } from "#worker/protocol.ts";
import { manifest } from "../manifest.ts";
import { ROUNDS_MAX } from "../model/names.ts";
import type { PipelinesData } from "../view/pipelines-view.ts";
import { declareDetails, formatScore } from "./details.tsx";
import { exportedText, outcomeOf } from "./outcome.ts";
import { TreePicture } from "./tree-picture.tsx";

export function topicOf(input: TopicInput<"pipelines">): TopicParts | null {
  const {
    assigns: { data },
    act,
    rerun,
    playing,
    drawTimeUs,
  } = input;
  if (data === null) return null;
  const { search } = data;
  const { phase, settings } = search;
  const isOpen =
    phase !== "test" &&
    phase !== "done" &&
    settings.test !== "requested" &&
    search.rounds.length < ROUNDS_MAX;
  const vary = (round: number): void => act({ kind: "vary_pipeline", target: "network", round });
  return {
    outcome: outcomeOf(data),
    action: primaryActionOf(data, act, rerun),
    picture: <TreePicture {...{ data, playing, drawTimeUs }} onVary={isOpen ? vary : undefined} />,
  };
}

export function PageComponent(props: PageProps<"pipelines">): ReactNode {
  const { data } = props.assigns;
  if (data !== null) return <Pipelines {...props} data={data} />;
  return (
    <EmptyState
      title="No search is running"
      reason="It needs the scenario “AutoML pipeline search” and a running node."
    />
  );
}

const MORE_ROUNDS = 5;

function primaryActionOf(
  { search }: PipelinesData,
  act: (action: Action) => void,
  rerun: Rerun["rerun"],
): TopicAction {
  const { phase, settings, randomSearch } = search;
  const target = "network";
  if (phase === "done") {
    const selection = settings.selection === "vote" ? "auction" : "vote";
    return randomSearch === undefined
      ? {
          label: "Evolve a weak pipeline",
          onPress: () => rerun({ ...manifest.scenarios[0].preset, rounds: 1 + MORE_ROUNDS }),
        }
      : {
          label: `Search again by ${selection}`,
          onPress: () => rerun({ selection, rounds: settings.rounds }),
        };
  }
  const isEnding = phase === "test" || settings.test === "requested";
  const rounds = Math.min(ROUNDS_MAX, Math.max(settings.rounds, search.rounds.length) + MORE_ROUNDS);
  if (!isEnding && settings.rounds < ROUNDS_MAX && (settings.rounds === 1 || settings.test === undefined))
    return {
      label: `Evolve it for ${MORE_ROUNDS} more rounds`,
      onPress: () => act({ kind: "set_search_rounds", target, rounds }),
    };
  return {
    label: "Score on the test rows",
    onPress: isEnding ? undefined : () => act({ kind: "test_pipeline", target }),
  };
}

function Pipelines({ data, ...page }: PageProps<"pipelines"> & { readonly data: PipelinesData }): ReactNode {
  const { search, timeS, error } = data;
  const { metric, testScore, settings } = search;
  const label = `${settings.selection}${testScore === null ? "" : `, test ${formatScore(testScore, metric)}`}`;
  const { rerun, baseline } = useRerun({ label, timeS, curves: { error } });
  const exported = exportedText(data, useBaselines());
  return (
    <Page label="Pipelines">
      <PageTopic
        of={topicOf}
        {...{ page, rerun }}
        controls={exported && <p className="part-hint">{exported}</p>}
      />
      <PanelSections of={declareDetails(data, page, baseline("error"))} />
    </Page>
  );
}
