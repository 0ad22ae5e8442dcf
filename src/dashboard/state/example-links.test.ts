// A link to an unchanged example names it, and the build has every text that such a link has ever named.
import { existsSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { EXAMPLE_REFERENCES } from "#catalog/examples/references.ts";
import { attachExample } from "#catalog/examples/texts.ts";
import { attach } from "#worker/attachments/attach.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";
import { isApproved } from "#worker/sandbox/approval.ts";
import { TEMPLATES } from "../tools/opening/templates.ts";
import { filesNotInLink, writeLinkFiles } from "./link-files.ts";

const textOf = (name: string): string =>
  readFileSync(existsSync(`examples/${name}`) ? `examples/${name}` : `examples/agents/${name}`, "utf8");

/** The references that links are known to have. Add to this file, and never remove from it. */
const LINKED = readFileSync("fixtures/example-references.txt", "utf8").trim().split("\n");

test.each(TEMPLATES)("today's text of $id has a reference", ({ id }) => {
  const { reference } = attachmentOf(id, textOf(id));
  expect(EXAMPLE_REFERENCES, "add it to src/catalog/examples/references.ts").toContain(reference);
  expect(LINKED, "add it to fixtures/example-references.txt").toContain(reference);
});

test.each(LINKED)("the build has the text of %s", (reference) => {
  const advice = `keep the former text as src/catalog/examples/former/${reference}.txt`;
  expect(attachExample(reference), advice).toBe(true);
});

test("only an unchanged example under its own name is left out of a link, and needs no approval", () => {
  const text = textOf("epidemic.ex");
  const describe = (code: string) => [
    writeLinkFiles({ code }).length,
    filesNotInLink({ code }),
    isApproved(code),
  ];
  expect(describe(attach("epidemic.ex", text))).toEqual([0, [], true]);
  expect(describe(attach("epidemic.ex", `${text}# changed\n`))).toEqual([1, [], false]);
  expect(describe(attach("epidemic.py", text))).toEqual([1, [], false]);
});
