// The Agents page of Learning together on a real run: its sentences before, during and after sharing, and after a rewind.
// @vitest-environment happy-dom

import { fireEvent, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { runStore } from "#dashboard/state/hooks.ts";
import { openLivePage } from "#testing/testkit/live-page.tsx";

const cards = () =>
  [...screen.getByRole("list", { name: "What sharing does" }).children].map(({ textContent }) =>
    textContent.trim(),
  );
const assigns = () => runStore.getState().assigns.agents;
const percentsIn = (text) => [...text.matchAll(/([\d.]+)%/g)].map(([, percent]) => Number(percent));

test("the cards, the curve and the answers follow the run", { timeout: 600_000 }, async () => {
  const { seek, pass, run } = await openLivePage("learning-together", 3_000_000, { msPerReading: 0.05 });
  const settle = async () => {
    for (let i = 0; i < 4; i++) await pass(100);
  };
  const press = async (name) => {
    fireEvent.click(screen.getByRole("button", { name }));
    await settle();
  };
  const at = async (seconds) => {
    await seek(seconds * 1_000_000);
    await settle();
    return cards();
  };
  const before = await at(3);
  expect(before).toEqual([
    expect.stringMatching(/^Alone, an agent reads (2[89]|30)\.\d%/),
    expect.stringMatching(/do not share/),
  ]);
  expect(document.body.textContent).not.toContain("learnt from others");

  // A seven, which agents 5, 7 and 8 train on.
  const hash = run().world.hash();
  await press("Draw a digit");
  const strokes = [...Array(2).fill("ArrowLeft"), " ", ...Array(4).fill("ArrowRight"), ..."DDLDDLDD"];
  for (const key of [...strokes, "Enter"])
    fireEvent.keyDown(screen.getByRole("application"), {
      key: { D: "ArrowDown", L: "ArrowLeft" }[key] ?? key,
    });
  await settle();
  const sevens = () =>
    Object.entries(assigns().together.answers).flatMap(([agent, digit]) => (digit === 7 ? agent : []));
  expect(sevens().sort()).toEqual(["agent_05", "agent_07", "agent_08"]);
  expect(run().world.hash()).toBe(hash);

  await press("Start sharing");
  expect((await at(3.2)).slice(1)).toEqual([
    expect.stringMatching(/agents share models/),
    expect.stringMatching(/little or nothing/),
  ]);
  const [alone, , together] = (await at(12)).map((card) => percentsIn(card)[0]);
  expect([alone <= 30.5, together > 80]).toEqual([true, true]);
  expect(sevens().length).toBeGreaterThan(7);
  expect(screen.getByRole("status", { name: "Answers" }).textContent).toBe(
    `${sevens().length} of 10 agents read a 7.`,
  );
  expect(assigns().curve.references.alone.at(-1)).toEqual([12, expect.closeTo(alone / 100, 2)]);

  await press("Stop sharing");
  const stopped = await at(14);
  expect(stopped[0]).toMatch(/^An agent that never shares/);
  expect(percentsIn(stopped[2])).toEqual([together, expect.toSatisfy((now) => now < together - 10)]);

  await press("Start sharing");
  expect((await at(16))[2]).toMatch(/^Now an agent reads [89]/);
  expect(assigns().curve.marks.map(({ atS }) => Math.round(atS))).toEqual([3, 12, 14]);
  await press("Kill an agent");
  expect((await at(17))[1]).toMatch(/^agent_01 resumed from its checkpoint.* 1[45]\d training tasks/);

  expect(await at(14)).toEqual(stopped);
  expect(await at(3)).toEqual(before);
  expect(assigns().curve).toEqual({ label: "alone" });
});
