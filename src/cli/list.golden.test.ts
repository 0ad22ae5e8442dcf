import { expect, test } from "vitest";
import { SUMMARIES } from "#catalog/summaries.ts";
import { captureOutput } from "#testing/testkit/capture-output.ts";
import { listCommand } from "./list.ts";

const list = (...args: string[]) => captureOutput(() => listCommand.run(args));

test("list prints every scenario, and searches by several words", async () => {
  const { stdout } = await list();
  for (const { title, summary, variantOf } of SUMMARIES) {
    const line = variantOf === undefined ? title : `${title} (variant of ${variantOf})`;
    expect(stdout).toMatch(new RegExp(`${escaped(line)}\\n +${escaped(summary)}`));
  }
  expect(JSON.parse((await list("circuit", "breaker", "--json")).stdout)[0].id).toBe("fail-fast");
  expect(JSON.parse((await list("flapping", "--json")).stdout)[0]).toMatchObject({
    id: "flapping-link",
    topic: "Raft consensus",
    chapter: "raft",
    variantOf: "two-halves",
  });
  expect(await list("zebra", "--json")).toEqual({ code: 1, stdout: "[]\n", stderr: "" });
});

test("a program that selects by a released topic gets the same scenarios", async () => {
  const entriesOf = async (...words: string[]): Promise<{ id: string; topic: string }[]> =>
    JSON.parse((await list(...words, "--json")).stdout);
  const counts: Record<string, number> = {};
  for (const { topic } of await entriesOf()) counts[topic] = (counts[topic] ?? 0) + 1;
  expect(counts).toMatchObject({
    "Agent coordination": 7,
    "Auctions and markets": 4,
    "Bring your own": 4,
    "Distributed systems": 6,
    "Load and resilience": 4,
    "Monitoring and alerts": 2,
    "Multi-agent ML": 7,
    "OTP and supervision": 8,
    Operations: 4,
    "Raft consensus": 11,
    "Training to serving": 5,
  });
  expect((await entriesOf("operations")).map(({ id }) => id)).toEqual(
    expect.arrayContaining(["edge", "kubernetes", "multi-region", "security"]),
  );
});

const escaped = (text: string) => text.replace(/[^\w ]/g, "\\$&");
