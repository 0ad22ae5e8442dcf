/** The demo's script. Each step has a few scenes: one asks the visitor for an action, and the others wait for what it causes. */

import { isAccepted } from "../../../../analysis/tuning/vote-wording.ts";
import { SECOND_US } from "../../../../engine/base/index.ts";
import type { Action } from "../../../../host/protocol.ts";
import { differenceStore } from "../../../../web/compare/untuned-store.ts";
import { isKept, surgeOf } from "../story/decision-words.ts";
import { incidentMomentS } from "../telemetry/readings.ts";
import * as captions from "./captions.ts";
import { type Facts, isServing, newestInput } from "./facts.ts";

export interface Scene {
  readonly id: string;
  /** The index in `STEPS`. */
  readonly step: number;
  readonly caption: (facts: Facts, difference: string | null) => string;
  /** How long it waits for the visitor, or else the least time for reading it. */
  readonly seconds: number;
  /** Of the run; 0 pauses it. A change of speed ends slow motion. */
  readonly speed: number;
  /** Where the run goes first. */
  readonly startUs?: (facts: Facts) => number | undefined;
  /** By default the Overview. */
  readonly page?: "telemetry";
  /** The page's parameters. */
  readonly params?: Readonly<Record<string, unknown>>;
  /** Whether the visitor has done what it asks, or else whether what it tells has happened. */
  readonly isOver: (facts: Facts, sinceUs: number) => boolean;
  /** Present if it asks for something: the input that does it for the visitor, or the moment to go to. */
  readonly ask?: (facts: Facts) => Action | { readonly seekUs: number } | undefined;
  /** The run pauses as soon as it is over, because the next scene needs that moment. */
  readonly holds?: true;
  /** Its last caption is the step's result, which a visitor who skips ahead is shown too. */
  readonly endsOnResult?: true;
  /** A CSS selector for what a small screen scrolls to. While the scene asks for something, all else is dimmed. */
  readonly subject?: string;
}

const DIGIT = '.part-card[aria-label="Draw a digit"]';
const CLUSTER = '.part-card[aria-label="Cluster"]';
const SEARCH = '.part-card[aria-label="The search"]';
const CHART = ".learning-column > :first-child";

const BATCH_SIZE = "inference_batch_size";
/** The model then reads nearly all drawings. */
const TRAINED_SCORE = 0.92;
/** The agents find a cure within two seconds, which is too quick to watch. */
const RESCUE_SPEED = 0.25;
/** By then the first votes are on their way. */
const INTO_VOTE_US = 30_000;
/** The time that the queues get to empty after a change. */
const SETTLED_US = 2_000_000;
/** A proposal is refused while another on its variable is open, which lasts no longer than this. */
const VOTE_US = 300_000;
const WHOLE_RUN = { page: "telemetry", params: { range: "all" }, speed: 0 } as const;

const target = "network";
const isGiven =
  (kind: string): Scene["isOver"] =>
  ({ inputs }, sinceUs) =>
    (newestInput(inputs, kind)?.atUs ?? -1) >= sinceUs;

function midVoteUs({ episode }: Facts): number | undefined {
  if (episode?.vote == null) return undefined;
  const { openedUs, decided } = episode.vote;
  return openedUs + Math.min(INTO_VOTE_US, Math.floor(((decided?.atUs ?? Infinity) - openedUs) / 2));
}

function isProbationOver({ episode }: Facts): boolean {
  const vote = episode?.vote;
  return vote?.decided != null && (!isAccepted(vote) || isKept(vote) || vote.rolledBack !== null);
}

/** A moment in the main incident, before its cure, or the middle of a run without incidents. */
function incidentUs({ board, nowUs }: Facts): number {
  const atS = board ? incidentMomentS(board) : undefined;
  return Math.round(atS === undefined ? nowUs / 2 : atS * SECOND_US);
}

