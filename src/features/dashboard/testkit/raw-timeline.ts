/** Compares an incident's timeline with what a test has seen for itself: its presses, the raw events and the clients' counts. */

import { expect } from "vitest";
import type { TrafficSecond } from "../../../analysis/cluster/traffic.ts";
import type { Incident, Timeline, TimelineBar } from "../../../analysis/incident/incident.ts";
import { nodeName, SECOND_US } from "../../../engine/base/index.ts";
import { type DomainEvent, eventsNamed } from "../../../engine/world/domain-log.ts";
import type { InputRecord } from "../../../engine/world/input.ts";

interface Raw {
  readonly inputs: readonly InputRecord[];
  readonly events: readonly DomainEvent[];
  readonly seconds: readonly TrafficSecond[];
}

/** For each kind of fault that only a press ends, whether this press does. */
const ENDS: Readonly<Record<string, (press: InputRecord["action"], target: string) => boolean>> = {
  crash_node: ({ kind, target }, node) => kind === "restart_node" && target === node,
  pause_node: ({ kind, target }, node) => /^(resume|crash)_node$/.test(kind) && target === node,
  set_inference_load: ({ kind }) => kind.endsWith("_inference_load"),
  change_handwriting: ({ kind }) => kind === "restore_handwriting",
  set_agent_behaviour: ({ kind, target }, agent) => kind === "set_agent_behaviour" && target === agent,
  partition: ({ kind }) => kind === "heal_all",
};

export function checkTimeline({ timeline, atUs, endUs }: Incident, whole: Raw, nowUs: number): void {
  const { bars, marks, fromS, toS, failed, seconds } = timeline as Timeline;
  const presses = whole.inputs.filter((one) => one.atUs >= atUs && one.atUs <= nowUs);
  const events = whole.events.filter((one) => one.atUs <= nowUs);

  const drawnUs = bars.flatMap(({ fromUs, steps }) => [fromUs, ...steps.map((one) => one.atUs)]);
  for (const press of presses) expect(drawnUs, `the press at ${press.atUs} is drawn`).toContain(press.atUs);
  for (const bar of bars) checkBar(bar, presses, events);

  const counted = whole.seconds.filter(({ atS }) => atS > fromS && atS <= toS && atS * SECOND_US <= nowUs);
  expect(failed).toBe(counted.reduce((sum, one) => sum + one.failed, 0));
  const failures = (some: readonly Pick<TrafficSecond, "atS" | "failed">[]) =>
    some.flatMap((one) => (one.failed > 0 ? `${one.atS}: ${one.failed}` : []));
  expect(failures(seconds)).toEqual(failures(counted));

  // The timeline ends within its last second, so both sides leave that out.
  const isInside = (us: number): boolean =>
    us >= atUs && us <= (endUs === null ? nowUs : (toS - 1) * SECOND_US);
  const timesOf = (...kinds: readonly string[]): readonly number[] =>
    marks.flatMap(({ kind, fromUs }) => (kinds.includes(kind) && isInside(fromUs) ? fromUs : []));
  const unique = (some: readonly { readonly atUs: number }[]): readonly number[] =>
    [...new Set(some.map((one) => one.atUs))].filter(isInside);
  // A limit that an agent writes without a vote is no change of a tuned value.
  const decided = eventsNamed(events, "variables.proposal_decided").map(({ data }) => data.proposal);
  const forced = whole.inputs.flatMap(({ action }) => (action.kind === "force" ? action.target : []));
  const changes = [
    ...eventsNamed(events, "variables.activated").filter(
      ({ data }) => decided.includes(data.proposal) || forced.includes(String(data.variable)),
    ),
    ...eventsNamed(events, "variables.rolled_back"),
  ];
  expect(timesOf("change", "rollback"), "changes").toEqual(unique(changes).toSorted((a, b) => a - b));
  const trials = eventsNamed(events, "tuning.trial_started").filter(
    ({ data }) => data.source === "live" && data.purpose !== "probation",
  );
  expect([...new Set(timesOf("trial", "check"))], "trials").toEqual(unique(trials));
}

function checkBar(bar: TimelineBar, presses: readonly InputRecord[], events: readonly DomainEvent[]): void {
  const { action, fromUs, toUs, steps, title } = bar;
  expect(presses.find((one) => one.atUs === fromUs)?.action).toEqual(action);
  const isEnd = ENDS[action.kind];
  const end = presses.find((one) => one.atUs > fromUs && isEnd?.(one.action, action.target));
  if (isEnd) expect(toUs, `the end of “${title}”`).toBe(end?.atUs ?? null);
  for (const { atUs, text } of steps) {
    const then = events.filter((one) => one.atUs === atUs);
    if (text.endsWith(" elected"))
      expect(
        eventsNamed(then, "raft.leader_elected").map(({ node }) => `${nodeName(node)} elected`),
      ).toContain(text);
    if (atUs !== null && / (restarted|returned)/.test(text) && !presses.some((one) => one.atUs === atUs))
      expect(then.map(({ name }) => name).join(), text).toMatch(/copy_started|child_restarted/);
  }
}
