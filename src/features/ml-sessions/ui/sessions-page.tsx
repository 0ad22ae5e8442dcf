/** The ML sessions page: a tournament against an ensemble, and every session with its steps, its answer and the check. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { BarChart } from "../../../web/parts/bar-chart.tsx";
import { Form } from "../../../web/parts/form.tsx";
import type { Field } from "../../../web/parts/form-fields.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { formatDuration } from "../../../web/widgets/format.ts";
import { KINDS, type Kind } from "../model/names.ts";
import type { SessionReading, StepReading } from "../readings.ts";
import type { SessionRow } from "../view/sessions-view.ts";
import { ContestPicture } from "./contest-picture.tsx";
import { checkOf, outcomeOf } from "./outcome.ts";
import "./sessions-page.css";

const TEXTS: Readonly<Record<Kind, { readonly title: string; readonly method: string }>> = {
  ensemble: {
    title: "Ensemble",
    method: "Each agent predicts with its own model, and the predictions are averaged.",
  },
  tournament: {
    title: "Tournament",
    method:
      "The agents' models play single elimination; the lower loss on the selection rows wins a match. The winner is then scored on other rows.",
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

/** A bare number gets its noun. */
function answerOf({ kind, answer, passed }: SessionRow): string {
  if (passed === null) return answer;
  if (kind === "reasoning") return `Total of the rows read: ${answer}`;
  return kind === "tool_workflow" ? `Outliers among the training rows: ${answer}` : answer;
}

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
  { title: "Answer", value: answerOf },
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

const KIND_FIELDS: readonly Field[] = [
  { name: "kind", label: "Kind of session", type: "choice", choices: KINDS.map((kind) => TEXTS[kind].title) },
];

type Commands = Pick<PageProps<"ml-sessions">, "act" | "params" | "setParams">;

function startSessions({ act, params, setParams }: Commands, kinds: readonly Kind[]): void {
  for (const session of kinds) act({ kind: "start_ml_session", target: "world", session });
  setParams({ ...params, session: null });
}

export function topicOf(input: TopicInput<"ml-sessions">): TopicParts | null {
  const {
    assigns: { contest },
    playing,
    drawTimeUs,
  } = input;
  return (
    contest && {
      outcome: outcomeOf(contest),
      action: {
        label: contest.scores === null ? "Compare tournament and ensemble" : "Compare the newer models",
        onPress:
          contest.waitsUntilUs === null ? () => startSessions(input, ["tournament", "ensemble"]) : undefined,
      },
      picture: <ContestPicture data={contest} {...{ playing, drawTimeUs }} />,
    }
  );
}

export function PageComponent(page: PageProps<"ml-sessions">): ReactNode {
  const { assigns, act, params, setParams } = page;
  const { rows, shown, contest } = assigns;
  if (contest === null)
    return (
      <EmptyState
        title="These agents hold no sessions"
        reason="Switch on the feature “ML sessions” to use this page."
      />
    );
  return (
    <Page label="ML sessions">
      <PageTopic of={topicOf} page={page} />
      <Details title="All sessions: search, fusion and workflows">
        <Card
          title="Sessions"
          hint="The agents solve one task together, and the answer is checked. There is no language model"
        >
          <Form
            label="Start a session"
            fields={KIND_FIELDS}
            values={{ kind: TEXTS[KINDS[0]].title }}
            submitLabel="Start"
            onSubmit={({ kind }) =>
              startSessions(
                page,
                KINDS.filter((one) => TEXTS[one].title === kind),
              )
            }
          />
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
          <SessionCards
            session={shown}
            isRegression={contest.isRegression}
            onCancel={() => act({ kind: "cancel_ml_session", target: "world", number: shown.id })}
          />
        )}
      </Details>
    </Page>
  );
}

interface SessionCardsProps {
  readonly session: SessionReading;
  readonly isRegression: boolean;
  readonly onCancel: () => void;
}

function SessionCards({ session, isRegression, onCancel }: SessionCardsProps): ReactNode {
  const { id, kind, status, question, answer, passed, result, steps } = session;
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
            <dd>{kind === "tournament" ? "Which agent's model wins the tournament?" : question}</dd>
            <dt>Method</dt>
            <dd>{TEXTS[kind].method}</dd>
            <dt>Answer</dt>
            <dd>{answer === "" ? <Status status={status} /> : <strong>{answerOf(session)}</strong>}</dd>
            <dt>Check</dt>
            <dd>{passed === null ? "–" : checkOf(session, isRegression)}</dd>
          </dl>
        </Card>
        {scores.length === 0 ? null : (
          <BarChart
            title={isRegression ? "R² on validation rows" : "Accuracy on validation rows"}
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
