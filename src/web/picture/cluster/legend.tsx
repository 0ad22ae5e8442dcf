/** The legend of the cluster picture. */

import type { ReactNode } from "react";
import type { ClusterPictureData } from "../../../analysis/cluster/picture-data.ts";
import { Ring } from "../gauges.tsx";
import type { Point } from "../geometry.ts";
import { BALLOT_MARKS, InterestColour, InterestTag } from "../interest.tsx";
import { Link } from "../links.tsx";
import type { LegendEntry } from "../picture.tsx";
import { AgentShape, Badge } from "../shapes.tsx";
import { interestFill } from "./agents.tsx";
import { Crosses, HEARTBEAT, VOTE_REQUEST } from "./cluster-links.tsx";
import { sidesOf } from "./cuts.ts";
import type { TuningMarks } from "./marks.ts";

const ORIGIN: Point = { x: 0, y: 0 };
const ACROSS = { from: { x: -10, y: 0 }, to: { x: 10, y: 0 } };

function agentEntries(marks: TuningMarks | undefined): readonly LegendEntry[] {
  const { interests = [] } = marks ?? {};
  if (interests.length === 0) return [{ text: "agent", mark: <AgentShape at={ORIGIN} radius={9} /> }];
  const markOf = (index: number): ReactNode =>
    interests.length > 2 ? (
      <InterestTag index={index} at={ORIGIN} radius={10.6} />
    ) : (
      <InterestColour index={index}>
        <AgentShape at={ORIGIN} radius={10} fill={interestFill(index)} />
      </InterestColour>
    );
  return [
    { text: "Agents’ interests:", mark: null },
    ...interests.map(({ title }, index) => ({ text: title, mark: markOf(index) })),
  ];
}

/** Only what the picture shows now and does not label itself. */
export function listLegend(data: ClusterPictureData, marks: TuningMarks | undefined): readonly LegendEntry[] {
  const { nodes, cuts, leader } = data;
  const entry = (isShown: boolean, text: string, mark: ReactNode): LegendEntry | [] =>
    isShown ? { text, mark } : [];
  const hasTimers = nodes.some(({ timer }) => timer !== null);
  const ballots = new Set(Object.values(marks?.ballots ?? {}));
  return [
    agentEntries(marks),
    entry(
      leader !== null && nodes.length > 1 && marks === undefined,
      "heartbeat",
      <g data-tone="neutral">{HEARTBEAT}</g>,
    ),
    [...ballots]
      .flatMap((ballot) => (ballot ? BALLOT_MARKS[ballot] : []))
      .map(({ text, sign }) => ({ text, mark: <Badge at={ORIGIN} sign={sign} tone="vote" /> })),
    entry(
      hasTimers,
      "election timer",
      <Ring
        at={ORIGIN}
        radius={7}
        share={0.7}
        tone={nodes.some(({ term }) => term > 0) ? "warning" : "vote"}
      />,
    ),
    entry(
      leader === null && data.hasQuorum && nodes.some(({ ballot }) => ballot !== null),
      "vote request",
      <g data-tone="vote">{VOTE_REQUEST}</g>,
    ),
    entry(
      cuts.length > 0 && sidesOf(nodes.length, cuts).length === 1,
      "cut link",
      <Link {...ACROSS} isBroken />,
    ),
    entry(data.losses !== undefined, "lost message", <Crosses points={[ORIGIN]} />),
  ].flat();
}
