/** The demo's script. Each step has a few scenes: one asks the visitor for an action, and the others show what it causes. */

import { findResponse } from "#analysis/incident/incident.ts";
import { DAY } from "#analysis/variants/day.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { Action } from "#worker/protocol.ts";
import type { PageId } from "../../../state/navigation/index.ts";
import type { Params } from "../../../state/ui-store.ts";
import type { CAPTIONS } from "./captions.ts";
import { type Facts, isRescued, newestInput } from "./facts.ts";

/** What can fill the screen, and the page that has it. subjects.css hides the rest of that page. */
export const SUBJECT_PAGES = {
  digit: "overview",
  cluster: "overview",
  chart: "overview",
  tuning: "tuning",
  team: "agents",
  tree: "supervision",
  names: "ownership",
  ballots: "coordination",
  log: "decision-log",
  rows: "telemetry",
  flaw: "roadmap",
} as const satisfies Readonly<Record<string, PageId>>;

interface Ask {
  /** Of the button beside the caption. */
  readonly label: string;
  /** The input that does it, or the moment to go to. */
  readonly action: (facts: Facts) => Action | { readonly seekUs: number } | null | undefined;
}

export interface Scene {
  readonly id: keyof typeof CAPTIONS;
  /** The index in `STEPS`. */
  readonly step: number;
  /** The run that it plays on, if that is not the landing run. */
  readonly run?: "together" | "day";
  readonly subject: keyof typeof SUBJECT_PAGES;
  /** Whether the page's three cards are shown above the subject. */
  readonly hasCards?: true;
  /** How long it waits for the visitor, or else the least time for reading it. */
  readonly seconds: number;
  /** Of the run; 0 pauses it. A change of speed ends slow motion. */
  readonly speed: number;
  /** Where the run goes first. */
  readonly startUs?: (facts: Facts) => number | undefined;
  /** The page's parameters. */
  readonly params?: (facts: Facts) => Params;
  /** Whether the visitor has done what it asks, or else whether what it tells has happened. By default it waits for nothing. */
  readonly isOver?: (facts: Facts, sinceUs: number) => boolean;
  readonly ask?: Ask;
  /** The action of the scene before, if the cluster has refused it and would take it now. It is repeated once. */
  readonly retry?: (facts: Facts) => Action | undefined;
  /** The run pauses as soon as it is over, because the next scene needs that moment. */
  readonly holds?: true;
  /** It ends on the step's result, which a visitor who skips ahead is shown too. */
  readonly endsOnResult?: true;
  /** The run's story is complete, and the visitor may go to any moment of it. */
  readonly looksBack?: true;
}

export const PROPOSAL = { kind: "propose", target: "inference_batch_size", value: 16 } as const;
/** The model then reads nearly all drawings. */
const TRAINED_SCORE = 0.92;
/** The agents find a cure within two seconds, which is too quick to watch. */
const RESCUE_SPEED = 0.3;
/** By then the first ballots are on their way, and too few have arrived to decide the vote. */
const INTO_VOTE_US = 15_000;
/** The surge goes on for this long after the cure, so that the chart shows the cure beside the overload. */
const SETTLED_US = 5_000_000;
/** The chart shows the quiet traffic for this long between the two surges, and as much of the second. */
const CALM_US = 3_000_000;
/** A proposal is refused while another on its variable is open, which lasts no longer than this. */
const VOTE_US = 300_000;
/** By then the cluster's capacity has been measured without the rejected value. */
const AFTER_TRIAL_US = 1_500_000;

/** The day then takes eight seconds, which is about as fast as a desktop can compute it. */
const DAY_SPEED = 10;
export const DAY_END_US = DAY.seconds * SECOND_US;

const isGiven =
  (kind: string) =>
  ({ inputs, nowUs }: Facts, sinceUs: number): boolean => {
    const atUs = newestInput(inputs, kind)?.atUs ?? -1;
    // Until the input has taken effect, the incident is still that of the step before.
    return atUs >= sinceUs && atUs <= nowUs;
  };

