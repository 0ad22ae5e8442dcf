/** "Tune it yourself": the three scores, the player's cluster, traffic against capacity, and the slider. */

import { type ReactNode, type RefObject, useEffect, useMemo, useRef, useState } from "react";
import { formatCount, formatLatency } from "#analysis/figures/numbers.ts";
import { variableTitle } from "#analysis/narration/variable-wording.ts";
import type { VariantSecond } from "#analysis/variants/recorder.ts";
import { breachText, goalLevelText, shownLevel } from "#mabeam/platform/index.ts";
import type { RunSpec } from "#worker/compare-protocol.ts";
import { reasonOf } from "#worker/load-code.ts";
import { loadCompare } from "#worker/load-compare.ts";
import type { PageProps } from "../../../../page.ts";
import { ChallengeStatus, type Status } from "../../../../parts/challenge-status.tsx";
import { Card, Page } from "../../../../parts/page.tsx";
import { variableAxis } from "../../../../parts/picture/search/scales.ts";
import { PageIntro, type StoryCard, StoryCards } from "../../../../parts/story-cards.tsx";
import { TradeOffSlider } from "../../../../parts/trade-off-slider.tsx";
import { Button } from "../../../../parts/widgets/button.tsx";
import { usePush } from "../../../../parts/widgets/use-push.ts";
import { uiStore, useAssigns, useRun } from "../../../../state/hooks.ts";
import { useSession } from "../../../../state/session-context.tsx";
import { startSweepOf } from "../../../../tools/measure/open-sweep.ts";
import { copyResultLink } from "../../../../tools/share/copy-link.ts";
import { capitalised, capitalisedName } from "../../../shared/view/messages.ts";
import type { OverviewData } from "../../view/assigns.ts";
import { ROUND, type Round, type Rules } from "../../view/challenge/rules.ts";
import { brokenGoal, compareScores, rivalsOf, type Score, scoreOf } from "../../view/challenge/score.ts";
import { TrafficChart } from "../charts/traffic-chart.tsx";
import { ClusterCard } from "../cluster-card.tsx";
import {
  BACK_LABEL,
  hasOwnRun,
  moveSlider,
  openSpecOf,
  playRound,
  restartRound,
  returnToOwnRun,
  watchAgents,
} from "./commands.ts";
import "./round-screen.css";

export { enterRound } from "./commands.ts";

interface RoundScreenProps extends PageProps<"overview"> {
  readonly data: OverviewData;
  readonly rules: Rules;
  readonly round: Round;
}

const SPAN_S = [ROUND.startS, ROUND.endS] as const;
const NO_SECONDS: RivalSeconds = [];

export function RoundScreen({ rules, round, ...page }: RoundScreenProps): ReactNode {
  const session = useSession();
  const { seconds, value, isIntact } = round;
  const rivals = useRivals(rules);
  const [ofAgents = NO_SECONDS, untuned = NO_SECONDS] = rivals.runs;
  const agents = useMemo(() => ofAgents.map(({ traffic }) => traffic), [ofAgents]);
  const atS = seconds.at(-1)?.atS ?? ROUND.startS;
  const isOver = atS >= ROUND.endS || !isIntact;
  const scores = {
    you: scoreOf(seconds, atS, round.goals),
    agents: scoreRival(ofAgents, atS),
    untuned: scoreRival(untuned, atS),
  };
  const status = isIntact ? statusAt(atS, page.playing, rules, scores) : BROKEN_ROUND;
  const others = useMemo(
    () => [{ label: "agents", tone: "vote", seconds: agents.filter((second) => second.atS <= atS) }] as const,
    [agents, atS],
  );
  const axis = useMemo(() => variableAxis(rules.spec, [rules.spec.initial], []), [rules]);
  const { slider, onPress } = useSliderFocus(page, rules);
  const name = variableTitle(rules.variable);
  const title = capitalised(name);
  const share = <Button onPress={() => void copyResultLink(session, uiStore)}>Copy link</Button>;
  return (
    <Page label="Tune it yourself">
      <div className="overview challenge">
        <PageIntro text={`Choose the ${name}, and lose as few requests as you can in a surge.`}>
          <RoundButtons
            {...{ rules, isOver, onPress }}
            isPlaying={page.playing}
            hasBegun={atS > ROUND.startS}
          />
        </PageIntro>
        <StoryCards
          label="Scores"
          isCounting={!isOver}
          cards={isIntact ? cardsOf(scores, status.tone === "good", rivals) : []}
        />
        <ClusterCard {...page} />
        <div className="overview-side">
          <Card title="Requests a second" hint={rules.hasCapacity ? "capacity against traffic" : ""}>
            <TrafficChart
              {...{ seconds, others }}
              spanS={SPAN_S}
              capacityLabel="you"
              showsLate
              topMin={rules.surgePerSecond ?? Math.max(1, ...agents.map(({ sent }) => sent))}
            />
          </Card>
          <Card
            title={title}
            action={isOver ? isIntact && share : <span role="timer">{`${ROUND.endS - atS} s left`}</span>}
          >
            <TradeOffSlider
              {...{ axis, value }}
              ref={slider}
              label={title}
              ends={rules.ends}
              range={rules.range}
              isDisabled={isOver || seconds.length === 0}
              onChange={(to) => moveSlider(session, rules, to)}
            />
            <ChallengeStatus {...status} />
          </Card>
        </div>
      </div>
    </Page>
  );
}

