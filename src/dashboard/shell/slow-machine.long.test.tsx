// @vitest-environment happy-dom
// A slow machine slows the run down. It tears no frame, and skips no part of the election.

import { fireEvent, screen } from "@testing-library/react";
import { expect, onTestFinished, test, vi } from "vitest";
import { cardText } from "#analysis/incident/card.ts";
import { incidentCards } from "#analysis/incident/cards.ts";
import { openLivePage } from "#testing/testkit/live-page.tsx";
import { runStore } from "../state/hooks.ts";

const textOf = (selector: string): string => document.querySelector(selector)?.textContent ?? "";

test("a crash is drawn in the frame that announces it, and the votes play in slow motion", async () => {
  // Each reading of the worker's clock takes 20 ms, and the page takes a second to answer a frame.
  const { worker, session, pass } = await openLivePage("platform", 1_500_000, { msPerReading: 20 });
  // On this clock, a view that kept its reading for a while would keep it for ever.
  const clock = vi.spyOn(performance, "now").mockReturnValue(0);
  onTestFinished(() => clock.mockRestore());
  await session.transport({ kind: "play" });
  await pass(5_000);
  await pass(1_000);
  expect(worker.run().nowUs).toBeLessThanOrEqual(2_000_000);

  const { leader } = worker.run();
  fireEvent.click(screen.getByRole("button", { name: "Crash the leader" }));
  worker.pass(1_000, false);
  const frames = [];
  while (frames.at(-1)?.phase !== "detection" && frames.length < 200) {
    await pass(1_000);
    const { run, overview } = runStore.getState().assigns;
    const { picture, figures } = overview.data;
    const { incident } = run;
    expect(picture.nowUs).toBe(run.nowUs);
    expect(picture.nodes.find(({ name }) => name === leader).status).toBe("down");
    expect(figures.health.word).not.toBe("Healthy");
    expect(textOf(".story-cards").replaceAll("\u00a0", " ")).toContain(cardText(incidentCards(incident)[1]));
    const votes = picture.votes.map(({ kind }) => kind);
    frames.push({ phase: incident.phase, ageUs: run.nowUs - incident.atUs, speed: run.slowMotion, votes });
  }
  expect(frames[0].ageUs).toBe(0);
  expect([...new Set(frames.map(({ phase }) => phase))]).toEqual(["timeout", "voting", "detection"]);
  const voting = frames.filter(({ votes, phase }) => votes.length > 0 && phase !== "detection");
  expect(new Set(voting.flatMap(({ votes }) => votes))).toEqual(new Set(["request", "granted"]));
  expect(new Set(voting.map(({ speed }) => speed))).toEqual(new Set([0.025]));
});
