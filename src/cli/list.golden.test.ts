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
    chapter: "raft",
    variantOf: "two-halves",
  });
  expect((await list("--json")).stdout).not.toContain('"topic":');
  expect(await list("zebra", "--json")).toEqual({ code: 1, stdout: "[]\n", stderr: "" });
});

const escaped = (text: string) => text.replace(/[^\w ]/g, "\\$&");
