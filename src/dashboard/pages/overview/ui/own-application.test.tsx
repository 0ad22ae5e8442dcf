// @module-tag slow
/** The Overview of Elixir applications that keep their state in servers, Agents, ETS, tasks and pools. */

import { readFileSync } from "node:fs";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { isTroubled, type PictureRow } from "#analysis/application/states.ts";
import { readClusterPicture } from "#analysis/cluster/read-picture.ts";
import { readTrafficSeconds } from "#analysis/cluster/traffic.ts";
import { incidentText } from "#analysis/incident/cards.ts";
import { findResponse, type Incident } from "#analysis/incident/incident.ts";
import { readIncident } from "#analysis/incident/read-incident.ts";
import { actionText } from "#analysis/narration/action-descriptions.ts";
import type { Run } from "#analysis/run/run.ts";
import { playTeam } from "#api/user-code/elixir/testkit/play-team.ts";
import { sum } from "#beam/numeric/index.ts";
import { incidentLines } from "#cli/summary-brief.ts";
import { openFigure } from "#course/chapters/checker/figure-run.ts";
import type { FigureBlock } from "#course/chapters/model/chapter.ts";
import { figuresOf } from "#course/chapters/model/contents.ts";
import { readChapter } from "#course/chapters/model/read-chapter.ts";
import { approvedOptions } from "#course/chapters/ui/figure-options.ts";
import { isAboutOwnSystem } from "#mabeam/platform/index.ts";
import { ApplicationPicture } from "../../../parts/picture/application/application-picture.tsx";
import { PictureWidth } from "../../../parts/picture/picture.tsx";
import { readOffers } from "../../shared/view/offers.ts";
import { createOverviewView } from "../view/overview-view.ts";
import { introductionOf } from "./overview-words.ts";

const JOBS = "examples/job-queue.ex";
const fixture = (name: string): string => `src/analysis/application/fixtures/${name}.ex`;

function advance(run: Run, seconds: number): Run {
  run.advance(Math.round(seconds * 1_000_000), Number.POSITIVE_INFINITY);
  return run;
}

async function play(file: string, plan: string, seconds: number, nodes = 2): Promise<Run> {
  const { run } = await playTeam(readFileSync(file, "utf8"), { plan, parameters: { nodes } });
  return advance(run, seconds);
}

const readPicture = (run: Run) => run.world.scenario.ownSystem?.application?.readPicture(run);
const listRows = (run: Run): readonly PictureRow[] => readPicture(run)?.rows ?? [];
const listMarked = (run: Run): string[] => listRows(run).flatMap((row) => (isTroubled(row) ? row.label : []));

function listChanges(run: Run): string[] {
  const { changes = [] } = readIncident(run)?.states ?? {};
  return changes.map(({ line, name, nodes: [one] }) => `${line.label} ${name} ${one?.from} ${one?.to}`);
}

/** The texts of the picture as a chapter's still has them. */
function drawTexts(run: Run, widthPx: number): string[] {
  const application = readPicture(run) ?? { name: "", rows: [], prefersQueues: false, exits: [] };
  const markup = renderToStaticMarkup(
    <PictureWidth value={widthPx}>
      <ApplicationPicture
        application={application}
        cluster={readClusterPicture(run)}
        playing={false}
        drawTimeUs={() => 0}
      />
    </PictureWidth>,
  );
  expect(markup).not.toMatch(/NaN|Infinity/);
  return [...markup.matchAll(/<text[^>]*>([^<]*)/g)].map(([, text = ""]) => text);
}

