import { expect, test } from "vitest";
import { attachText, readResources } from "#api/node/resources.ts";
import { INPUT_LIMITS } from "#beam/base/index.ts";
import { journalOf, parseJournal } from "#beam/world/journal.ts";
import { World } from "#beam/world/world.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { attachmentOf } from "./reference.ts";

function journalWith(text: string) {
  const options = optionsFor("supervision-basics", 1);
  const spec = { name: "notes", title: "Notes", initial: "", file: { accept: ".txt" } };
  const scenario = { ...options.scenario, parameters: [...options.scenario.parameters, spec] };
  const reference = attachText("notes.txt", text);
  const parameters = { ...options.parameters, notes: reference };
  const world = new World({
    ...options,
    scenario,
    parameters,
    resources: readResources(scenario, parameters),
  });
  const file = JSON.stringify(journalOf(world), null, 2);
  return { reference, file, parsed: parseJournal(file, ALL_ACTIONS) };
}

test("a reference is the file's name, made safe for links, and the SHA-256 of its text", () => {
  expect(attachmentOf("C:\\My data\\a b;c.csv", "abc").reference).toBe(
    "a_b_c.csv@ba7816bf8f01cfea414140de5dae2223",
  );
  expect(attachmentOf("a", "\uFEFFabc").reference).toBe(attachmentOf("a", "abc").reference);
});

test("a journal embeds a file and gives it back unchanged", () => {
  const text = 'größe;"naïve"\r\n1,5;日本\n';
  const { reference, parsed } = journalWith(text);
  expect(parsed.ok && parsed.value.attachments).toEqual({ [reference]: text });
});

test("a file that would take the journal over its limit, also by escapes, leaves only its hash", () => {
  const { reference, file, parsed } = journalWith('"'.repeat(INPUT_LIMITS.bytes / 2));
  expect(file.length).toBeLessThan(1_000);
  expect(parsed.ok && parsed.value.parameters["notes"]).toBe(reference);
});

test("malformed attachments are refused by name", () => {
  const file = JSON.stringify({ ...JSON.parse(journalWith("a").file), attachments: { "../x": "a" } });
  expect(parseJournal(file, ALL_ACTIONS)).toMatchObject({ error: expect.stringContaining("attachments") });
});
