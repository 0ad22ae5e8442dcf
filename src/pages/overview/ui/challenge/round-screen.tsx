/** "Tune it yourself": the three scores, the player's cluster, traffic against capacity, and the slider. */

import { type ReactNode, type RefObject, useEffect, useMemo, useRef } from "react";
import { variableTitle } from "../../../../analysis/tuning/variable-wording.ts";
import { startSweepOf } from "../../../../web/measure/open-sweep.ts";
import { copyResultLink } from "../../../../web/menus/copy-link.ts";
import type { PageProps } from "../../../../web/page.ts";
import { ChallengeStatus } from "../../../../web/parts/challenge-status.tsx";
import { Card, Page } from "../../../../web/parts/page.tsx";
import { PageIntro, type StoryCard, StoryCards } from "../../../../web/parts/story-cards.tsx";
import { TradeOffSlider } from "../../../../web/parts/trade-off-slider.tsx";
import { variableAxis } from "../../../../web/picture/search/scales.ts";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { uiStore, useRun } from "../../../../web/state/hooks.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { usePush } from "../../../../web/widgets/use-push.ts";
import { capitalised } from "../../../shared/view/messages.ts";
import type { OverviewData } from "../../view/assigns.ts";
import { ROUND, type Round, type Rules } from "../../view/challenge/rules.ts";
import { type Score, scoreOf } from "../../view/challenge/score.ts";
import { TrafficChart } from "../charts/traffic-chart.tsx";
import { ClusterCard } from "../cluster-card.tsx";
import {
  BACK_LABEL,
  hasOwnRun,
  moveSlider,
  playRound,
  restartRound,
  returnToOwnRun,
  watchAgents,
} from "./commands.ts";
import { type RivalSeconds, useRivals } from "./use-rivals.ts";
import { BROKEN_ROUND, type Scores, scoreCard, statusAt } from "./words.ts";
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