export const SCENES: readonly [Scene, ...Scene[]] = [
  {
    ...{ id: "draw", step: 0, caption: captions.drawCaption, seconds: 11, speed: 0.5, subject: DIGIT },
    isOver: isGiven("watch_prediction"),
    ask: ({ prediction }) => ({
      kind: "watch_prediction",
      target,
      request: JSON.stringify(prediction.inputs.examples[0]?.values),
    }),
  },
  {
    ...{ id: "answer", step: 0, caption: captions.answerCaption, seconds: 8, speed: 0.75, subject: DIGIT },
    isOver: ({ clients }) => (clients.servedScore ?? 0) >= TRAINED_SCORE,
  },
  {
    ...{ id: "propose", step: 1, caption: captions.proposeCaption, seconds: 10, speed: 0, subject: SEARCH },
    params: { variable: BATCH_SIZE },
    startUs: ({ isVoteOpen, nowUs }) => (isVoteOpen ? nowUs + VOTE_US : undefined),
    isOver: isGiven("propose"),
    ask: () => ({ kind: "propose", target: BATCH_SIZE, value: 16 }),
  },
  {
    ...{ id: "weigh", step: 1, caption: captions.weighCaption, seconds: 6, speed: 1, subject: CLUSTER },
    isOver: ({ episode }) => episode?.vote?.decided != null,
    holds: true,
  },
  {
    ...{ id: "contest", step: 1, caption: captions.contestCaption, seconds: 11, speed: 0, subject: CLUSTER },
    isOver: () => true,
  },
  {
    ...{ id: "surge", step: 2, caption: captions.surgeCaption, seconds: 10, speed: 0.75, subject: CLUSTER },
    isOver: ({ clients: { load } }) => load.perSecond >= surgeOf(load).perSecond,
    ask: ({ clients }) => ({ kind: "set_inference_load", target, requests: surgeOf(clients.load).perSecond }),
  },
  {
    ...{
      id: "overload",
      step: 2,
      caption: captions.overloadCaption,
      seconds: 6,
      speed: RESCUE_SPEED,
      subject: CLUSTER,
    },
    isOver: ({ episode }) => episode?.missed != null && episode.trial !== null,
    holds: true,
  },
  {
    ...{
      id: "trial",
      step: 2,
      caption: captions.trialCaption,
      seconds: 9,
      speed: RESCUE_SPEED,
      subject: CLUSTER,
    },
    isOver: ({ episode }) => episode?.vote != null,
    holds: true,
  },
  {
    ...{ id: "vote", step: 3, caption: captions.voteCaption, seconds: 11, speed: 0, subject: CLUSTER },
    startUs: midVoteUs,
    isOver: isGiven("crash_node"),
    ask: ({ leader }) => (leader === undefined ? undefined : { kind: "crash_node", target: leader }),
  },
  {
    ...{
      id: "election",
      step: 3,
      caption: captions.electionCaption,
      seconds: 7,
      speed: 0.75,
      subject: CLUSTER,
    },
    isOver: ({ episode, leader }) => leader !== undefined && episode?.vote?.state !== "open",
  },
  {
    ...{
      id: "decision",
      step: 3,
      caption: captions.decisionCaption,
      seconds: 8,
      speed: 0.75,
      subject: CLUSTER,
    },
    isOver: (facts) => facts.episode?.vote == null || isProbationOver(facts),
  },
  {
    ...{ id: "kept", step: 3, caption: captions.keptCaption, seconds: 6, speed: 0.75, subject: CLUSTER },
    isOver: (facts, sinceUs) =>
      facts.figures.running === facts.figures.agents &&
      isServing(facts) &&
      facts.nowUs - sinceUs >= SETTLED_US,
    holds: true,
    endsOnResult: true,
  },
  {
    ...{ id: "untuned", step: 3, caption: captions.untunedCaption, seconds: 8, speed: 0, subject: CHART },
    params: { variable: BATCH_SIZE, untuned: true },
    isOver: () => differenceStore.getState() !== null,
  },
  {
    ...{ id: "force", step: 4, caption: captions.forceCaption, seconds: 10, speed: 0, subject: SEARCH },
    params: { variable: BATCH_SIZE },
    isOver: isGiven("force"),
    ask: () => ({ kind: "force", target: BATCH_SIZE, value: 1 }),
  },
  {
    ...{
      id: "harm",
      step: 4,
      caption: captions.harmCaption,
      seconds: 6,
      speed: 0.5,
      subject: CLUSTER,
    },
    isOver: isProbationOver,
  },
  {
    ...{ id: "undone", step: 4, caption: captions.undoneCaption, seconds: 8, speed: 0.75, subject: CLUSTER },
    isOver: (facts, sinceUs) => isServing(facts) && facts.nowUs - sinceUs >= SETTLED_US,
    holds: true,
    endsOnResult: true,
  },
  {
    ...{ id: "rewind", step: 5, caption: captions.rewindCaption, seconds: 11, ...WHOLE_RUN },
    isOver: ({ nowUs }, sinceUs) => nowUs < sinceUs,
    ask: (facts) => ({ seekUs: incidentUs(facts) }),
  },
  { id: "end", step: 5, caption: captions.endCaption, seconds: 0, ...WHOLE_RUN, isOver: () => true },
];
