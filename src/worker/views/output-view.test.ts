import { expect, test } from "vitest";
import { OUTPUT_EVENT } from "#elixir/index.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { createOutputView } from "./output-view.ts";

function setUp() {
  const run = openRun("platform", 1);
  const view = createOutputView();
  const print = (node: number, text: string): void => {
    const data = ["stdio", { bytes: Buffer.from(text).toString("latin1") }];
    run.domain.add({ atUs: 0, node, seq: 0, name: OUTPUT_EVENT, data });
  };
  return { domain: run.domain, print, shown: () => view.render(run, undefined as never, {}).text };
}

test("writes are joined into lines, each with its node", () => {
  const { print, shown } = setUp();
  print(0, "grö");
  print(0, "ße\nb\n");
  print(1, "c\n");
  expect(shown()).toBe("n1: größe\nn1: b\nn2: c");
});

test("another branch with as many events shows its own output", () => {
  const { domain, print, shown } = setUp();
  const fork = domain.capture();
  print(0, "first");
  expect(shown()).toBe("n1: first");
  domain.restore(fork);
  print(0, "second");
  expect(shown()).toBe("n1: second");
});