it("tells a job queue's new states, also after a rewind, after the cure and in the summary", async () => {
  const run = await play(JOBS, "at 4 s: fault mail_provider_down for 3 s", 3.5);
  expect(listRows(run).map(({ label }) => label.replace("Jobs.", ""))).toEqual(
    "Supervisor Registry Mailer Breaker Queue Pool Scaler".split(" "),
  );
  expect(readOffers(run)).toMatchObject({
    own: { title: "Mail provider down", action: { kind: "fault_mail_provider_down" } },
    kill: { title: "Kill a Jobs.Worker", action: { kind: "kill_process" } },
    crash: { action: { kind: "crash_node", target: "n1" } },
    handwriting: null,
  });
  const before = run.capture();
  const early = { changes: listChanges(advance(run, 4.01)), checkpoint: run.capture() };
  const during = listChanges(advance(run, 5.7));
  expect(early.changes).not.toEqual(during);
  expect(during.slice(0, 2)).toEqual(["Jobs.Breaker state :closed :open", "Jobs.Mailer  :up :down"]);
  expect(listMarked(run)).toEqual(["Jobs.Mailer", "Jobs.Breaker"]);
  expect(readOffers(run).own).toMatchObject({
    isReverse: true,
    action: { kind: "cure_fault_mail_provider_down" },
  });
  expect(drawTexts(run, 720)).toEqual(
    expect.arrayContaining(["Jobs.Breaker", expect.stringMatching(/^state: :open/), ":down"]),
  );

  advance(run, 11);
  expect(listChanges(run)).toContain("Jobs.Mailer  :up :down");
  expect(listMarked(run)).toEqual([]);
  expect(incidentLines(run).join("\n")).toContain("Jobs.Breaker went from :closed to :open.");

  run.restore(early.checkpoint);
  expect(listChanges(run)).toEqual(early.changes);
  run.restore(before);
  expect([listChanges(run), listMarked(run)]).toEqual([[], []]);
  expect(listChanges(advance(run, 5.7))).toEqual(during);
});

it("names the new states in the card and the summary of overlapping faults, also once both have ended", async () => {
  const run = await play(JOBS, "at 3 s: fault mail_provider_down for 3 s\nat 5 s: crash n2 for 2 s", 5.9);
  // It had opened on n2 too, before that node crashed.
  const breaker = /Jobs\.Breaker went from :closed to :open\./;
  expect(readIncident(run)?.timeline?.bars).toHaveLength(2);
  expect(incidentLines(run).join("\n")).toMatch(breaker);
  expect(incidentLines(advance(run, 12)).join("\n")).toMatch(new RegExp(`Back to normal.*${breaker.source}`));
  expect(run.world.scenario.title).toBe("Jobs");
  const texts = run.notes.map(({ record }) => actionText(run.world, record.action));
  expect(texts).toEqual(expect.arrayContaining(["mail provider down", "end: mail provider down"]));
});

async function openJobsFigure(code: string, ...lines: readonly string[]) {
  const figure = ["```figure jobs", "title: Jobs", "page: overview", ...lines, "```"].join("\n");
  const chapter = readChapter(
    "1-jobs.md",
    `# Jobs\n\n## One\n\n${figure}\n\n\`\`\`elixir run\n${code}\`\`\`\n`,
  );
  const [block] = chapter.ok ? figuresOf(chapter.value) : [];
  const options = await approvedOptions(block as FigureBlock, false);
  if (!options.ok) throw new Error(options.error.cause);
  const opened = await openFigure(options.value);
  const reading = opened.seek(opened.endUs());
  const markup = renderToStaticMarkup(<PictureWidth value={720}>{reading.picture}</PictureWidth>);
  return { ...reading, markup, opened };
}

it("is a chapter's figure, whose plan names a fault function and whose text also tells the platform", async () => {
  const code = readFileSync(JOBS, "utf8");
  const { markup, outcome } = await openJobsFigure(
    code,
    "until: 5 s",
    "plan: at 3 s: fault mail_provider_down",
  );
  expect(markup).toMatch(/Jobs\.Mailer: :down \(new\).* leader, agents running: 2.*Links cut: 0/);
  expect(outcome?.text).toContain("Jobs.Breaker went from :closed to :open.");
});

it("leaves the figure of a service without fault functions its queues, and its crash of the leader", async () => {
  const code = readFileSync(JOBS, "utf8").replace(/ *def (fault|cure)_.*/g, "");
  const { markup, action } = await openJobsFigure(code, "until: 5 s", "show: action = crash");
  expect(markup).toContain('aria-label="Nodes and agents"');
  expect(action.label).toBe("Crash the leader");
});