function midVoteUs({ decision }: Facts): number | undefined {
  if (decision === undefined) return undefined;
  const { openedUs, atUs } = decision;
  return openedUs + Math.min(INTO_VOTE_US, Math.floor(((atUs ?? Infinity) - openedUs) / 2));
}

function sendSample({ prediction }: Facts): Action {
  return {
    kind: "watch_prediction",
    target: "network",
    request: JSON.stringify(prediction?.inputs.examples[0]?.values),
  };
}

const hasAllAgents = ({ figures }: Facts): boolean => figures.running === figures.agents;

/** The agents' routine search may open a vote just as the surge begins, which is no response to it. */
const hasVoteOnCure = ({ decision, incident }: Facts): boolean =>
  decision !== undefined && Boolean(incident?.impact?.harmedSeconds);

export const SCENES: readonly [Scene, ...Scene[]] = [
  {
    ...{ id: "alone", step: 0, run: "together", subject: "team", hasCards: true, seconds: 7, speed: 0 },
    ask: { label: "Start sharing", action: () => ({ kind: "start_sharing", target: "network" }) },
    isOver: isGiven("start_sharing"),
  },
  { id: "team", step: 0, run: "together", subject: "team", hasCards: true, seconds: 8, speed: 1.5 },
  {
    ...{ id: "draw", step: 1, subject: "digit", seconds: 10, speed: 0.75 },
    ask: { label: "Draw for me", action: sendSample },
    isOver: isGiven("watch_prediction"),
  },
  {
    ...{ id: "answer", step: 1, subject: "digit", seconds: 7, speed: 1, endsOnResult: true },
    isOver: ({ clients }) => (clients?.servedScore ?? 0) >= TRAINED_SCORE,
  },
  {
    ...{ id: "kill", step: 2, subject: "cluster", seconds: 6, speed: 0 },
    ask: { label: "Kill an agent", action: ({ offers }) => offers.kill.action },
    isOver: isGiven("kill_process"),
  },
  {
    ...{ id: "supervisor", step: 2, subject: "tree", hasCards: true, seconds: 8, speed: 0.25 },
    isOver: (facts) => facts.restart?.atUs != null && hasAllAgents(facts),
  },
  {
    ...{ id: "registry", step: 2, subject: "names", hasCards: true, seconds: 6, speed: 0 },
    params: ({ restart }) => ({ name: restart?.process }),
  },
  // Like those around it, it is paused, because a proposal that comes a few seconds later can be vetoed instead of contested.
  { id: "roadmap", step: 2, subject: "flaw", seconds: 7, speed: 0, params: () => ({ step: "supervision" }) },
  {
    ...{ id: "propose", step: 3, subject: "cluster", seconds: 6, speed: 0 },
    startUs: ({ isVoteOpen, nowUs }) => (isVoteOpen ? nowUs + VOTE_US : undefined),
    ask: { label: `Propose ${PROPOSAL.value}`, action: () => PROPOSAL },
    isOver: isGiven("propose"),
  },
  {
    ...{ id: "weigh", step: 3, subject: "cluster", seconds: 5, speed: 1, holds: true },
    // The agents may have opened a vote on the same variable at that very moment.
    retry: ({ incident, isVoteOpen }) =>
      incident && findResponse(incident, "refusal") && !isVoteOpen ? PROPOSAL : undefined,
    isOver: ({ decision }) => decision?.atUs != null,
  },
  {
    ...{ id: "contest", step: 3, subject: "ballots", seconds: 8, speed: 0 },
    params: ({ decision }) => ({ proposal: decision?.proposal }),
  },
  {
    ...{ id: "surge", step: 4, subject: "cluster", seconds: 5, speed: 0.5 },
    startUs: ({ decision, nowUs }) => Math.max(nowUs, (decision?.atUs ?? 0) + AFTER_TRIAL_US),
    ask: { label: "10× traffic", action: ({ offers }) => offers.traffic?.action },
    isOver: ({ offers }) => offers.traffic?.isReverse === true,
  },
  {
    ...{
      id: "overload",
      step: 4,
      subject: "cluster",
      hasCards: true,
      seconds: 6,
      speed: RESCUE_SPEED,
      holds: true,
    },
    isOver: (facts) => facts.incident?.phase === "racing" || hasVoteOnCure(facts),
  },
  {
    ...{
      id: "trial",
      step: 4,
      subject: "cluster",
      hasCards: true,
      seconds: 7,
      speed: RESCUE_SPEED,
      holds: true,
    },
    isOver: hasVoteOnCure,
  },
  {
    ...{ id: "vote", step: 5, subject: "cluster", seconds: 6, speed: 0 },
    startUs: midVoteUs,
    ask: {
      label: "Crash the leader",
      action: ({ leader }) => (leader === undefined ? undefined : { kind: "crash_node", target: leader }),
    },
    isOver: isGiven("crash_node"),
  },
  {
    ...{ id: "election", step: 5, subject: "cluster", seconds: 6, speed: RESCUE_SPEED, holds: true },
    isOver: ({ decision, leader }) => leader !== undefined && decision?.outcome !== "open",
  },
  { id: "log", step: 5, subject: "log", hasCards: true, seconds: 7, speed: 0 },
  {
    ...{ id: "recovery", step: 6, subject: "chart", seconds: 8, speed: 1, holds: true, endsOnResult: true },
    isOver: (facts, sinceUs) =>
      facts.incident?.status === "fixed" &&
      isRescued(facts) &&
      hasAllAgents(facts) &&
      facts.nowUs - sinceUs >= SETTLED_US,
  },
  {
    ...{ id: "reason", step: 6, subject: "ballots", seconds: 7, speed: 0 },
    params: ({ decision }) => ({ proposal: decision?.proposal }),
  },
  {
    id: "calm",
    step: 6,
    subject: "chart",
    seconds: 3,
    speed: 0,
    ask: { label: "End the surge", action: ({ offers }) => offers.traffic?.action },
    isOver: ({ offers }) => offers.traffic?.isReverse !== true,
  },
  {
    id: "again",
    step: 6,
    subject: "chart",
    seconds: 6,
    speed: 0,
    startUs: ({ nowUs }) => nowUs + CALM_US,
    ask: { label: "10× traffic", action: ({ offers }) => offers.traffic?.action },
    isOver: ({ offers }) => offers.traffic?.isReverse === true,
  },
  {
    id: "reflex",
    step: 6,
    subject: "chart",
    seconds: 5,
    speed: 1,
    holds: true,
    endsOnResult: true,
    isOver: ({ nowUs }, sinceUs) => nowUs - sinceUs >= CALM_US,
  },
  {
    ...{ id: "rewind", step: 7, subject: "rows", seconds: 6, speed: 0, looksBack: true },
    params: () => ({ range: "all" }),
    ask: {
      label: "Rewind",
      action: ({ incident, nowUs }) => ({ seekUs: incident?.impact?.worstUs ?? Math.round(nowUs / 2) }),
    },
    isOver: ({ nowUs }, sinceUs) => nowUs < sinceUs,
  },
  { id: "past", step: 7, subject: "cluster", seconds: 5, speed: 0, looksBack: true },
  {
    ...{ id: "day", step: 8, run: "day", subject: "tuning", seconds: 8, speed: DAY_SPEED },
    ...{ holds: true, looksBack: true },
    isOver: ({ nowUs }) => nowUs >= DAY_END_US,
  },
  // After a skip, or on a slow device, the day goes on to its end in this scene.
  { id: "end", step: 8, run: "day", subject: "tuning", seconds: 0, speed: DAY_SPEED, looksBack: true },
];