function scoreRival(rival: RivalSeconds, atS: number): Score | undefined {
  const seconds = rival.map(({ traffic }) => traffic);
  return scoreOf(seconds, atS, rival[atS - 1]?.goals);
}

/** The slider has the focus at the start, and after a press of the round's buttons. */
function useSliderFocus(
  page: PageProps<"overview">,
  { variable }: Rules,
): { readonly slider: RefObject<HTMLDivElement | null>; readonly onPress: () => void } {
  const slider = useRef<HTMLDivElement>(null);
  const push = usePush(page);
  // The button that opened the round is gone, and had the focus.
  useEffect(() => {
    if (document.activeElement?.matches("body, #page")) slider.current?.focus({ preventScroll: true });
  }, []);
  const onPress = (): void => {
    // After a link, only the moves name the variable, and another try has none.
    push({ variable: variable.name });
    slider.current?.focus({ preventScroll: true });
  };
  return { slider, onPress };
}

function cardsOf(
  scores: Scores,
  hasWon: boolean,
  { problem, retry }: ReturnType<typeof useRivals>,
): readonly StoryCard[] {
  const you = scoreCard("You", scores.you, hasWon ? "good" : "prompt");
  if (problem !== undefined) {
    const actions = <Button onPress={retry}>Compute them again</Button>;
    return [you, { tone: "warning", title: "The other two runs failed.", detail: problem, actions }];
  }
  return [
    you,
    scoreCard("The agents", scores.agents, "response"),
    scoreCard("No tuning", scores.untuned, "neutral"),
  ];
}

interface RoundButtonsProps {
  readonly rules: Rules;
  readonly hasBegun: boolean;
  readonly isPlaying: boolean;
  readonly isOver: boolean;
  readonly onPress: () => void;
}

function RoundButtons({ rules, hasBegun, isPlaying, isOver, onPress }: RoundButtonsProps): ReactNode {
  const session = useSession();
  const isSeeking = useRun((run) => run.seekPercent !== null);
  const run = (command: typeof playRound) => (): void => {
    void command(session, rules);
    onPress();
  };
  const pause = (): Promise<void> => session.transport({ kind: "pause" });
  return (
    <>
      {hasBegun ? (
        <Button variant={isOver ? "primary" : "plain"} onPress={run(restartRound)}>
          Try again
        </Button>
      ) : null}
      {isOver ? null : (
        <Button
          variant={isPlaying ? "plain" : "primary"}
          disabled={isSeeking === true}
          onPress={run(isPlaying ? pause : playRound)}
        >
          {isPlaying ? "Pause" : hasBegun ? "Continue" : "Start"}
        </Button>
      )}
      {isOver || !hasOwnRun() ? (
        <Button onPress={() => void watchAgents(session, rules)}>Watch the agents</Button>
      ) : null}
      {isOver ? (
        <Button onPress={() => startSweepOf(rules.variable.name, ROUND.endS)}>Sweep this variable</Button>
      ) : null}
      {hasOwnRun() ? <Button onPress={() => void returnToOwnRun(session)}>{BACK_LABEL}</Button> : null}
    </>
  );
}

// Computes the agents' run and the run without tuning in a worker, while the visitor plays.

type RivalSeconds = readonly NonNullable<VariantSecond["details"]>[];

interface Rivals {
  /** Their specs as JSON. */
  readonly key: string;
  /** The agents' run, and the one without tuning. They grow until the end of the round. */
  readonly runs: readonly RivalSeconds[];
  readonly problem?: string;
}

/** Another try, or a return from another page, has the same rivals. */
let finished: Rivals | undefined;

/** The runs take turns, so that their figures can be compared early. */
async function compute(key: string, signal: AbortSignal, report: (rivals: Rivals) => void): Promise<void> {
  const specs = JSON.parse(key) as readonly RunSpec[];
  const client = await loadCompare();
  let runs: readonly RivalSeconds[] = specs.map(() => []);
  try {
    while (!signal.aborted) {
      const fromS = Math.min(...runs.map(({ length }) => length));
      if (fromS >= ROUND.endS) {
        finished = { key, runs };
        return;
      }
      const at = runs.findIndex(({ length }) => length === fromS);
      const variant = specs[at] as RunSpec;
      const reply = await client.advanceVariant({
        id: String(at),
        variant,
        fromS,
        untilS: ROUND.endS,
        hasDetails: true,
      });
      const problem = reply.ok ? reply.value.problem : reply.error;
      if (!reply.ok || problem !== undefined) throw new Error(problem);
      runs = runs.with(at, [
        ...(runs[at] ?? []),
        ...reply.value.seconds.flatMap(({ details }) => details ?? []),
      ]);
      report({ key, runs });
    }
  } finally {
    client.end();
  }
}