it("never takes the platform's supervisors for the user's while they start", async () => {
  const run = await play(JOBS, "", 0, 1);
  const labels = new Set<string>();
  for (let us = 20; us < 5000; us += 20)
    for (const { label } of listRows(advance(run, us / 1e6))) labels.add(label);
  expect(labels).toContain("Jobs.Queue");
  expect([...labels].filter((label) => !label.startsWith("Jobs."))).toEqual([]);
});

it("does not mark a pool that the agents enlarge during a fault", async () => {
  const run = await play(JOBS, "at 4.6 s: fault mail_provider_down", 8.3, 3);
  const pool = listRows(run).find(({ label }) => label === "Jobs.Pool");
  expect(pool?.cells.some((cell) => Number(cell?.fields[0]?.value) > 12)).toBe(true);
  expect(listMarked(run)).toEqual(["Jobs.Mailer", "Jobs.Breaker"]);
});

it("keeps the tree while all nodes are down", async () => {
  const run = await play(JOBS, "at 2 s: crash n1\nat 2 s: crash n2", 3.5);
  expect(drawTexts(run, 720)).toEqual(expect.arrayContaining(["Jobs.Queue", "crashed"]));
  expect(listRows(run).flatMap(({ cells }) => cells.filter(Boolean))).toEqual([]);
});

it("finds a cache's slow origin in the environment and in a mailbox, and not in its counters", async () => {
  const run = await play(fixture("cache"), "at 4 s: fault origin_slow", 8, 1);
  expect(listChanges(run)).toContain("Application env origin_ms null 800");
  expect(listMarked(run)).toContain("Cache.Origin");
  expect(listMarked(run)).not.toContain("Cache.Stats");
  expect(drawTexts(run, 720)).toEqual(expect.arrayContaining([expect.stringMatching(/^\d+ rows$/)]));
});

it("gives a row to the room of a chat that is locked or has gone", async () => {
  const plan = "at 3 s: fault lobby_locked\nat 4 s: fault music_closed";
  const run = await play(fixture("chat"), plan, 2.5, 1);
  expect(listRows(run).at(-1)).toMatchObject({ label: "Chat.Rooms", note: "Chat.Room" });
  expect(listChanges(advance(run, 3.9))).toEqual(['Chat.Room "lobby" mode :open :locked']);
  expect(listMarked(advance(run, 5))).toEqual(['Chat.Room "lobby"', 'Chat.Room "music"']);
});

it("shows the trouble in a deep tree with long names whole, in a wide and a narrow figure", async () => {
  const run = await play(fixture("gateway"), "at 3 s: fault quota_backend_unreachable", 7);
  expect(listChanges(run)[0]).toBe("ETS quota backend :reachable :unreachable");
  for (const widthPx of [720, 350]) {
    const texts = drawTexts(run, widthPx).join("\n");
    expect(texts).toMatch(/TokenBucketServer.*:unreachable/s);
    expect(texts).not.toContain("…");
  }
});

it.each([
  ["examples/tuned-cache.ex", "Cache", false],
  ["examples/request-service.ex", "App.Backend", true],
])(
  "has the supervisor of the single server in %s, after its queues if it reports any",
  async (file, server, prefersQueues) => {
    const run = await play(file, "", 1);
    expect(listRows(run).map(({ label }) => label)).toEqual(["application_root", server]);
    expect(readPicture(run)?.prefersQueues).toBe(prefersQueues);
  },
);

const KILLS = [1, 1.2, 1.4, 1.6].map((seconds) => `at ${seconds} s: kill n1:App.Backend`);

it("no longer says in the headline that an application runs once it has exited, and shows its tree", async () => {
  const run = await play("examples/request-service.ex", KILLS.join("\n"), 0.9);
  const readHeadline = (): string => {
    const { figures, service } = createOverviewView().render(run, { playing: false }, {}).data;
    return introductionOf(run.world.parameters, figures, service);
  };
  expect(readHeadline()).toContain("runs on 2 nodes");
  advance(run, 2);
  expect(readHeadline()).not.toContain("runs on");
  expect(readPicture(run)).toMatchObject({ prefersQueues: false, exits: [{ node: "n1" }] });
});

