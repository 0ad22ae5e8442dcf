// Every declared event has a sentence that uses only its declared fields. Events are found by the name of their
// catalogue (`export const …_EVENTS`), so a new feature is covered without a change here.

import { readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { PLATFORM_MESSAGES } from "#analysis/narration/english/index.ts";
import { LEVELS } from "#analysis/narration/level.ts";
import { isNarrated, tellEvent } from "#analysis/narration/narrate.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { Messages } from "#beam/world/messages.ts";
import type { Catalogue } from "#foundation/telemetry/index.ts";
import { scenarioFolders } from "../../tools/generate/scenario-folders.mjs";
import { PLATFORM_FEATURES } from "./generated/features.ts";
import { MANIFESTS } from "./generated/manifests.ts";
import { SCENARIO_LOADERS } from "./generated/scenario-loaders.ts";
import { findScenario } from "./scenarios.ts";

async function declaredIn(folder: string): Promise<Catalogue> {
  const declared = {};
  for (const file of readdirSync(folder, { recursive: true, encoding: "utf8" })) {
    if (!/(?<!\.test)\.ts$/.test(file)) continue;
    const path = resolve(folder, file);
    for (const [, name = ""] of readFileSync(path, "utf8").matchAll(/^export const (\w+_EVENTS) = \{/gm))
      Object.assign(declared, (await import(/* @vite-ignore */ path))[name]);
  }
  return declared;
}

/** A platform feature need not have a scenario. */
function messagesOfFeature(id: string | undefined): Messages["en"] {
  return PLATFORM_FEATURES.find((feature) => feature.id === id)?.messages;
}

const platform = Object.assign(
  {},
  ...(await Promise.all(
    ["beam/otp", "ml", "foundation", "mabeam"].map((folder) => declaredIn(`src/${folder}`)),
  )),
);
const features = await Promise.all(
  MANIFESTS.map(async ({ id, platformFeature }) => {
    const scenarios = (await SCENARIO_LOADERS[id]?.()) ?? [];
    const messages: Messages = {
      en: Object.assign(
        {},
        messagesOfFeature(platformFeature?.id),
        ...scenarios.map((one) => one.messages?.en),
      ),
    };
    return { id, messages, events: await declaredIn(`src/${scenarioFolders().get(id)}`) };
  }),
);
const declared: Catalogue = Object.assign({}, platform, ...features.map(({ events }) => events));

/** An event with a value in every declared field. */
function sampleOf(name: string): DomainEvent {
  const { measurements = [], metadata = [] } = declared[name] ?? {};
  const data = Object.fromEntries([
    ...measurements.map((key) => [key, 7]),
    ...metadata.map((key) => [key, `some_${key}`]),
  ]);
  return { atUs: 5, node: 2, seq: 9, name, data };
}

test("every event of OTP and the platform has a sentence, built in or from a feature that runs the service", () => {
  const known = Object.assign({}, PLATFORM_MESSAGES, ...features.map(({ messages }) => messages.en));
  expect(Object.keys(platform)).toContain("otp.child_restarted");
  expect(Object.keys(platform).filter((name) => !(name in known))).toEqual([]);
});

test("a scenario keeps its messages on another number of nodes", () => {
  const resized = findScenario("thousand-nodes", 8);
  expect(resized).toMatchObject({ ok: true, value: { nodes: 8, messages: { en: expect.anything() } } });
});

const builtIn: (typeof features)[number] = {
  id: "built in",
  messages: { en: PLATFORM_MESSAGES },
  events: {},
};

describe.each([builtIn, ...features])("$id", ({ messages, events }) => {
  const names = Object.keys(messages.en ?? {});

  test("has a sentence for each of its events, and none for an undeclared one", () => {
    expect(Object.keys(events).filter((name) => !names.includes(name))).toEqual([]);
    expect(names.filter((name) => !(name in declared))).toEqual([]);
  });

  test("fills every placeholder at every level", () => {
    for (const name of names) {
      for (const level of LEVELS) {
        const text = tellEvent(sampleOf(name), String, level, messages);
        expect(text, name).not.toMatch(level === "raw" ? /undefined|NaN/ : /\?|undefined|NaN|[{}[\]]/);
        expect(text.length, name).toBeGreaterThan(15);
      }
    }
  });

  test("narrates what is declared as important", () => {
    const important = names.filter((name) => declared[name]?.importance === 3);
    expect(important.filter((name) => !isNarrated(name, messages))).toEqual([]);
  });

  test("avoids jargon in a novice sentence", () => {
    for (const [name, message] of Object.entries(messages.en ?? {})) {
      if (typeof message === "string" || message.novice === undefined) continue;
      const novice = tellEvent(sampleOf(name), String, "novice", messages);
      expect(novice, name).not.toBe(tellEvent(sampleOf(name), String, "operator", messages));
      expect(novice, name).not.toMatch(/<n\d|quorum|incarnation|index|term /);
    }
  });
});
