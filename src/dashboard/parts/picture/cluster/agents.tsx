/** The agents on one node of a cluster picture, with their states, interests and ballots. */

import type { ReactNode } from "react";
import type { ClusterPictureData, PictureAgent, PictureNode } from "#analysis/cluster/picture-data.ts";
import { labelAgent } from "#beam/base/index.ts";
import { Control } from "../control.tsx";
import type { Point } from "../geometry.ts";
import { BALLOT_MARKS, InterestColour, InterestTag } from "../interest.tsx";
import { AgentShape, Badge, type Fill, Label, type Sign } from "../shapes.tsx";
import type { Tone } from "../tone.ts";
import type { TuningMarks } from "./marks.ts";
import { scoreText } from "./wording.ts";

export interface AgentsProps {
  readonly data: ClusterPictureData;
  /** The node's. */
  readonly index: number;
  readonly marks?: TuningMarks | undefined;
  /** The name of a node or an agent. */
  readonly selection?: string | null | undefined;
  readonly onAgent?: ((name: string) => void) | undefined;
}

export interface AgentPlaces {
  readonly radius: number;
  readonly points: readonly Point[];
}

type Look = readonly [Tone, Fill];

const ORIGIN: Point = { x: 0, y: 0 };
/** A smaller agent has no room for its number or its score, or is too small to press. */
const AGENT_RADIUS_MIN = { number: 9, press: 11, score: 18 } as const;

/** Two interests are told apart by a light and a full fill. More than two also get letters. */
export function interestFill(index: number): Fill {
  return index % 2 === 0 ? "tint" : "solid";
}

export function Agents(props: AgentsProps & { readonly place: (count: number) => AgentPlaces }): ReactNode {
  const { data, index, marks, selection, onAgent } = props;
  const figures = figuresOn(data, index, marks);
  const { points, radius } = props.place(figures.length);
  return figures.map((figure, at) => (
    <Agent key={figure.name} {...figure} at={points[at] ?? ORIGIN} {...{ radius, selection, onAgent }} />
  ));
}

interface Figure {
  readonly name: string;
  readonly text: string;
  readonly state: string;
  readonly look: Look;
  readonly sign?: Sign;
  readonly signTone?: Tone;
  /** The index of the interest that it speaks for. */
  readonly interest?: number;
  readonly hasLetter?: boolean;
  /** It takes the place of the number where there is room. */
  readonly score?: string;
  /** It has just been restarted or moved. */
  readonly isNew?: boolean;
}

/** The node's own agents, its stale copies, and on a crashed node those that died with it. */
function figuresOn(
  data: ClusterPictureData,
  index: number,
  marks: TuningMarks | undefined,
): readonly Figure[] {
  const { status } = data.nodes[index] as PictureNode;
  return data.agents.flatMap((agent): Figure | [] => {
    const numbered = { name: agent.name, text: labelAgent(agent.name) };
    if (status === "down" && [agent.node, agent.home, agent.movedFrom].includes(index))
      return { ...numbered, state: "lost with its node", look: ["quiet", "down"] };
    if (agent.staleCopies.includes(index))
      return { ...numbered, state: "stale copy, fenced", look: ["warning", "dashed"] };
    if (agent.node !== index) return [];
    if (status === "paused") return { ...numbered, ...PAUSED };
    return withMarks({ ...numbered, ...figureOf(agent, data.metric) }, agent, data.metric, marks);
  });
}

