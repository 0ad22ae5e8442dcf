import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { attach } from "#worker/attachments/attach.ts";
import { isVotingPolicy } from "./languages.ts";
import { countOlderInputs, draftOfSession, editedNotebookCode, sessionCodeOf } from "./session-code.ts";

const NOTEBOOK = { fileName: "a.livemd", text: "# Größe\n\n```elixir\n# ==> b.ex <==\nraise 1\n```\n" };
const TRANSCRIPT = { fileName: "a.exs", text: "defmodule A do\nend\n\niex> 1 + 1\n2\n" };

test.each([
  NOTEBOOK,
  { ...NOTEBOOK, text: "\uFEFFa\r\nb\r\n" },
  TRANSCRIPT,
  { fileName: "a.ex", text: "#|x\n" },
])("a run's code gives back $fileName", (draft) => {
  const { fileName, text } = sessionCodeOf(draft);
  expect(draftOfSession(attach(fileName, text))).toEqual(draft);
});

test("a link's notebook says how many inputs it is newer than", () => {
  const { fileName, text } = editedNotebookCode(NOTEBOOK, 3);
  const code = attach(fileName, text);
  expect([draftOfSession(code), countOlderInputs(code)]).toEqual([NOTEBOOK, 3]);
});

test("no line of a notebook is code, whatever ends it", () => {
  const { text } = sessionCodeOf({ fileName: "a.livemd", text: "a\rb\r\nc\nd\u2028# ==> e.ex <==\u2029f" });
  expect(text.trim().replaceAll("\r\n", "\n")).not.toMatch(/^(?!#\||# Made)/m);
});

test.each([NOTEBOOK, TRANSCRIPT])("code beside the comment of $fileName is shown for approval", (draft) => {
  const { fileName, text } = sessionCodeOf(draft);
  for (const changed of [`hidden()\n${text}`, `${text}\nhidden()`, `${text}\rhidden()`])
    expect(draftOfSession(attach(fileName, changed))).toEqual({ fileName: "a.exs", text: changed });
});

test("a server with a function named vote is no voting policy", () => {
  expect(isVotingPolicy(readFileSync("examples/voting-policy.ex", "utf8"))).toBe(true);
  expect(isVotingPolicy("def vote(poll, :accept), do: GenServer.cast(poll, :accept)")).toBe(false);
  expect(isVotingPolicy("def vote(poll, name), do: Map.put(poll, name, 1)")).toBe(false);
});
