// Each slide of the tour, drawn from real runs, shows under its spotlight what its caption says.
// @vitest-environment happy-dom

import { readFileSync } from "node:fs";
import { cleanup, render } from "@testing-library/react";
import { afterEach, beforeAll, expect, test } from "vitest";
import { ensure } from "../../../../engine/base/index.ts";
import { platform } from "../../../dashboard/index.ts";
import { record } from "../../replay/record.ts";
import { recordingJobsOf } from "../replay/pair-order.ts";
import type { Pair } from "../replay/scene.ts";
import { StagePair } from "../replay/stage-pair.tsx";
import { useClock } from "../replay/use-clock.ts";
import { CLUSTER_SLIDES, type Slide, tourOrder } from "./slides.ts";

let pair: Pair;
beforeAll(() => {
  const digits = new Uint8Array(readFileSync("src/platform/mabeam/learning/data/digits.bin"));
  pair = recordingJobsOf(tourOrder(42)).map((job) =>
    record(job, { scenario: platform, resources: { digits } }),
  ) as never;
});
afterEach(cleanup);

function Shown({ scene }: Pick<Slide, "scene">) {
  return <StagePair stages={[0, 4]} pair={pair} scene={scene} clock={useClock(scene)} />;
}

/** The caption, and for each stage the text in the spotlight and that of the whole panel. */
function show(place: number) {
  const { caption, scene, spots } = ensure(CLUSTER_SLIDES[place], "no such slide").of(pair);
  const { container } = render(<Shown scene={scene} />);
  const panels = [...container.querySelectorAll(".replay-panel")];
  for (const panel of panels) expect(panel.querySelectorAll("[data-node]")).toHaveLength(5);
  for (const spot of spots) expect(container.querySelector(spot), spot).not.toBeNull();
  const lit = spots.flatMap((spot) => [...container.querySelectorAll(spot)]);
  const [before, after] = panels.map((panel) => ({
    lit: lit.flatMap((one) => (panel.contains(one) ? one.textContent : [])).join(" "),
    all: panel.textContent,
  }));
  return { caption, before, after };
}

test("at rest, only stage 0 has orphans", () => {
  const { caption, before, after } = show(0);
  const [, orphans] =
    /^5 nodes and 10 .* stage 0, (\d+) of \d+ processes are orphans.* stage 4, none is/.exec(caption) ?? [];
  expect(before?.lit).toContain(`Orphan processes${orphans} without`);
  expect(after?.lit).toContain("Orphan processes0 ");
});

test("only the legacy registry gives one name to two processes", () => {
  const { caption, before, after } = show(1);
  expect(caption).toMatch(/on n1 .* stage 0, both got the name. At stage 4, the second was refused/);
  expect(before?.lit).toMatch(/^n1.*Owners of the name2/);
  expect(after?.lit).toMatch(/^n1.*Owners of the name1/);
});

test("a killed monitor stays dead only at stage 0", () => {
  const { caption, before, after } = show(2);
  expect(caption).toMatch(
    /of n3 .* stage 0, nobody restarts it. At stage 4, its supervisor restarts it in \d+\sµs/,
  );
  expect(before?.lit).toMatch(/^n3.*Health monitors4 \/ 5/);
  expect(before?.all).toContain("monitor dead");
  expect(after?.lit).toMatch(/^n3.*Health monitors5 \/ 5/);
});

test("a hung server blocks its callers only at stage 0", () => {
  const { caption, before, after } = show(3);
  expect(caption).toMatch(/of n4 hangs. At stage 0, its 2 agents wait .* stage 4, .* train on/);
  expect(before?.lit).toMatch(/^n4.*8 \/ 10 2 blocked/);
  expect(after?.lit).toMatch(/^n4.*10 \/ 10/);
  const [slowed, steady] = [before, after].map((side) =>
    Number(/tasks done(\d+)/.exec(side?.all ?? "")?.[1]),
  );
  expect(slowed).toBeLessThan(Number(steady));
});

test("the agents of the crashed leader come back only at stage 4", () => {
  const { caption, before, after } = show(4);
  const said =
    /^(n\d) crashes with 2 agents.* stage 0 they stay dead.* restart on (n\d) and (n\d) within (.*)\.$/;
  const [, victim, first, second, time] = said.exec(caption) ?? [];
  expect(before?.lit).toMatch(new RegExp(`^${victim} crashed.*8 / 10 2 dead`));
  expect(after?.lit).toMatch(new RegExp(`^${victim} crashed.*10 / 10.*${first}.*${second}`));
  expect(after?.all).toContain(`Recovered in ${time}`);
});
