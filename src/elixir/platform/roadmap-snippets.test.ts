// @module-tag slow
/** The roadmap's snippets in the console of the landing run. */

import { expect, test } from "vitest";
import { readTranscript } from "#analysis/console/transcript.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { ROADMAP_SNIPPETS } from "#worker/console/roadmap-snippets.ts";
import { bindNames, listFreeNames, PLATFORM_CODE_AT_US } from "../console/platform-code.ts";
import { Session } from "./testkit/session.ts";

const openLandingRun = (ms: number): Session =>
  new Session(DEFAULT_SCENARIO.id, DEFAULT_SCENARIO.preset, { seed: 42, checks: false }).wait(ms);

const notesOf = ({ run: { world } }: Session): readonly string[] =>
  readTranscript(world.nodes, world.nodes[0]).lines.flatMap(({ kind, text }) =>
    kind === "notice" ? text : [],
  );

test("a rejection gets a note with the measurement, which is not part of the run", () => {
  const session = openLandingRun(3_000);
  const events: string[] = [];
  session.run.onDomainEvent = ({ data }) => events.push(JSON.stringify(data));
  const answer = session.type(ROADMAP_SNIPPETS.consensus.text);
  expect(answer).toContain("outcome: :rejected");
  expect(events).not.toEqual([]);
  expect([answer, ...events].filter((text) => text.includes("The agents rejected"))).toEqual([]);
  expect(notesOf(session)).toEqual([
    "The agents rejected it, 0 for and 5 against. Reason: measured worse (mean validation loss 0.21 → 0.44).",
  ]);
}, 60_000);

test("at 6 s the three snippets run as the roadmap prints them, and the batch size becomes 128", () => {
  const session = openLandingRun(PLATFORM_CODE_AT_US / 1_000);
  const type = ({ text }: { text: string }): string => session.type(bindNames(text, listFreeNames(text)));
  expect(type(ROADMAP_SNIPPETS.consensus)).toMatch(/outcome: :accepted.*votes_against: 0, votes_for: 6/);
  expect(type(ROADMAP_SNIPPETS.discovery)).toMatch(/^\{:ok, %\{.*task_interval_ms/);
  expect(type(ROADMAP_SNIPPETS.events)).toBe(":ok");
  expect(session.type("MABEAM.Coordination.get_variable(:batch_size)")).toBe("{:ok, 128}");
  expect(notesOf(session)).toEqual([]);
}, 60_000);
