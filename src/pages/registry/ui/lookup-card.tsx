/** What a lookup of the chosen name returns before, during and after its latest gap, and on each node now. */

import type { ReactNode } from "react";
import { listedUpTo } from "../../../engine/base/index.ts";
import type { ChosenName, NamePeriod } from "../../../host/assigns/registry.ts";
import { Card } from "../../../web/parts/page.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { formatDuration, formatTime } from "../../../web/widgets/format.ts";
import { answerText, NOT_FOUND } from "../../shared/ui/name-lanes.tsx";
import { shortName } from "./name-cards.ts";

const NODES_MAX = 5;

type Row = readonly [when: string, answer: string, state: NamePeriod["state"]];

function rowsOf({ story, periods, answers }: ChosenName): readonly Row[] {
  const rowOf = (when: string, period: NamePeriod): Row => [when, answerText(period), period.state];
  const { before, during, after } = story ?? {};
  const lastedUs = during?.toUs == null ? 0 : during.toUs - during.fromUs;
  // Several events can happen at one virtual instant.
  const titles = ["Before", lastedUs === 0 ? "For an instant" : `For ${formatDuration(lastedUs)}`, "After"];
  const earlier = [before, during, after].flatMap((period, place) =>
    period?.toUs == null ? [] : [rowOf(titles[place] ?? "", period)],
  );
  const now = periods.at(-1);
  if (now === undefined) return earlier;
  const byNode = answers.map(
    ({ nodes, pid }): Row => [
      `Now on ${listedUpTo(NODES_MAX, nodes)}`,
      pid ?? NOT_FOUND,
      now.holderCount > 0 === (pid !== null) ? now.state : pid === null ? "lost" : "conflict",
    ],
  );
  return [...earlier, ...(byNode.length > 0 ? byNode : [rowOf("Now", now)])];
}

interface LookupCardProps {
  readonly chosen: ChosenName;
  readonly onInspect: (pid: string) => void;
  readonly onSeek: ((event: string) => void) | undefined;
}

export function LookupCard({ chosen, onInspect, onSeek }: LookupCardProps): ReactNode {
  const { holder, story, metadata, periods, answers, isClusterWide } = chosen;
  const isGapOver = story?.during.holderCount === 0 && story.after !== null;
  return (
    <Card
      title={`Look up ${shortName(chosen)}`}
      hint={isClusterWide && answers.length === 0 ? "on its node" : ""}
    >
      <dl className="name-lookups">
        {rowsOf(chosen).map(([when, answer, state]) => (
          <div key={when}>
            <dt>{when}</dt>
            <dd className="name-period" data-state={state}>
              {answer}
            </dd>
          </div>
        ))}
      </dl>
      <div className="control-row ownership-controls">
        {holder !== null && (
          <button type="button" className="button" onClick={() => onInspect(holder.pid)}>
            Inspect
          </button>
        )}
        {isGapOver && onSeek !== undefined && (
          <button type="button" className="button" onClick={() => onSeek(story.during.event)}>
            Rewind to the gap
          </button>
        )}
      </div>
      {holder !== null && (
        <Details title="Entry">
          <p>{`Unchanged since ${formatTime(periods.at(-1)?.fromUs ?? null)}`}</p>
          <p>{metadata}</p>
        </Details>
      )}
    </Card>
  );
}
