/** The ML sessions page: a tournament against an ensemble, and every session with its steps, its answer and the check. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import {
  defineTable,
  flagCell,
  formatCell,
  type PanelList,
  type Sections,
} from "#dashboard/parts/panel-types.ts";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import { formatDuration } from "#dashboard/parts/widgets/format.ts";
import { KINDS, type Kind } from "../model/names.ts";
import type { SessionReading } from "../readings.ts";
import type { SessionRow } from "../view/sessions-view.ts";
import { ContestPicture } from "./contest-picture.tsx";
import { checkOf, outcomeOf } from "./outcome.ts";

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
  if (page.assigns.contest === null)
    return (
      <EmptyState
        title="These agents hold no sessions"
        reason="Switch on the feature “ML sessions” to use this page."
      />
    );
  return (
    <Page label="ML sessions">
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={declareDetails(page)} />
    </Page>
  );
}

// Below the contest: every session, and the question, answer, check and steps of one of them.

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

type Commands = Pick<PageProps<"ml-sessions">, "act" | "params" | "setParams">;

function startSessions({ act, params, setParams }: Commands, kinds: readonly Kind[]): void {
  for (const session of kinds) act({ kind: "start_ml_session", target: "world", session });
  setParams({ ...params, session: null });
}

function declareDetails(page: PageProps<"ml-sessions">): Sections {
  const { assigns, params, setParams } = page;
  const { rows, shown } = assigns;
  return {
    "All sessions: search, fusion and workflows": () => [
      {
        title: "Sessions",
        hint: "Start one: the agents solve a task together, and the answer is checked. There is no language model",
        controls: KINDS.map((kind) => ({
          label: TEXTS[kind].title,
          onPress: () => startSessions(page, [kind]),
        })),
        table: defineTable({
          rows,
          id: (row) => row.id,
          selected: shown?.id,
          onSelect: ({ id }) => setParams({ ...params, session: id }),
          columns: {
            "No.": (row) => row.id,
            Kind: (row) => TEXTS[row.kind].title,
            "Started by": (row) => (row.isDemonstration ? "demo" : "you"),
            Status: ({ status }) => flagCell(status, ["failed", "timeout", "stalled"].includes(status)),
            Time: (row) => formatCell(row.durationUs, formatDuration),
            Check: ({ passed }) => (passed === null ? null : passed ? "passed" : "failed"),
            Answer: answerOf,
          },
          empty: "No session has started yet.",
        }),
      },
      ...(shown === null ? [] : declareSession(shown, page)),
    ],
  };
}

function declareSession(session: SessionReading, { assigns, act }: PageProps<"ml-sessions">): PanelList {
  const { id, kind, status, question, answer, passed, result, steps } = session;
  const isRegression = assigns.contest?.isRegression === true;
  const cancel = (): void => act({ kind: "cancel_ml_session", target: "world", number: id });
  const scores =
    result !== null && "members" in result
      ? [...result.members, ...("winner" in result ? [] : [{ name: "together", score: result.score }])]
      : [];
  return [
    [
      {
        title: `Session ${id}: ${TEXTS[kind].title}`,
        ...((status === "running" || status === "stalled") && {
          controls: [{ label: "Cancel session", onPress: cancel }],
        }),
        facts: {
          rows: [
            ["Question", kind === "tournament" ? "Which agent's model wins the tournament?" : question],
            ["Method", TEXTS[kind].method],
            ["Answer", answer === "" ? status : answerOf(session)],
            ["Check", passed === null ? "–" : checkOf(session, isRegression)],
          ],
        },
      },
      scores.length > 0 && {
        title: isRegression ? "R² on validation rows" : "Accuracy on validation rows",
        category: "model",
        unit: isRegression ? "" : "%",
        bars: scores.map(({ name, score }) => ({ label: name, value: isRegression ? score : 100 * score })),
      },
    ],
    {
      title: "Steps",
      hint: "the steps of one stage run in parallel",
      table: defineTable({
        rows: steps,
        id: (row) => `${row.stage} ${row.title}`,
        columns: {
          Stage: (row) => row.stage,
          Step: (row) => row.title,
          "Run by": ({ agent, attempts }) => (attempts > 1 ? `${agent}, attempt ${attempts}` : agent),
          Output: (row) => row.text,
        },
        empty: "No step has run.",
      }),
    },
  ];
}
