/** A stretch of two recordings, with the words that say what happens in it. */

import type { Note } from "../../../../web/picture/cluster/wording.ts";
import { FRAME_US, type Frame, type Recording } from "../../replay/recording.ts";

/** The earlier stage first. */
export type Pair = readonly [Recording, Recording];

export interface State {
  readonly tone: "neutral" | "good" | "warning" | "bad";
  /** For the band under the clock. */
  readonly text: string;
  /** For the head of the stage's panel, if it differs. */
  readonly verdict?: string;
}

export interface Figure {
  readonly id: string;
  readonly label: string;
  readonly value: string;
  readonly detail: string;
  readonly tone: State["tone"];
}

export interface Scene {
  readonly fromUs: number;
  readonly untilUs: number;
  /** The fault, from which the clock counts. Null in a scene without one. */
  readonly event: { readonly atUs: number; readonly text: string } | null;
  stateOf(frame: Frame, recording: Recording): State;
  /** It follows the counts of agents and orphans. A scene without it counts only the agents. */
  figureOf?(frame: Frame, recording: Recording): Figure;
  /** By default, `withoutOrphans`. */
  pictureOf?(frame: Frame): Frame["picture"];
  /** Labels on a node, beside those that the picture always has. */
  notesOf?(frame: Frame, recording: Recording, node: number): readonly Note[];
}

export interface Band extends State {
  readonly fromUs: number;
  readonly untilUs: number;
}

export function bandsOf(scene: Scene, recording: Recording): readonly Band[] {
  const bands: Band[] = [];
  for (const frame of recording.frames) {
    const fromUs = frame.picture.nowUs;
    if (fromUs < scene.fromUs || fromUs >= scene.untilUs) continue;
    const state = scene.stateOf(frame, recording);
    const last = bands.at(-1)?.text === state.text ? bands.pop() : undefined;
    bands.push({ ...state, fromUs: last?.fromUs ?? fromUs, untilUs: fromUs + FRAME_US });
  }
  return bands;
}

const [CHARACTER_PX, PADDING_PX] = [6.9, 7];

/** The longest wording that fits whole, or none. The panel's head names the state when the clock is there. */
export function bandLabel({ text, verdict = text }: State, widthPx: number, linesMax: number): string {
  const length = Math.floor((widthPx - PADDING_PX) / CHARACTER_PX);
  const fits = (label: string): boolean => {
    const lines: string[] = [];
    for (const word of label.split(" ")) {
      const longer = `${lines.at(-1)} ${word}`;
      if (lines.length > 0 && longer.length <= length) lines[lines.length - 1] = longer;
      else lines.push(word);
    }
    return lines.length <= linesMax && lines.every((line) => line.length <= length);
  };
  return [text, verdict].find(fits) ?? "";
}

/** Agents that should run and have no process. */
export function deadIn({ picture }: Frame): number {
  return picture.agents.filter(({ status }) => status === "failed" || status === "starting").length;
}

export function orphansIn({ picture }: Frame): number {
  return picture.nodes.reduce((sum, { orphans }) => sum + orphans, 0);
}

/**
 * A figure counts the orphans, because a note on every node would hide what the scene is about. A node without a monitor
 * reports on no service, so none is marked.
 */
export function withoutOrphans({ picture, unmonitored }: Frame): Frame["picture"] {
  const nodes = picture.nodes.map((node) => ({
    ...node,
    orphans: 0,
    unhealthy: unmonitored.includes(node.name) ? [] : node.unhealthy,
  }));
  return { ...picture, nodes };
}

export function figuresOf(scene: Scene, frame: Frame, recording: Recording): readonly Figure[] {
  const { agents } = frame.picture;
  const [dead, blocked, orphans] = [deadIn(frame), frame.blocked.length, orphansIn(frame)];
  const working = agents.filter(({ status }) => status === "running").length - blocked;
  const idle = [dead > 0 && `${dead} dead`, blocked > 0 && `${blocked} blocked`].filter(Boolean).join(", ");
  const team: Figure = {
    id: "agents",
    label: "Agents working",
    value: `${working} / ${agents.length}`,
    detail: idle,
    tone: idle === "" ? "neutral" : "bad",
  };
  if (scene.figureOf === undefined) return [team];
  return [
    team,
    {
      id: "orphans",
      label: "Orphan processes",
      value: `${orphans}`,
      detail: orphans === 0 ? "all are supervised" : "without a supervisor",
      tone: orphans === 0 ? "neutral" : "warning",
    },
    scene.figureOf(frame, recording),
  ];
}
