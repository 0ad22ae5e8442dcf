// @vitest-environment happy-dom
// @module-tag slow
// What the Overview's rows show of each fault in a real run.

import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { PictureWidth } from "../../../parts/picture/picture.tsx";

const SMALL = { nodes: 3, agentsPerNode: 1, requestsPerSecond: 30, tuning: "off", networkVariables: "off" };

async function open(preset) {
  const figure = await openFigure({ scenario: "platform", page: "overview", preset, startUs: 2_000_000 });
  /** Gives an action, and draws the picture some seconds later. */
  return (action?, seconds = 0): Element => {
    const run = figure.simulation();
    if (action) giveInput(run.world, action);
    run.advance(run.world.nowUs + seconds * 1_000_000, Number.POSITIVE_INFINITY);
    const holder = document.createElement("div");
    holder.innerHTML = renderToStaticMarkup(<PictureWidth value={720}>{figure.read().picture}</PictureWidth>);
    return holder;
  };
}

const labelsIn = (part: Element) => [...part.querySelectorAll("text")].map(({ textContent }) => textContent);
const troubleOn = (picture: Element, node: string) =>
  picture.querySelector(`[data-lane="${node}"] .cluster-slab`).getAttribute("data-trouble");

test("a lost message, a pause, a partition, a crash and a moved agent each have their mark", {
  timeout: 60_000,
}, async () => {
  const after = await open({ ...DEFAULT_SCENARIO.preset, ...SMALL });
  const calm = after();
  expect(labelsIn(calm).slice(0, 5)).toEqual(["queue", "serving batch", "agents", "node", "links"]);
  expect(calm.querySelectorAll(".cluster-crosses, [data-trouble]")).toHaveLength(0);

  const lossy = after({ kind: "loss", target: "n1-n2", percent: 100 }, 0.2);
  expect(lossy.querySelector(".cluster-crosses").getAttribute("d").match(/M/g)).toHaveLength(1);
  expect(lossy.textContent).toContain("Messages were just lost on 1 link.");
  expect(
    after({ kind: "loss", target: "n1-n2", percent: 0 }, 0.6).querySelector(".cluster-crosses"),
  ).toBeNull();

  const paused = after({ kind: "pause_node", target: "n3" }, 0.1);
  expect(troubleOn(paused, "n3")).toBe("paused");
  expect(labelsIn(paused.querySelector('[data-node="n3"]'))).toContain("paused");
  after({ kind: "resume_node", target: "n3" }, 0.1);

  // A cut link and a crashed node lose messages too, but have marks of their own.
  const parted = after({ kind: "partition", target: "n3", group: ["n3"] }, 0.3);
  expect(labelsIn(parted)).toContain("partition");
  expect(parted.querySelector(".cluster-crosses")).toBeNull();

  const crashed = after({ kind: "crash_node", target: "n3" }, 4);
  expect(troubleOn(crashed, "n3")).toBe("down");
  expect(crashed.querySelectorAll('[data-lane="n3"] [data-lost]')).toHaveLength(1);
  expect(labelsIn(crashed)).toEqual(expect.arrayContaining(["crashed", "agent 3 arrived"]));
});

test("without a service, a row has only agents and a name", { timeout: 60_000 }, async () => {
  const picture = (await open({ nodes: 3, agentsPerNode: 1 }))();
  expect(labelsIn(picture).slice(0, 3)).toEqual(["agents", "node", "links"]);
  expect(picture.querySelectorAll(".cluster-slab")).toHaveLength(3);
  expect(picture.querySelector(".cluster-stream")).toBeNull();
});
