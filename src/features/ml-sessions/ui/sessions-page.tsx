/** The ML sessions page: start a session, and follow its steps to the answer and the check. */

import type { ReactNode } from "react";
import { useThrottled } from "../../../web/charts/use-throttled.ts";
import type { LensProps } from "../../../web/lens.ts";
import { BarChart } from "../../../web/parts/bar-chart.tsx";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { formatDuration } from "../../../web/widgets/format.ts";
import { KINDS, type Kind } from "../model/names.ts";
import type { SessionReading, StepReading } from "../readings.ts";
import type { SessionRow } from "../view/sessions-view.ts";
import "./sessions-page.css";

const TEXTS: Readonly<Record<Kind, { readonly title: string; readonly method: string }>> = {
  ensemble: {
    title: "Ensemble",
    method: "Each agent predicts with its own model, and the predictions are averaged.",
  },
  tournament: {
    title: "Tournament",
    method: "The agents' models play single elimination; the lower loss wins a match.",
  },
  reasoning: {
    title: "Reasoning",
    method:
      "Up to three agents read each row with their own models and vote on the running total. No language model is involved.",
  },
  fusion: {
    title: "Fusion",
    method: "Agents train new models on different features, and the predictions are averaged.",
  },
  hyperparameter_search: {
    title: "Hyperparameter search",
    method: "Random search, with the trials spread over the agents.",
  },
  tool_workflow: {
    title: "Tool workflow",
    method:
      "Agents run a fixed plan of tools, each on the outputs of the stage before. No language model is involved.",
  },
};

function Status({ status }: Pick<SessionRow, "status">): ReactNode {
  const isTrouble = status === "failed" || status === "timeout" || status === "stalled";
  return <span className={isTrouble ? "ml-session-trouble" : undefined}>{status}</span>;
}

const SESSION_COLUMNS: readonly Column<SessionRow>[] = [
  { title: "No.", value: ({ id }) => id, numeric: true, widthPx: 56 },
  { title: "Kind", value: ({ kind }) => TEXTS[kind].title, widthPx: 180 },
  { title: "Started by", value: ({ isDemonstration }) => (isDemonstration ? "demo" : "you"), widthPx: 100 },
  {
    title: "Status",
    value: ({ status }) => status,
    render: ({ status }) => <Status status={status} />,
    widthPx: 100,
  },
  {
    title: "Time",
    value: ({ durationUs }) => durationUs,
    render: ({ durationUs }) => formatDuration(durationUs),
    numeric: true,
    widthPx: 84,
  },
  {
    title: "Check",
    value: ({ passed }) => (passed === null ? null : passed ? "passed" : "failed"),
    widthPx: 76,
  },
  { title: "Answer", value: ({ answer }) => answer },
];

const STEP_COLUMNS: readonly Column<StepReading>[] = [
  { title: "Stage", value: ({ stage }) => stage, numeric: true, widthPx: 68 },
  { title: "Step", value: ({ title }) => title, widthPx: 270 },
  {
    title: "Run by",
    value: ({ agent, attempts }) => (attempts > 1 ? `${agent}, attempt ${attempts}` : agent),
    widthPx: 150,
  },
  { title: "Output", value: ({ text }) => text, render: ({ text }) => <span title={text}>{text}</span> },
];

export function Lens({ assigns, act, params, setParams }: LensProps<"ml-sessions">): ReactNode {
  const { rows, shown, isRegression } = useThrottled(assigns);
  const start = (session: Kind): void => {
    act({ kind: "start_ml_session", target: "world", session });
    setParams({ ...params, session: null });
  };
  return (
    <Page
      label="ML sessions"
      lead="In a session the agents solve one task together, and the answer is checked. They use small neural networks and arithmetic; there is no language model."
    >
      <Card title="Start a session">
        <fieldset className="ml-session-starters" aria-label="Kinds of session">
          {KINDS.toReversed().map((kind) => (
            <Button key={kind} hint={TEXTS[kind].method} onPress={() => start(kind)}>
              {TEXTS[kind].title}
            </Button>
          ))}
        </fieldset>
        <Table
          label="Sessions"
          columns={SESSION_COLUMNS}
          rows={rows}
          rowId={({ id }) => `${id}`}
          selected={`${shown?.id}`}
          onSelect={({ id }) => setParams({ ...params, session: id })}
          visibleRowsMax={6}
          empty="No session has started yet."
        />
      </Card>
      {shown === null ? null : (
        <Details
          session={shown}
          isRegression={isRegression}
          onCancel={() => act({ kind: "cancel_ml_session", target: "world", number: shown.id })}
        />
      )}
    </Page>
  );
}

interface DetailsProps {
  readonly session: SessionReading;
  readonly isRegression: boolean;
  readonly onCancel: () => void;
}

function Details({ session, isRegression, onCancel }: DetailsProps): ReactNode {
  const { id, kind, status, question, answer, check, passed, result, steps } = session;
  const isOpen = status === "running" || status === "stalled";
  const scores =
    result !== null && "members" in result
      ? [...result.members, ...("winner" in result ? [] : [{ name: "together", score: result.score }])]
      : [];
  return (
    <>
      <Grid>
        <Card
          title={`Session ${id}: ${TEXTS[kind].title}`}
          action={isOpen ? <Button onPress={onCancel}>Cancel session</Button> : null}
        >
          <dl className="ml-session-facts">
            <dt>Question</dt>
            <dd>{question}</dd>
            <dt>Method</dt>
            <dd>{TEXTS[kind].method}</dd>
            <dt>Answer</dt>
            <dd>{answer === "" ? <Status status={status} /> : <strong>{answer}</strong>}</dd>
            <dt>Check</dt>
            <dd>{passed === null ? "–" : `${passed ? "Passed" : "Failed"}: ${check}.`}</dd>
          </dl>
        </Card>
        {scores.length === 0 ? null : (
          <BarChart
            title={isRegression ? "R² on held-out rows" : "Accuracy on held-out rows"}
            category="model"
            unit={isRegression ? "" : "%"}
            bars={scores.map(({ name, score }) => ({
              label: name,
              value: isRegression ? score : 100 * score,
            }))}
          />
        )}
      </Grid>
      <Card title="Steps" hint="the steps of one stage run in parallel">
        <Table
          label="Steps"
          columns={STEP_COLUMNS}
          rows={steps}
          rowId={({ stage, title }) => `${stage} ${title}`}
          empty="No step has run."
        />
      </Card>
    </>
  );
}
