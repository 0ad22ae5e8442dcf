/** Slows the open run after the user's actions, for as long as the calling page is shown. */

import { useCallback, useEffect, useRef, useState } from "react";
import { findNewestUs, findResponse, type Incident, type Phase } from "#analysis/incident/incident.ts";
import type { EventPattern } from "#beam/world/domain-log.ts";
import type { InputRecord } from "#worker/protocol.ts";
import { runStore, uiStore } from "../../../../state/hooks.ts";
import type { RunState, RunStore } from "../../../../state/run-store.ts";
import { watchRun } from "../../../../state/run-store.ts";
import type { Session } from "../../../../state/session.ts";
import { useSession } from "../../../../state/session-context.tsx";
import { readText, writeText } from "../../../../state/storage/stored-text.ts";

export interface SlowMotionControls {
  readonly isWanted: boolean;
  readonly setWanted: (isWanted: boolean) => void;
  readonly skip: () => void;
  readonly replay: (atUs: number) => void;
}

export function useSlowMotion(): SlowMotionControls {
  const session = useSession();
  const slowMotion = useRef<SlowMotion>(null);
  const [isWanted, setIsWanted] = useState(isSlowMotionWanted);
  const wanted = useRef(isWanted);
  useEffect(() => {
    const controller = createSlowMotion({
      session,
      runStore,
      isAutomatic: () => wanted.current && !uiStore.getState().display.lock.includes("speed"),
    });
    slowMotion.current = controller;
    return controller.close;
  }, [session]);
  const skip = (): void => slowMotion.current?.skip();
  return {
    isWanted,
    skip,
    replay: useCallback((atUs) => void slowMotion.current?.replay(atUs), []),
    setWanted(next) {
      wanted.current = next;
      setIsWanted(next);
      keepSlowMotionWanted(next);
      if (!next) skip();
    },
  };
}

// Slows the run after an action, while its incident has something to watch: an election, the race of the trials, a vote or a
// rollback. The limit is the worker's own and not the run's speed, so no link, journal or reload keeps it.
//
// Invariant: it ends with the response, on Skip, when the user chooses a speed, and when the run goes elsewhere.

export interface SlowMotion {
  /** Goes back to just before the input at this time, and plays on in slow motion. */
  replay(atUs: number): Promise<void>;
  skip(): void;
  /** Ends it, and stops following the run. */
  close(): void;
}

export interface SlowMotionOptions {
  readonly session: Pick<Session, "transport">;
  readonly runStore: RunStore;
  /** Whether it begins by itself after the user's action. */
  readonly isAutomatic: () => boolean;
}

/** The speed of each phase, and the age of the incident up to which it is slowed. A surge or a leader's crash then takes about 10 s. */
const PACES: Readonly<Partial<Record<Phase, { readonly speed: number; readonly untilUs: number }>>> = {
  timeout: { speed: 0.15, untilUs: 1_500_000 },
  voting: { speed: 0.025, untilUs: 1_500_000 },
  detection: { speed: 0.8, untilUs: 3_500_000 },
  recovery: { speed: 0.15, untilUs: 1_000_000 },
  searching: { speed: 0.25, untilUs: 1_000_000 },
  racing: { speed: 0.2, untilUs: 3_500_000 },
};
/** A vote then takes about 3 s. One that stalls is slowed for no longer than `forUs`. */
const DECIDING = { speed: 0.04, forUs: 250_000 } as const;
const RUN_UP = { speed: 0.15, us: 50_000 } as const;

function paceOf(incident: Incident, nowUs: number): number | undefined {
  const { phase, cause } = incident;
  // Only after a fault is there anything to see before the trials, such as queues that fill.
  if (phase === null || (phase === "searching" && (cause.kind !== "action" || cause.role !== "fault")))
    return undefined;
  const pace = PACES[phase];
  return pace !== undefined && nowUs - findNewestUs(incident) < pace.untilUs ? pace.speed : undefined;
}

/** A vote or a rollback is over within a frame, so the worker has to slow down by itself at the event before it. */
function decidingEvent(incident: Incident): EventPattern | undefined {
  if (incident.phase === "watching") return { name: "tuning.trial_ended", data: { verdict: "harmful" } };
  if (incident.phase !== "searching" && incident.phase !== "racing") return undefined;
  return incident.dip || findResponse(incident, "decision")
    ? { name: "tuning.trial_ended", data: { purpose: "vote" } }
    : { name: "variables.proposal_opened", data: {} };
}