function withMarks(
  figure: Figure,
  { name, score }: PictureAgent,
  metric: ClusterPictureData["metric"],
  marks: TuningMarks | undefined,
): Figure {
  if (marks === undefined) return figure;
  const interest = marks.interests.findIndex(({ agents }) => agents.includes(name));
  const tagged: Figure =
    interest < 0
      ? figure
      : {
          ...figure,
          interest,
          hasLetter: marks.interests.length > 2,
          look: figure.look[0] === "accent" ? ["accent", interestFill(interest)] : figure.look,
          state: `${figure.state}, speaks for ${marks.interests[interest]?.title}`,
        };
  if (figure.sign !== undefined) return tagged;
  const isLow = score !== null && score < (marks.lowScore ?? Number.NEGATIVE_INFINITY);
  const scored: Figure = isLow
    ? { ...tagged, look: ["bad", "tint"], score: scoreText(score, metric) }
    : tagged;
  const ballot = marks.ballots[name];
  if (ballot == null) return scored;
  const { sign, text } = BALLOT_MARKS[ballot];
  return { ...scored, state: `${tagged.state}, ${text}`, sign, signTone: "vote" };
}

const PAUSED = { state: "paused with its node", look: ["quiet", "tint"] } as const;

function figureOf(
  { status, isHung, byzantine, movedFrom, isRestarted, score }: PictureAgent,
  metric: ClusterPictureData["metric"],
): Omit<Figure, "name" | "text"> {
  if (isHung) return { state: "hung", look: ["bad", "tint"], sign: "pause" };
  if (status === "failed") return { state: status, look: ["bad", "down"], sign: "cross" };
  if (status === "suspended") return { state: status, look: ["quiet", "tint"], sign: "pause" };
  if (status !== "running") return { state: status, look: ["quiet", "dashed"] };
  if (byzantine !== null) return { state: `Byzantine (${byzantine})`, look: ["bad", "solid"], sign: "alert" };
  if (movedFrom !== null || isRestarted)
    return { state: isRestarted ? "restarted" : "moved here", look: ["accent", "solid"], isNew: true };
  if (score === null) return { state: status, look: ["accent", "tint"] };
  const text = scoreText(score, metric);
  return { state: `${status}, ${metric === "r2" ? "R²" : metric} ${text}`, look: ["accent", "tint"] };
}

function Agent(
  props: Figure &
    Pick<AgentsProps, "selection" | "onAgent"> & { readonly at: Point; readonly radius: number },
): ReactNode {
  const { name, text, state, look, sign, signTone, interest, at, radius, selection, onAgent } = props;
  const hasText = radius >= Math.max(AGENT_RADIUS_MIN.number, 4 * text.length + 3);
  const score = radius >= AGENT_RADIUS_MIN.score ? props.score : undefined;
  const shape = (
    <AgentShape {...{ at, radius }} tone={look[0]} fill={look[1]}>
      {selection === name ? <circle className="cluster-selected" r={radius + 2} /> : null}
      {props.isNew && radius >= AGENT_RADIUS_MIN.press ? (
        <circle className="cluster-selected" r={radius + 1} strokeDasharray="3 3" />
      ) : null}
      {hasText ? (
        <Label at={ORIGIN} size={Math.max(13, (score ? 0.55 : 0.68) * radius)} isBold>
          {score ?? text}
        </Label>
      ) : null}
      {sign && radius >= AGENT_RADIUS_MIN.number ? (
        <Badge
          // A small row has its notes right above its agents.
          at={{ x: 0.68 * radius, y: (radius <= 16 ? 0.68 : -0.68) * radius }}
          sign={sign}
          tone={signTone}
          radius={Math.max(5, 0.4 * radius)}
        />
      ) : null}
      {interest !== undefined && props.hasLetter && radius >= AGENT_RADIUS_MIN.score ? (
        <InterestTag index={interest} at={{ x: -0.6 * radius, y: -0.72 * radius }} radius={8.7} />
      ) : null}
    </AgentShape>
  );
  const drawn =
    onAgent === undefined || radius < AGENT_RADIUS_MIN.press ? (
      <g pointerEvents="none">{shape}</g>
    ) : (
      <Control label={`${name}, ${state}`} onPress={() => onAgent(name)}>
        <circle className="cluster-touch" cx={at.x} cy={at.y} r={radius < 16 ? radius : 23} />
        {shape}
      </Control>
    );
  return interest === undefined ? drawn : <InterestColour index={interest}>{drawn}</InterestColour>;
}
