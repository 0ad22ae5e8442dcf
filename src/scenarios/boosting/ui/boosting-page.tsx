/** The Boosting page: watch a tree grow from the shards' histograms, lose an agent, and read the report. */

import { type ReactNode, useEffect, useState } from "react";
import { pluralize } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import type { XyData } from "#dashboard/parts/charts/chart-types.ts";
import { IncidentLine } from "#dashboard/parts/incident-line.tsx";
import { Page, Section } from "#dashboard/parts/page.tsx";
import {
  type Control,
  defineTable,
  formatCell,
  listActionForms,
  type PanelList,
} from "#dashboard/parts/panel-types.ts";
import { Panels } from "#dashboard/parts/panels.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { ModelReportView } from "#dashboard/parts/report/model-report.tsx";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import { formatNumber } from "#dashboard/parts/widgets/format.ts";
import { spelled } from "#dashboard/parts/widgets/words.ts";
import { uiStore, useRun } from "#dashboard/state/hooks.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import { setPage } from "#dashboard/state/ui-store.ts";
import type { BoostingData } from "../view/boosting-view.ts";
import { BoostingPicture } from "./boosting-picture.tsx";
import { comparisonOf, killHolder, nextStepOf, outcomeOf } from "./outcome.ts";
import { hyperparametersText, lossName } from "./wording.ts";
import "./boosting.css";

export function topicOf(input: TopicInput<"boosting">): TopicParts | null {
  const {
    assigns: { data },
    run,
    act,
    playing,
    drawTimeUs,
  } = input;
  if (data === null) return null;
  const comparison = comparisonOf(run.invariants["boosting_matches_one_learner"]);
  const { label, action } = nextStepOf(data);
  return {
    outcome: outcomeOf(data, comparison),
    action: { label, onPress: action && (() => act(action)) },
    picture: (
      <BoostingPicture
        {...{ data, comparison, playing, drawTimeUs }}
        onKill={({ shard }) => act(killHolder(shard))}
      />
    ),
  };
}

export function PageComponent(props: PageProps<"boosting">): ReactNode {
  const { data } = props.assigns;
  if (data !== null) return <Boosting {...props} data={data} />;
  return (
    <EmptyState
      title="No trees are growing"
      reason="It needs the scenario “Distributed gradient boosting” and a running node."
    />
  );
}

type Props = PageProps<"boosting"> & { readonly data: BoostingData };

function Boosting(props: Props): ReactNode {
  const { data } = props;
  return (
    <Page label="Boosting">
      <PageTopic of={topicOf} page={props} incident={<IncidentLine omit={["nodes"]} />} />
      <Panels of={usePanels(data, props)} />
    </Page>
  );
}

// Below the Boosting picture: the model, its hyperparameters and trials, the loss by round, and the report.

const HOP_US = 5_000_000;
const ROUNDS_MIN = 10;

function curvesOf(data: BoostingData): XyData {
  const { losses, bestRounds, phase } = data;
  const points = (values: readonly number[]) => values.map((y, index) => ({ x: index + 1, y }));
  const top = Math.max(...losses.train, ...losses.validation, 0) || 1;
  const label = `${phase === "fit" ? "best" : "kept"}: ${bestRounds}`;
  return {
    x: { title: "round", domain: [0, ROUNDS_MIN * Math.ceil((losses.validation.length + 1) / ROUNDS_MIN)] },
    // The hint names the loss, because the rule's label would overprint an axis title.
    y: { domain: [0, 1.05 * top] },
    series: [
      {
        id: "train",
        label: "Training",
        kind: "line",
        points: points(losses.train),
        colour: "var(--series-5)",
        dash: "5 4",
      },
      {
        id: "validation",
        label: "Validation",
        kind: "line",
        points: points(losses.validation),
        colour: "var(--series-1)",
        widthPx: 2,
      },
    ],
    rules: bestRounds === 0 ? [] : [{ axis: "x", at: bestRounds, label, dashed: true }],
  };
}

function stoppingText({ phase, losses, bestRounds, hyperparameters: { patience } }: BoostingData): string {
  if (patience === 0) return "Early stopping is off.";
  const rounds = losses.validation.length;
  if (phase === "tune" || phase === "fit")
    return `The fit stops after ${pluralize(patience, "round")} without a lower validation loss.`;
  return rounds - bestRounds >= patience
    ? `Stopped early after round ${rounds}; round ${bestRounds} was the best.`
    : `The fit reached its limit of ${pluralize(rounds, "round")}.`;
}

/** Hands out the trained model. While it is still being trained, it first skips to the end of the training. */
function useModelButton({ phase, isStalled, coordinator }: BoostingData): Control {
  const session = useSession();
  const nowUs = useRun((run) => run.nowUs) ?? 0;
  const [goalUs, setGoalUs] = useState<number | null>(null);
  const isOver = phase === "done" || isStalled || (coordinator === null && nowUs > HOP_US);
  useEffect(() => {
    if (goalUs === null || nowUs < goalUs) return;
    setGoalUs(isOver ? null : nowUs + HOP_US);
    if (!isOver) void session.transport({ kind: "seek", us: nowUs + HOP_US });
  }, [goalUs, nowUs, isOver, session]);
  if (phase === "done")
    return {
      label: "Download the model",
      hint: "For mabeam predict, and the Predict tab of the data dialog",
      exportFormat: "model",
    };
  return {
    label: goalUs === null ? "Skip to the finished model" : "Stop skipping",
    hint: "The model can be downloaded when the training is done",
    onPress: isOver ? undefined : () => setGoalUs(goalUs === null ? nowUs : null),
  };
}

function usePanels(data: BoostingData, { params, setParams }: PageProps<"boosting">): PanelList {
  const { phase, classes, fingerprint, hyperparameters, trials, report } = data;
  return [
    {
      title: "Training",
      hint: fingerprint
        ? `Model ${fingerprint.slice(0, 8)}`
        : `Phase: ${phase} (of tune, fit, test and refit)`,
      controls: [
        useModelButton(data),
        { label: "Use your own data", onPress: () => setPage(uiStore, "data") },
        classes.length > 2 && {
          label: "Tree of class",
          value: String(params["class"] ?? 0),
          options: classes.map((name, index) => [String(index), name]),
          onChange: (index: string) => setParams({ class: Number(index) }),
        },
      ],
    },
    [
      { title: "Loss by round", hint: `${lossName(data)}. ${stoppingText(data)}`, plot: curvesOf(data) },
      {
        title: "Voted variables",
        hint: hyperparametersText(hyperparameters),
        controls: listActionForms({ propose: "Propose a value" }),
        table: defineTable({
          rows: trials,
          id: (_trial, index) => index,
          columns: {
            Trial: (row) => hyperparametersText(row.values),
            "Validation loss": (row) => formatCell(row.validationLoss, formatNumber),
            Outcome: (row) => spelled(row.outcome),
          },
          empty: "No trial has been run.",
        }),
      },
    ],
    report && (
      <Section key="report" title="Report on the test rows">
        <ModelReportView report={report} hidesVerdict={phase === "done"} />
      </Section>
    ),
  ];
}
