/** The same crash at two stages, side by side, under the sentence that says what happened. It does not touch the open run. */
import { type ReactNode, useMemo } from "react";
import { TopicBar, type TopicOutcome } from "../../../../web/picture/topic.tsx";
import { retryJobs } from "../background-jobs.ts";
import { crashOutcome, crashScene } from "./crash-scene.ts";
import { type Crash, orderOfCrash } from "./pair-order.ts";
import { StagePair } from "./stage-pair.tsx";
import { useClock } from "./use-clock.ts";
import { useRecordings } from "./use-recordings.ts";
import "../roadmap.css";

export function CrashReplay({ crash }: { readonly crash: Crash }): ReactNode {
  const order = orderOfCrash(crash);
  const { fromUs, crashUs, untilUs, stages } = order;
  const { pair, problem } = useRecordings(order);
  const scene = useMemo(
    () => pair && crashScene(pair[0].victim, fromUs, crashUs, untilUs),
    [pair, fromUs, crashUs, untilUs],
  );
  const clock = useClock(scene);
  const waiting: TopicOutcome =
    problem === null
      ? {
          tone: "pending",
          text: `Running the same crash at stages ${stages.join(" and ")}…`,
        }
      : { tone: "bad", text: `The runs could not be recorded: ${problem}` };
  const replay = {
    label: "Replay the crash",
    onPress: pair === null ? undefined : () => clock.playFrom(fromUs),
  };
  return (
    <div className="card roadmap-frame">
      <TopicBar
        outcome={pair === null ? waiting : crashOutcome(pair, crashUs)}
        action={{
          ...(problem === null ? replay : { label: "Try again", onPress: retryJobs }),
          leavesClock: true,
        }}
        incident={false}
      />
      <StagePair {...{ stages, pair, scene, clock }} />
    </div>
  );
}
