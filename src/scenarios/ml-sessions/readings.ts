/** The sessions of a running cluster in words, for the page and `--summary`. Reading changes nothing. */

import { percentText } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { readServerState, readTeam } from "#mabeam/platform/index.ts";
import { formatScore, type SessionData } from "./kinds/data.ts";
import { WORKFLOWS } from "./kinds/index.ts";
import { inWords, type Kind, SESSION_MANAGER } from "./model/names.ts";
import {
  isCorrect,
  type Outcome,
  type Session,
  type SessionError,
  type SessionResult,
} from "./model/session.ts";
import { type Manager, sessionsIn } from "./model/session-server.ts";

/** A module that only carries the `SessionData`, so that observers find it among a node's code. */
export const SESSION_DATA = "ml_session_data";

export interface StepReading {
  readonly stage: number;
  readonly title: string;
  readonly agent: string;
  readonly attempts: number;
  readonly text: string;
}

export interface SessionReading {
  readonly id: number;
  readonly kind: Kind;
  readonly isDemonstration: boolean;
  /** A session is `stalled` if it is past its deadline and no leader has ended it. */
  readonly status: Outcome["status"] | "running" | "stalled";
  readonly error: SessionError | null;
  readonly durationUs: number;
  readonly question: string;
  readonly answer: string;
  readonly check: string;
  readonly passed: boolean | null;
  readonly result: SessionResult | null;
  readonly steps: readonly StepReading[];
}

const STALLED_AFTER_US = 1_000_000;

export function dataOf([node]: readonly Node[]): SessionData | undefined {
  return node?.code.get(SESSION_DATA)?.callbacks as SessionData | undefined;
}

/** Oldest first. */
export function readSessions(nodes: readonly Node[]): readonly SessionReading[] {
  const data = dataOf(nodes);
  if (data === undefined) return [];
  const nowUs = Math.max(...nodes.map((node) => node.nowUs));
  const managers = nodes.flatMap((node) => readServerState<Manager>(node, SESSION_MANAGER) ?? []);
  const leader = managers
    .filter(({ assignments }) => assignments.length > 0)
    .sort((a, b) => b.log.index - a.log.index)[0];
  return (sessionsIn(readTeam(nodes))?.sessions ?? []).map((session) => {
    const { id, kind, isDemonstration, outcome, startedUs, endedUs, deadlineUs } = session;
    const result = outcome?.status === "completed" ? outcome.result : null;
    return {
      id,
      kind,
      isDemonstration,
      status: outcome?.status ?? (nowUs > deadlineUs + STALLED_AFTER_US ? "stalled" : "running"),
      error: outcome?.status === "failed" ? outcome.error : null,
      durationUs: Math.max(0, (endedUs ?? nowUs) - startedUs),
      question: WORKFLOWS[kind].question(session, data),
      ...(result === null ? withoutResult(outcome) : verdictOf(result, data)),
      result,
      steps: stepsOf(session, leader),
    };
  });
}

function stepsOf({ id, steps, outcome }: Session, leader: Manager | undefined): readonly StepReading[] {
  const isOpen = (one: { readonly stage: number; readonly title: string }): boolean =>
    outcome === null && !steps.some(({ stage, title }) => stage === one.stage && title === one.title);
  const running = (leader?.assignments ?? []).filter((one) => one.id === id && isOpen(one));
  return [...steps, ...running.map((one) => ({ ...one, text: "running…" }))]
    .map(({ stage, title, agent, attempts, text }) => ({ stage: stage + 1, title, agent, attempts, text }))
    .sort((a, b) => a.stage - b.stage || (a.title < b.title ? -1 : 1));
}

type Verdict = Pick<SessionReading, "answer" | "check" | "passed">;

function withoutResult(outcome: Outcome | null): Verdict {
  return { answer: outcome?.status === "failed" ? inWords(outcome.error) : "", check: "", passed: null };
}

const MEMBER_NOUNS = {
  ensemble: "agent",
  fusion: "view",
  hyperparameter_search: "trial",
  tournament: "entrant",
};

function verdictOf(result: SessionResult, { check }: SessionData): Verdict {
  if ("answer" in result) {
    const source = result.kind === "reasoning" ? "the true labels give" : "a direct computation gives";
    const within = result.tolerance === 0 ? "" : ` ± ${result.tolerance}`;
    return {
      answer: `${result.answer}`,
      check: `${source} ${result.expected}${within}`,
      passed: isCorrect(result),
    };
  }
  const scores = result.members.map(({ score }) => score);
  const mean = sum(scores) / scores.length;
  const [own, average, best] = [result.score, mean, Math.max(...scores)].map((score) =>
    formatScore(score, check),
  );
  const disagreement = "disagreement" in result ? result.disagreement : null;
  const disputed = disagreement === null ? "" : `; they disagree on ${percentText(disagreement)} of the rows`;
  return {
    answer: "winner" in result ? `${result.winner}: ${own}` : `${own} together`,
    check: `on ${check.rows} held-out rows the average ${MEMBER_NOUNS[result.kind]} scores ${average} and the best ${best}${disputed}`,
    // Equal scores must pass, however their mean is rounded.
    passed: result.score >= mean - 1e-9,
  };
}

/** Counts the sessions that the log still holds, by status. */
export function countSessions({
  nodes,
}: {
  readonly nodes: readonly Node[];
}): Record<"open" | "completed" | "failed", number> {
  const sessions = sessionsIn(readTeam(nodes))?.sessions ?? [];
  const count = (status?: Outcome["status"]): number =>
    sessions.filter(({ outcome }) => outcome?.status === status).length;
  return { open: count(), completed: count("completed"), failed: count("failed") };
}