it("gives a figure no tick after an exit, also if the exit came before the figure's start", async () => {
  const code = readFileSync("examples/request-service.ex", "utf8");
  const plan = KILLS.map((line) => `plan: ${line}`);
  const { outcome, opened } = await openJobsFigure(
    code,
    "set: nodes = 2",
    "from: 3 s",
    "until: 8 s",
    ...plan,
  );
  const exited = { tone: "bad", text: expect.stringContaining("application_root gave up") };
  expect(outcome).toMatchObject(exited);
  expect(opened.seek(3_000_000).outcome).toMatchObject(exited);
});

it("is about a service without requests", async () => {
  const run = await play("examples/tuned-cache.ex", "", 1);
  expect(isAboutOwnSystem(run.world.nodes)).toBe(true);
  expect(readOffers(run).handwriting).toBeNull();
});

const listFailures = (run: Run): number[] => readTrafficSeconds(run).flatMap(({ failed }) => failed || []);

it("counts an outage's last failures, which are within the error budget of their second", async () => {
  const run = await play(fixture("labels"), "at 8 s: fault token_expired for 2 s", 12, 3);
  const failures = listFailures(run);
  expect(failures).toHaveLength(3);
  expect(failures[2]).toBeLessThan(5);
  expect(readIncident(run)?.impact).toMatchObject({ failed: sum(failures), harmedSeconds: 2 });
});

it("names the few requests that a kill made fail, and the process that restarted with it", async () => {
  const run = await play(fixture("labels"), "at 8 s: kill n2:Labels.Carrier", 10, 3);
  const [incident, failed] = [readIncident(run) as Incident, sum(listFailures(run))];
  expect(incident.impact).toMatchObject({ failed, harmedSeconds: 0 });
  expect(findResponse(incident, "dependants")?.processes).toEqual(["Labels.Batcher"]);
  expect(incidentText(incident)).toMatch(
    new RegExp(
      `Labels.Batcher restarted with it\\. .* ${failed} requests failed, within the error budget\\. Most common reason: exit :shutdown\\.$`,
    ),
  );
});

it("never shows the wrapper's strategy without that of the user's supervisor", async () => {
  const run = await play(fixture("labels"), "", 0.5, 3);
  const listStrategies = (widthPx: number): string =>
    drawTexts(run, widthPx)
      .filter((text) => text.includes("_for_"))
      .join();
  const all = Array.from({ length: 30 }, (_, at) => listStrategies(350 + 20 * at));
  expect(new Set(all)).toEqual(new Set(["", "one_for_one,rest_for_one"]));
});

it("keeps a state that a restart has reset during the fault, and gives its timeline one total", async () => {
  const plan = "at 8 s: fault token_expired for 3 s\nat 9 s: kill n2:Labels.Carrier";
  const run = await play(fixture("labels"), plan, 13, 3);
  const { states, timeline } = readIncident(run) as Incident;
  expect(states?.changes[0]).toMatchObject({
    name: "token",
    nodes: [0, 1, 2].map((node) => ({ node, from: ":valid", to: ":expired" })),
  });
  expect(timeline?.seconds.flatMap(({ failed }) => failed || [])).toEqual(listFailures(run));
  expect(timeline?.failed).toBe(sum(listFailures(run)));
});

it("does not open a figure on an incident that was over before its start", async () => {
  const code = readFileSync(fixture("labels"), "utf8");
  const plan = "plan: at 10 s: fault token_expired";
  const { outcome, opened } = await openJobsFigure(code, "from: 9 s", "until: 11 s", plan);
  expect(outcome).toMatchObject({ text: expect.stringMatching(/^Token expired/) });
  const start = opened.seek(9_000_000);
  expect(start.run.incident).toMatchObject({ cause: { kind: "unknown" }, status: "fixed" });
  expect([start.outcome.tone, start.steps]).toEqual(["neutral", []]);
});