export function createSlowMotion({ session, runStore, isAutomatic }: SlowMotionOptions): SlowMotion {
  /** The time of the first input that is followed. Later ones continue its incident. */
  let inputUs: number | null = null;
  let decidingSinceUs: number | undefined;
  let sent = JSON.stringify([null, null]);
  const send = (speed: number | null, from?: EventPattern): void => {
    const command = JSON.stringify([speed, from]);
    if (command === sent) return;
    sent = command;
    void session.transport({ kind: "slow_motion", speed, ...(from && { from }) });
  };
  const end = (): void => {
    [inputUs, decidingSinceUs] = [null, undefined];
    send(null);
  };
  const follow = (incident: Incident, nowUs: number): void => {
    if (incident.phase === "deciding") decidingSinceUs ??= nowUs;
    const isDeciding = incident.phase === "deciding" && nowUs - (decidingSinceUs ?? 0) < DECIDING.forUs;
    const speed = isDeciding ? DECIDING.speed : paceOf(incident, nowUs);
    const awaited = decidingSinceUs === undefined ? decidingEvent(incident) : undefined;
    if (speed !== undefined) send(speed);
    else if (awaited !== undefined) send(DECIDING.speed, awaited);
    else end();
  };
  const stop = runStore.subscribe((state, before) => {
    const { run } = state.assigns;
    const givenUs = isAutomatic() ? newInput(state, before)?.atUs : undefined;
    if (givenUs !== undefined) [inputUs, decidingSinceUs] = [inputUs ?? givenUs, undefined];
    if (inputUs === null) return;
    const isLeft = run === undefined || state.opened !== before.opened || run.seekPercent !== null;
    if (isLeft || run.speed !== before.assigns.run?.speed || run.nowUs < inputUs - 2 * RUN_UP.us)
      return end();
    const { incident, nowUs } = run;
    if (incident == null || findNewestUs(incident) < inputUs)
      return nowUs <= inputUs ? send(RUN_UP.speed) : end();
    // The worker may have slowed down at an event that decided nothing, and then has to be told again.
    if (run.slowMotion === DECIDING.speed && before.assigns.run?.slowMotion === undefined) sent = "";
    follow(incident, nowUs);
  });
  return {
    async replay(atUs) {
      end();
      const us = Math.max(0, atUs - RUN_UP.us);
      const isCurrent = watchRun(runStore);
      await session.transport({ kind: "seek", us });
      await arrival(runStore, us);
      if (!isCurrent()) return;
      inputUs = atUs;
      send(RUN_UP.speed);
      await session.transport({ kind: "play" });
    },
    skip: end,
    close() {
      stop();
      end();
    },
  };
}

/** The input that was given just now. Those of a link or a journal are there from the first frame. */
function newInput(state: RunState, before: RunState): InputRecord | undefined {
  const [inputs, known] = [state.assigns.timeline?.inputs, before.assigns.timeline?.inputs];
  const [run, was] = [state.assigns.run, before.assigns.run];
  if (inputs === known || known === undefined || run?.seekPercent !== null || was?.seekPercent !== null)
    return undefined;
  return inputs?.findLast(
    ({ atUs }) => atUs >= was.nowUs && atUs <= run.nowUs + 1 && !known.some((one) => one.atUs === atUs),
  );
}

/** Resolves when a seek to `us` has ended, there or, if it was interrupted, before. */
function arrival(runStore: RunStore, us: number): Promise<void> {
  return new Promise((resolve) => {
    const check = ({ assigns: { run } }: RunState): void => {
      if (run !== undefined && (run.seekPercent !== null || run.nowUs > us)) return;
      stop();
      resolve();
    };
    const stop = runStore.subscribe(check);
    check(runStore.getState());
  });
}

const KEY = "mabeam.slow-motion";

/** The user's remembered choice; on unless it was turned off. */
function isSlowMotionWanted(): boolean {
  return readText(KEY) !== "off";
}

function keepSlowMotionWanted(isWanted: boolean): void {
  writeText(KEY, isWanted ? "on" : "off");
}
