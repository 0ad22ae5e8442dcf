/** Released links parse to what they showed, with their files. `e2e/storage/compatibility.spec.ts` opens them. */

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { migratePageId } from "#analysis/retired-pages.ts";
import { contentHashOf, referencesIn } from "#beam/world/attachments.ts";
import { CHAPTERS } from "#catalog/chapters.ts";
import { attachExample } from "#catalog/examples/texts.ts";
import { SCENARIOS } from "#catalog/scenarios.ts";
import { standingIn } from "#course/chapters/model/progress.ts";
import { readChapter } from "#course/chapters/model/read-chapter.ts";
import { findLesson } from "#course/migrations/model/migrate-lessons.ts";
import { readDeck } from "#course/migrations/ui/deck.ts";
import { readLinkFile } from "#dashboard/state/link-files.ts";
import { parseAddress, writeAddress } from "#dashboard/state/url-state.ts";
import { RELEASES, readReleased, releasedPath } from "#testing/testkit/released.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";
import { storedBytes } from "#worker/attachments/store.ts";
import { planOf } from "../run-plan.ts";
import { CHANGED_DEFAULTS, RETIRED_PARAMETERS, withProcessNames } from "./testkit/fields.ts";

const FALLBACK = { scenario: "none", seed: -1, lens: "none", untilUs: null, speed: null };
const parse = (link) =>
  parseAddress(
    link,
    SCENARIOS.map(({ id }) => id),
    FALLBACK,
  );

describe.each(RELEASES)("a link of release %s", (release) => {
  it.each(readReleased(release, "links.json"))("$name", ({ link, mustShow }) => {
    // A talk's link opens one of its slides.
    const { talk } = parse(link).address.course ?? {};
    const { address, problems } = parse(talk ? readDeck(talk.deck).value[talk.slide - 1].hash : link);
    const { scenario, seed, selection, inputs, lesson, parameters: set = {} } = mustShow;
    const lens = migratePageId(mustShow.lens);
    expect(problems).toEqual([]);
    expect(address.course?.lesson?.id).toBe(lesson?.id);
    if (lesson !== null) {
      const { guesses, run } = address.course.lesson;
      expect(guesses).toEqual(lesson.guesses);
      expect(parse(writeAddress(address)).address).toEqual(address);
      if (link.startsWith("#/run/"))
        expect(parse(run).address).toMatchObject({ scenario, seed, lens, inputs });
      return;
    }
    expect(address).toMatchObject({
      scenario,
      seed,
      lens,
      selection,
      inputs: withProcessNames(scenario, inputs),
    });
    expect(address.parameters ?? {}).toMatchObject(set);
    // A data set never travels in a link, and an unchanged example is only named.
    const { data: _, ...parameters } = address.parameters ?? {};
    const files = (address.files ?? []).map((file) => attachmentOf("file", readLinkFile(file)).reference);
    const carried = referencesIn(parameters).filter((one) => files.length > 0 || !attachExample(one));
    expect(files.map(contentHashOf)).toEqual(carried.map(contentHashOf));
  });
});

it.each([
  ["01-landing", "c27d7183", 0],
  ["02-combined", "c27d7183", 1],
  ["08-class", "c27d7183", 2],
  ["04-console", "c27d7183", 3],
  ["02-forced-rollback", "42dbeada", 0, 5_000_000],
  ["03-changed-interests", "290687c3", 0],
  ["01-landing-surge", "b7c025df", 4],
  ["02-learning-together", "b7c025df", 5],
])(
  "the link to journal %s of %s has the journal's parameters and time",
  async (name, release, index, atUs) => {
    const { address } = parse(readReleased(release, "links.json")[index].link);
    const { parameters, untilUs } = readReleased(release, `journals/${name}.journal.json`);
    const settings = Object.entries(address.parameters).map((setting) => setting.join("="));
    const plan = await planOf({
      positional: [address.scenario],
      values: new Map([["set", settings.join()]]),
      flags: new Set(),
    });
    const kept = Object.entries(parameters).filter(
      ([key]) =>
        !RETIRED_PARAMETERS.includes(key) && (key in address.parameters || !CHANGED_DEFAULTS.includes(key)),
    );
    expect([address.atUs, plan.value?.parameters]).toMatchObject([atUs ?? untilUs, Object.fromEntries(kept)]);
  },
);

it.each(RELEASES.flatMap((release) => readReleased(release, "surface.json").exampleReferences ?? []))(
  "a link that names %s finds its text",
  (reference) => {
    attachExample(reference);
    expect(storedBytes(reference)).toBeDefined();
  },
);

it.each(readReleased("44ec04b5f", "manual-programs/manual.json").links)(
  "the manual's link $shown",
  ({ shown, opens }) => {
    const { address, problems } = parse(shown);
    expect(problems).toEqual([]);
    if (opens.lesson === undefined) expect(address.scenario).toBe(opens.scenario);
    else expect(findLesson(address.course.lesson.id).id).toBe(opens.lesson);
  },
);

it("the lab links of c27d7183 name their lab, and a teacher's brings its file", () => {
  const [builtIn, own] = readReleased("c27d7183", "lab-links.json").map(({ link }) => parse(link));
  expect(builtIn).toMatchObject({ address: { labs: { id: "raft-election" } }, problems: [] });
  expect(own).toMatchObject({ address: { labs: { id: "bank" } }, problems: [] });
  expect(readLinkFile(own.address.labs.file)).toBe(
    readFileSync(releasedPath("c27d7183", "examples/own-lab.ts"), "utf8"),
  );
});

it.each(RELEASES.flatMap((release) => Object.entries(readReleased(release, "surface.json").chapters ?? {})))(
  "a link to any released section of the chapter %s leads to a section, and a reader who had finished it still has",
  async (chapter, sections) => {
    const entry = CHAPTERS.find(({ id }) => id === chapter);
    const { moved } = readChapter(entry.file, await entry.text()).value;
    const present = entry.sections.map(({ id }) => id);
    expect(present).toEqual(expect.arrayContaining(sections.map((id) => moved.get(id) ?? id)));
    const answers = Object.fromEntries(
      entry.sections.flatMap(({ predictions }) => predictions.map((id) => [id, null])),
    );
    const solved = entry.sections.flatMap(({ exercises }) => exercises);
    expect(standingIn(entry, { read: sections, answers, solved, code: {} }, () => true).isDone).toBe(true);
    for (const section of sections)
      expect(parse(`#/course/${chapter}/${section}`)).toMatchObject({
        address: { course: { chapter, section } },
        problems: [],
      });
  },
);

it.each(RELEASES.flatMap((release) => Object.entries(readReleased(release, "surface.json").goals ?? {})))(
  "the chapter %s keeps the ids under which its goals were recorded as met",
  (chapter, released) => {
    const { sections } = CHAPTERS.find(({ id }) => id === chapter);
    expect(sections.flatMap(({ goals = [] }) => goals)).toEqual(expect.arrayContaining(released));
  },
);
