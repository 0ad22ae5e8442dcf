// @vitest-environment happy-dom
// The pages describe one fault alike. One landing run is cut in two, and then loses its majority.

import { act } from "@testing-library/react";
import { expect, test } from "vitest";
import { tellEvent } from "../../../analysis/narration/narrate.ts";
import { openLivePage } from "../../../dev/testkit/live-page.tsx";
import { uiStore } from "../../../web/state/hooks.ts";

const textOf = (selector: string): string =>
  (document.querySelector(selector)?.textContent ?? "").replaceAll("\u00a0", " ");

const toneOf = (selector: string) => document.querySelector(selector)?.getAttribute("data-tone");

const banner = () => ({ tone: toneOf(".topic-bar"), text: textOf(".topic-outcome") });

test("a partition and a lost quorum read alike on every page", async () => {
  const { session, seek, pass, run } = await openLivePage("platform", 1_500_000);
  const open = async (lens): Promise<void> => {
    act(() => uiStore.setState({ lens }));
    for (let step = 0; step < 3; step++) await pass(100);
  };
  await session.act({ kind: "partition", target: "network", group: ["n1", "n2"] });
  await seek(6_500_000);

  expect(textOf(".headline-outcome")).toMatch(/n1 and n2 are cut off.* 4 agents restarted/);
  expect(toneOf(".headline-outcome")).toBe("warning");
  for (const page of ["cluster", "agents", "coordination"]) {
    await open(page);
    expect(banner(), page).toEqual({
      tone: "warning",
      text: expect.stringMatching(/^n1 and n2 are cut off\. /),
    });
  }

  await open("services");
  expect(textOf(".health-alerts")).toContain("No Raft leader: cluster, as seen by n1 and n2 (cut off)");

  await open("supervision");
  expect(banner().text).toMatch(/The distributed supervisor restarted 4 processes on n\d.* at \d\.\d\d s\./);

  await open("consensus");
  expect(textOf(".term-strip")).toMatch(/no heartbeat \d+ ms/);
  const elected = run()
    .domain.withArchive()
    .findLast(({ name }) => name === "raft.leader_elected");
  expect(tellEvent(elected, String, "operator")).toMatch(/after \d+ ms without a heartbeat\.$/);
  expect(textOf("main")).not.toMatch(/ms without a leader|no leader \d/);

  await session.act({ kind: "crash_node", target: "n3" });
  await seek(6_600_000);
  await open("agents");
  expect(banner()).toEqual({
    tone: "bad",
    text: expect.stringMatching(/^No quorum: .* agents have failed\./),
  });
  await open("coordination");
  expect(banner()).toEqual({
    tone: "bad",
    text: expect.stringMatching(/^No quorum: .*No proposal can be decided/),
  });
});
