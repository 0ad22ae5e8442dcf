/**
 * Explains the latest exit step by step: the child's exit, the signal to its supervisor, and the supervisor's decision.
 * If the supervisor exited too, the explanation continues with its parent.
 */

import { whyLetGo, whyRestart } from "../../analysis/crash/crash-words.ts";
import { formatDuration } from "../../analysis/figures/numbers.ts";
import { eventIdText } from "../../analysis/narration/why.ts";
import type { Run } from "../../analysis/run/run.ts";
import { listedUpTo } from "../../engine/base/index.ts";
import { EVENT_KIND, formatTerm, type Pid, type TraceRecord } from "../../engine/kernel/index.ts";
import { describeAction } from "../../engine/world/input.ts";
import { valueText } from "../../engine/world/messages.ts";
import type { StoryStep } from "../assigns/supervision.ts";
import { explainReason } from "./exit-reasons.ts";
import { namesOf } from "./names.ts";
import type { Episode, SupervisionHistory, Told } from "./supervision-history.ts";

/** The steps of the latest exit that involves the row, from its first cause to the last supervisor that decided. */
export function lastStory(run: Run, history: SupervisionHistory, row: string): StoryStep[] {
  const { episodes, lives } = history;
  const rowOf = (pid: Told["pid"]) => (pid === undefined ? undefined : lives.rowOf(pid));
  const takesPart = ({ supervisor, child, stopped, started }: Episode): boolean =>
    rowOf(supervisor) === row || [child, ...stopped, ...started].some(({ pid }) => rowOf(pid) === row);
  const found = episodes.findLast(takesPart);
  if (found === undefined) return [];
  const line = [found];
  for (let first: Episode | undefined = found; first !== undefined; ) {
    const pid: Pid | undefined = first.child.pid;
    first = episodes.findLast((one) => one.supervisor === pid && endsItself(one));
    if (first !== undefined) line.unshift(first);
  }
  for (let last: Episode | undefined = found; last !== undefined && endsItself(last); ) {
    const ended: Pid = last.supervisor;
    last = episodes.findLast(({ child }) => child.pid === ended);
    if (last !== undefined) line.push(last);
  }
  return line.flatMap((episode) => stepsOf(run, episode));
}

function endsItself({ outcome }: Episode): boolean {
  return outcome === "give_up" || outcome === "auto_shutdown";
}

function stepsOf(run: Run, episode: Episode): StoryStep[] {
  const { child, causes, supervisor } = episode;
  const name = nameOf(run, child);
  const chief = nameOf(run, { id: undefined, pid: supervisor });
  const pid = child.pid?.toString() ?? "?";
  const exited = causes.find(({ kind, actor }) => kind === EVENT_KIND.exited && actor === child.pid?.serial);
  const heard = causes.find(({ kind, actor }) => kind === EVENT_KIND.message && actor === supervisor.serial);
  const reason = valueText(child.reason, 80, run.world.scenario.messages);
  return [
    step(exited?.timeUs ?? child.atUs, eventOf(exited) ?? child.event, {
      text: `${name} ${pid} exited with reason ${reason}`,
      detail: `${youDid(run, episode)}${explainReason(child.reason)}`,
    }),
    step(heard?.timeUs ?? child.atUs, eventOf(heard) ?? child.event, {
      text: `${chief} ${supervisor.toString()} got {'EXIT', ${pid}, ${reason}}`,
      detail: "A supervisor traps exits, so its child's exit signal arrives as a message.",
    }),
    decisionStep(episode, chief),
    ...actionSteps(run, episode, chief),
  ];
}

function decisionStep(episode: Episode, chief: string): StoryStep {
  const { child, outcome, budget } = episode;
  const type = child.restart;
  const isLetGo = outcome === "let_go" || outcome === "auto_shutdown";
  const unknown = isLetGo ? "it is not restarted" : "it must be restarted";
  const known = isLetGo ? whyLetGo : whyRestart;
  const why = type === undefined ? unknown : known(type, child.reason);
  const counted =
    budget === undefined ? null : `Restart ${budget.used} in ${budget.periodS} s, ${budget.max} allowed.`;
  const verdict =
    outcome === "give_up"
      ? "but the restart limit is reached"
      : outcome === "auto_shutdown"
        ? "but it was significant"
        : null;
  return step(child.atUs, child.event, {
    text: `${chief} decided: ${why}${verdict === null ? "" : `, ${verdict}`}`,
    detail: counted,
  });
}

function actionSteps(run: Run, episode: Episode, chief: string): StoryStep[] {
  const { stopped, started, outcome, endEvent, failure, delayUs, child } = episode;
  const steps: StoryStep[] = [];
  const names = (told: readonly Told[]) =>
    listedUpTo(
      5,
      told.map((one) => nameOf(run, one)),
    );
  const end = () => {
    if (endEvent === undefined) return;
    const text =
      outcome === "give_up"
        ? `${chief} reached its restart intensity and gave up: it exits with reason shutdown`
        : `${chief} shuts down automatically: it exits with reason shutdown`;
    steps.push(step(endEvent.atUs, endEvent.event, { text, detail: null }));
  };
  end();
  const first = stopped[0];
  if (first !== undefined)
    steps.push(
      step(first.atUs, first.event, {
        text: `${names(stopped)} ${stopped.length === 1 ? "was" : "were"} stopped`,
        detail:
          outcome === "restart"
            ? "The strategy also stops siblings, in reverse start order."
            : "With their supervisor, in reverse start order.",
      }),
    );
  if (delayUs !== undefined)
    steps.push(
      step(child.atUs, child.event, {
        text: `${chief} waits ${formatDuration(delayUs)} before the restart`,
        detail: null,
      }),
    );
  if (failure !== undefined && started.length === 0)
    steps.push(
      step(failure.atUs, failure.event, {
        text: `${nameOf(run, failure)} could not be started; ${chief} tries again`,
        detail: "Each attempt counts as a restart.",
      }),
    );
  const born = started[0];
  if (born !== undefined) {
    const pids = started.map(({ pid }) => pid?.toString() ?? "").join(", ");
    steps.push(
      step(born.atUs, born.event, {
        text: `${names(started)} ${started.length === 1 ? "was" : "were"} started`,
        detail: `As ${pids}.`,
      }),
    );
  }
  return steps;
}

/** Returns "You: kill <n1.5>. " if a user's input is among the direct causes. */
function youDid(run: Run, { input, causes, child }: Episode): string {
  const isNear = causes.some(({ kind, actor }) => kind === EVENT_KIND.input && actor === child.pid?.serial);
  const record = input === undefined || !isNear ? undefined : run.world.inputs[input - 1];
  return record === undefined ? "" : `You: ${describeAction(record.action, run.world.actions)}. `;
}

function nameOf(run: Run, { id, pid }: Pick<Told, "id" | "pid">): string {
  return pid === undefined ? formatTerm(id, 40) : namesOf(run).nameOf(pid);
}

function eventOf(record: TraceRecord | undefined): string | undefined {
  return record === undefined ? undefined : eventIdText(record.node, record.seq);
}

function step(atUs: number, event: string, words: Pick<StoryStep, "text" | "detail">): StoryStep {
  return { id: `${event} ${words.text}`, atUs, event, ...words };
}
