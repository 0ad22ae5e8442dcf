// @vitest-environment happy-dom
// A page has an incident's cards, or says only what is wrong now.

import { act, fireEvent, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { tellEvent } from "#analysis/narration/narrate.ts";
import { openLivePage } from "#testing/testkit/live-page.tsx";
import { createDomainRows } from "#worker/views/domain-log-rows.ts";
import { uiStore } from "../state/hooks.ts";

const textOf = (selector: string): string =>
  (document.querySelector(selector)?.textContent ?? "").replaceAll("\u00a0", " ");

const toneOf = (selector: string) => document.querySelector(selector)?.getAttribute("data-tone");

const banner = () => ({ tone: toneOf(".topic-bar"), text: textOf(".topic-outcome") });

async function openLanding(atUs: number) {
  const live = await openLivePage("platform", atUs);
  const open = async (lens): Promise<void> => {
    act(() => uiStore.setState({ lens }));
    for (let step = 0; step < 3; step++) await live.pass(100);
  };
  const expectOnEveryPage = async (pages: readonly string[], ...facts: RegExp[]): Promise<void> => {
    for (const page of pages) {
      await open(page);
      // A page's own bar or introduction hides the shell's headline.
      const shown = document.querySelector(".topic-bar, .page-intro")
        ? `${textOf(".page-container .incident-line")} ${banner().text}`
        : textOf(".incident-line") || textOf(".headline-outcome");
      for (const fact of facts)
        expect(shown.match(new RegExp(fact, "g")) ?? [], `${page}: ${shown}`).toHaveLength(1);
    }
    // Events gives the cards' titles without their details.
    await open("overview");
    const titles = [...document.querySelectorAll('.story-cards > :not([data-tone="prompt"]) strong')];
    const story = titles.map(({ textContent }) => textContent.replaceAll("\u00a0", " ")).join(" ");
    expect(story).not.toBe("");
    await open("events");
    const rows = [...document.querySelectorAll(".digest > li > button > span")];
    expect(rows.map(({ textContent }) => textContent.replaceAll("\u00a0", " ")).join()).toContain(story);
  };
  return { ...live, open, expectOnEveryPage };
}

const PAGES = ["coordination", "agents", "serving"];
/** These later tabs name lost nodes, but tell no incident. */
const NODE_TABS = ["services", "cluster"];

test("pages without cards state the present harm and lost nodes, each once", async () => {
  const { session, seek, run, open, expectOnEveryPage } = await openLanding(3_500_000);
  await open("agents");
  expect(textOf(".incident-line")).toBe("");
  await session.act({ kind: "force", target: "inference_batch_size", value: 32 });
  await seek(10_000_000);
  // The introduction hides the shell's headline, which has the command's outcome.
  expect(textOf(".agents")).toMatch(/^(?!.*You forced).*agents learn/);

  await session.act({ kind: "set_inference_load", target: "network", requests: 1_000 });
  await seek(12_500_000);
  await open("overview");
  const facts = [/Traffic rose to 1.000 requests a second/, /Not fixed yet/];
  for (const fact of facts) expect(textOf(".story-cards")).toMatch(fact);
  await expectOnEveryPage(["agents", "serving"], /Requests are failing/);
  for (const tab of [...NODE_TABS, "alerts", "processes", "registry"]) {
    await open(tab);
    expect(textOf("main"), tab).not.toMatch(/Traffic rose/);
  }
  await open("serving");
  expect(textOf(".picture svg")).toMatch(/\d{3} failed.*failed requests/);
  const alerts = (withRoutine: boolean) =>
    createDomainRows()(run(), "operator", withRoutine).filter(({ text }) =>
      /Alert raised.*Request errors/.test(text),
    );
  expect([alerts(false).length, alerts(true).length]).toEqual([1, 2]);

  await session.act({ kind: "set_inference_load", target: "network", requests: 100 });
  await session.act({ kind: "crash_node", target: "n2" });
  await seek(17_500_000);
  await expectOnEveryPage([...PAGES, ...NODE_TABS], /n2 is (still )?down/);
  await open("decision-log");
  expect(textOf(".decision-log figcaption")).toContain("n2: crashed");
  await open("supervision");
  expect(textOf(".story-cards")).toContain("n2");
  fireEvent.change(screen.getByLabelText("View"), { target: { value: "restart" } });
  expect(textOf("figcaption")).toMatch(/(agent_0[34]: a new copy on n\d replaces the one on n2.*){2}/);
});

test("a partition and a lost quorum read alike on every page", async () => {
  const { session, seek, run, open, expectOnEveryPage } = await openLanding(1_500_000);
  await session.act({ kind: "partition", target: "network", group: ["n1", "n2"] });
  await seek(6_500_000);

  expect(textOf(".story-cards")).toMatch(/cut off n1 and n2.* 4 agents restarted/);
  expect(toneOf(".story-cards > :last-child")).toBe("warning");
  await expectOnEveryPage([...PAGES, ...NODE_TABS], /n1 and n2 are (still )?cut off\./);

  await open("services");
  expect(textOf(".health-alerts")).toContain("No Raft leader: cluster, as seen by n1 and n2 (cut off)");

  await open("supervision");
  fireEvent.change(screen.getByLabelText("View"), { target: { value: "restart" } });
  expect(textOf(".supervisors-restart")).toMatch(
    /The distributed supervisor restarted 4 processes on n\d.* at \d\.\d\d s\./,
  );

  await open("decision-log");
  expect(textOf(".decision-log figcaption")).toMatch(/n1: cut off.* n2: cut off/);
  const elected = run()
    .domain.withArchive()
    .findLast(({ name }) => name === "raft.leader_elected");
  expect(tellEvent(elected, String, "operator")).toMatch(/after \d+ ms without a heartbeat\.$/);
  expect(textOf("main")).not.toMatch(/ms without a leader|no leader \d/);

  await session.act({ kind: "crash_node", target: "n3" });
  await seek(6_600_000);
  await open("agents");
  expect(textOf(".incident-line")).toContain("no quorum");
  expect(textOf(".agent-rows")).toContain("on n3, down");
  await open("coordination");
  expect(banner()).toEqual({
    tone: "bad",
    text: expect.stringMatching(/^No quorum: .*No proposal can be decided/),
  });
});