function useRivals(rules: Rules): Omit<Rivals, "key"> & { readonly retry: () => void } {
  const session = useSession();
  const inputs = useAssigns("timeline", (timeline) => timeline.inputs);
  const key = useMemo(() => {
    const player = inputs && openSpecOf(session);
    return player && JSON.stringify(rivalsOf(player, rules));
  }, [session, rules, inputs]);
  const [newest, setNewest] = useState(finished);
  const rivals = newest?.key === key ? newest : undefined;
  const hasFailed = rivals?.problem !== undefined;
  useEffect(() => {
    if (key === null || hasFailed) return undefined;
    if (finished?.key === key) return setNewest(finished);
    const stop = new AbortController();
    const report = (next: Rivals): void => void (stop.signal.aborted || setNewest(next));
    compute(key, stop.signal, report).catch((error: unknown) =>
      report({ key, runs: [], problem: reasonOf(error) }),
    );
    return () => stop.abort();
  }, [key, hasFailed]);
  return { runs: [], ...rivals, retry: () => setNewest(undefined) };
}

// What the screen of "Tune it yourself" says about a round.

/** A run that is still being computed has no score. */
export type Scores = Readonly<Record<"you" | "agents" | "untuned", Score | undefined>>;

const BROKEN_ROUND: Status = {
  title: "This round has no result.",
  detail: "An undo or a new branch has changed its surge. Press “Try again”.",
};

/** A run that has broken a constraint loses its own `tone`. */
export function scoreCard(name: string, score: Score | undefined, tone: StoryCard["tone"]): StoryCard {
  if (score === undefined) return { tone, title: `${name}: computing…` };
  const { lost, quietMs, goals } = score;
  const levels = goals.map((goal) => `. ${capitalisedName(goalLevelText(goal))}`).join("");
  return {
    tone: brokenGoal(score) ? "problem" : tone,
    title: `${name}: ${formatCount(lost)} late or failed`,
    detail:
      quietMs === null
        ? "No answers yet"
        : `${formatLatency(quietMs)} an answer in quiet times${levels && `${levels}.`}`,
  };
}

/** `atS` is the last whole second of the round that has passed. */
function statusAt(
  atS: number,
  isPlaying: boolean,
  { objectiveMs, hasCapacity }: Rules,
  scores: Scores,
): Status {
  if (atS >= ROUND.endS) return verdictOf(scores);
  if (atS >= ROUND.surgeEndS) return { title: "The surge is over.", detail: "Traffic is quiet again." };
  if (atS >= ROUND.surgeS)
    return {
      title: "The surge is here.",
      detail: hasCapacity ? "Keep your capacity above the traffic." : "Answer as many as you can in time.",
      tone: "problem",
    };
  const detail = `An answer that takes over ${formatLatency(objectiveMs)} is late.`;
  return atS <= ROUND.startS && !isPlaying
    ? { title: "Move the slider now, or as you play.", detail }
    : { title: "Traffic is quiet, for now.", detail };
}

/** "the share of good answers was 67%, below the limit of 90%". */
function breachClause(score: Score): string | undefined {
  const goal = brokenGoal(score);
  return goal && `the ${goal.name} was ${breachText(goal, shownLevel(goal))}`;
}

/** The result of a player who has kept the constraints, and is level with the agents or ahead. */
function priceText(you: Score, agents: Score, untuned: Score): string {
  const breach = breachClause(agents);
  if (breach !== undefined) return `They broke a constraint: ${breach}.`;
  const priceMs = you.quietMs === null || untuned.quietMs === null ? 0 : you.quietMs - untuned.quietMs;
  return priceMs > 0
    ? `The price: in quiet times, an answer took ${formatLatency(priceMs)} longer than with no tuning.`
    : "In quiet times, your answers were no slower than with no tuning.";
}

export function verdictOf({ you, agents, untuned }: Scores): Status {
  if (you === undefined || agents === undefined || untuned === undefined) return { title: "Time is up." };
  const [lead, gain, breach] = [compareScores(you, agents), compareScores(you, untuned), breachClause(you)];
  if (breach !== undefined) {
    const title = brokenGoal(agents) ? "You and the agents both broke a constraint." : "The agents win.";
    return { title, detail: `With your values, ${breach}.`, tone: "problem" };
  }
  if (gain < 0)
    return {
      title: "You did worse than no tuning.",
      detail: `Your values made ${formatCount(you.lost - untuned.lost)} more requests late or fail.`,
    };
  if (lead < 0)
    return {
      title: "The agents win.",
      detail: `${gain === 0 ? "You drew with no tuning. " : ""}Try moving the slider just before the surge comes.`,
    };
  const detail = priceText(you, agents, untuned);
  return lead > 0
    ? { title: "You beat the agents.", detail, tone: "good" }
    : { title: "You drew with the agents.", detail };
}
