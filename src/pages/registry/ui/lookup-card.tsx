/** The chosen name, with an arrow to what a lookup returns before, during and after its latest gap, and on each node now. */

import type { ReactNode } from "react";
import { formatSeconds } from "../../../analysis/figures/numbers.ts";
import { labelAgent, listedUpTo, SECOND_US } from "../../../engine/base/index.ts";
import type { ChosenName, NamePeriod } from "../../../host/assigns/registry.ts";
import { unbroken } from "../../../web/widgets/format.ts";
import { answerText, NOT_FOUND } from "../../shared/ui/name-lanes.tsx";
import { describeLength, shortName } from "./name-cards.ts";

const NODES_MAX = 5;

type Row = readonly [when: string, answer: string, state: NamePeriod["state"]];

function rowsOf({ story, periods, answers }: ChosenName, nowUs: number): readonly Row[] {
  const rowOf = (when: string, period: NamePeriod): Row => [when, answerText(period), period.state];
  const { before, during, after } = story ?? {};
  const titles = ["Before", during ? `For ${describeLength(during, nowUs)}` : "", "After"];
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
  return [
    ...earlier,
    ...(byNode.length > 0
      ? byNode
      : [rowOf(`Now, since ${unbroken(formatSeconds(now.fromUs / SECOND_US))}`, now)]),
  ];
}

interface LookupCardProps {
  readonly chosen: ChosenName;
  readonly nowUs: number;
  readonly onInspect: (pid: string) => void;
  readonly onSeek: ((event: string) => void) | undefined;
}

export function LookupCard({ chosen, nowUs, onInspect, onSeek }: LookupCardProps): ReactNode {
  const { holder, story, metadata, answers, isClusterWide } = chosen;
  const isGapOver = story?.during.holderCount === 0 && story.after !== null;
  const title = `Look up ${shortName(chosen)}`;
  return (
    <section className="part-card name-lookup" aria-label={title}>
      <header>
        <h3>{`${title}${isClusterWide && answers.length === 0 ? " on its node" : ""}`}</h3>
        {metadata !== "" && (
          <details>
            <summary>Metadata</summary>
            {metadata}
          </details>
        )}
        {isGapOver && onSeek !== undefined && (
          <button type="button" className="button" onClick={() => onSeek(story.during.event)}>
            Rewind to the gap
          </button>
        )}
        {holder !== null && (
          <button type="button" className="button" onClick={() => onInspect(holder.pid)}>
            Inspect
          </button>
        )}
      </header>
      <div className="lookup-picture" data-agent={labelAgent(chosen.label) !== chosen.label}>
        <p>
          Name <b translate="no">{shortName(chosen)}</b>
        </p>
        <dl>
          {rowsOf(chosen, nowUs).map(([when, answer, state]) => (
            <div key={when} data-state={state}>
              <dt>{when}</dt>
              <dd>{answer}</dd>
            </div>
          ))}
        </dl>
      </div>
    </section>
  );
}
