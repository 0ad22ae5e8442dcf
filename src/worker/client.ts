/**
 * The page's client of the simulation worker: opens runs, sends inputs, receives frames, and reopens a run whose worker died.
 *
 * Invariants
 * - Every request ends in a `Reply`; nothing rejects or hangs (worker-link.ts).
 * - A frame is acknowledged after it is painted, so the worker never runs ahead of the page.
 * - The client mirrors the inputs of all branches. With the scenario, seed and last known time, that is enough to reopen the run
 *   in a new worker. A worker that fails while rebuilding branches does not lose them.
 */

import { formatSeconds } from "#analysis/figures/numbers.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { migrateParameters, migrateSeededBugs } from "#beam/world/migration.ts";
import type { RunAssigns, TimelineAssigns, ViewName } from "./assigns/views.ts";
import type { Client, ClientOptions, ClientStatus } from "./client-types.ts";
import { applyPatch } from "./diff.ts";
import { knownBranches } from "./known-branches.ts";
import { explained } from "./load-code.ts";
import type { Opened } from "./protocol.ts";
import {
  type Action,
  type Hello,
  type MountRequest,
  type OpenRequest,
  type PortMessage,
  PROTOCOL_VERSION,
  type Reply,
  type RunSettings,
} from "./protocol.ts";
import { codeIn } from "./user-code.ts";
import {
  type Call,
  createLink,
  NO_DEADLINE_MS,
  type Patience,
  type WorkerLike,
  type WorkerLink,
} from "./worker-link.ts";

export type { Client, ClientStatus };

/** The client's record of the run, which survives the worker. */
interface Memory {
  link: WorkerLink | null;
  /** The handshake of the newest worker. */
  hello: Promise<Reply<Hello>> | undefined;
  isSandboxed: boolean;
  /** Counts open requests, so that one that is still waiting for its sandbox yields to a later one. */
  opens: number;
  opened: OpenRequest | null;
  inputs: readonly InputRecord[];
  run: RunAssigns | undefined;
  timeline: TimelineAssigns | undefined;
  readonly mounted: Map<ViewName, MountRequest>;
}

const DEADLINE_MS = 10_000;
/** Generous, because opening a run downloads its code and data over a possibly slow connection. */
const FETCH_DEADLINE_MS = 90_000;

export function createClient(options: ClientOptions): Client {
  const memory: Memory = {
    link: null,
    hello: undefined,
    isSandboxed: false,
    opens: 0,
    opened: null,
    inputs: [],
    run: undefined,
    timeline: undefined,
    mounted: new Map(),
  };
  const ask = <T>(call: Call<T>): Promise<Reply<T>> => askLink(memory, call);
  const client: Client = {
    start: () => start(memory, options),
    open: (request, views = []) => open(memory, options, request, views),
    act: (action, forUs) => act(memory, action, forUs),
    plan: (coming) => ask((api) => api.plan(coming)),
    transport: (command) => ask((api) => api.transport(command)),
    mount(request) {
      memory.mounted.set(request.view, request);
      return ask((api) => api.mount(request));
    },
    unmount(view) {
      memory.mounted.delete(view);
      return ask((api) => api.unmount(view));
    },
    journal: () => ask((api) => api.journal()),
    // An export may replay the whole run. A worker that hangs meanwhile misses its pings.
    exportRun: (...request) =>
      askLink(memory, (api) => api.exportRun(...request), { deadlineMs: NO_DEADLINE_MS }),
    changeFeatures: (change) =>
      askLink(memory, (api) => api.changeFeatures(change), { deadlineMs: FETCH_DEADLINE_MS }),
    completeEntry: (node, text) =>
      askLink(memory, (api) => api.completeEntry(node, text), { deadlineMs: FETCH_DEADLINE_MS }),
    stepToAnswer: (node) => ask((api) => api.stepToAnswer(node)),
    repeatInputs: (...args) => ask((api) => api.repeatInputs(...args)),
    inputs: () => memory.inputs,
    settings: () => settingsOf(memory.opened),
    reopen: (untilUs) => reopen(memory, options, untilUs),
    close() {
      memory.link?.end("The page was closed.");
      memory.link = null;
    },
  };
  return client;
}

function start(memory: Memory, options: ClientOptions, sandbox?: WorkerLike): Promise<Reply<Hello>> {
  memory.isSandboxed = sandbox !== undefined;
  memory.hello = connect(memory, options, sandbox ?? options.startWorker());
  return memory.hello;
}

async function connect(memory: Memory, options: ClientOptions, worker: WorkerLike): Promise<Reply<Hello>> {
  memory.link?.end("The worker was replaced.");
  memory.run = undefined;
  memory.timeline = undefined;
  const lose = (cause: string): void => {
    if (memory.link !== link) return;
    memory.link = null;
    link.end(cause);
    const timeout = worker.watchdog?.hasTimedOut ? ({ isTimeout: true } as const) : {};
    options.onStatus({ kind: "lost", cause, lastEvents: lastEvents(memory), ...timeout });
  };
  const link = createLink({
    worker,
    deadlineMs: options.deadlineMs ?? DEADLINE_MS,
    onMessage: (message) => receive(memory, options, link, message),
    isPlaying: () => memory.run?.playing === true,
    onSilence: (silentMs) => {
      const cause = `The worker has not responded for ${Math.round(silentMs / 1000)} s.`;
      options.onStatus({ kind: "unresponsive", cause, lastEvents: lastEvents(memory) });
    },
    onSoundAgain: () => options.onStatus({ kind: "live" }),
    onLateAnswer: (error) => options.onLateAnswer?.(error),
    onDeath: lose,
  });
  memory.link = link;
  const reply = await link.ask((api) => api.hello(PROTOCOL_VERSION));
  const cause = reply.ok ? versionProblem(reply.value) : reply.error;
  if (cause !== null) {
    lose(cause);
    return { ok: false, error: cause };
  }
  options.onStatus({ kind: "live" });
  return reply;
}

function versionProblem(hello: Hello): string | null {
  if (hello.protocolVersion === PROTOCOL_VERSION) return null;
  const versions = `the page uses protocol ${PROTOCOL_VERSION}, the worker ${hello.protocolVersion}`;
  return `Page and worker come from different versions (${versions}). Reload the page.`;
}

function receive(memory: Memory, options: ClientOptions, link: WorkerLink, message: PortMessage): void {
  if (memory.link !== link) return;
  if (message.kind === "halt") {
    options.onHalt(message);
    return;
  }
  for (const { view, patch } of message.patches) {
    if (view === "run") memory.run = applyPatch(memory.run, patch) as RunAssigns;
    if (view !== "timeline") continue;
    memory.timeline = applyPatch(memory.timeline, patch) as TimelineAssigns;
    memory.inputs = memory.timeline.inputs;
  }
  options.onFrame(message);
  options.afterPaint(() => {
    if (memory.link === link) link.acknowledge(message.frameId);
  });
}

async function askLink<T>(memory: Memory, call: Call<T>, patience?: Patience<T>): Promise<Reply<T>> {
  if (memory.link === null) return { ok: false, error: "The worker is not running; reopen the run." };
  const reply = await memory.link.ask(call, patience);
  return reply.ok ? reply : { ...reply, error: await explained(reply.error) };
}

/** Each run with a user's code gets a new sandbox, and no other run opens in one. */
async function open(
  memory: Memory,
  options: ClientOptions,
  request: OpenRequest,
  views: readonly MountRequest[],
): Promise<Reply<Opened>> {
  const turn = ++memory.opens;
  const hasCode = codeIn(request.parameters) !== undefined;
  if (!hasCode && !memory.isSandboxed) return openHere(memory, options, request, views);
  const sandbox = hasCode ? await options.startSandbox?.(request.parameters ?? {}) : undefined;
  if (sandbox?.ok === false) return sandbox;
  await memory.hello;
  if (turn !== memory.opens) {
    sandbox?.value.terminate();
    return { ok: false, error: "Another run was opened meanwhile." };
  }
  const previous = memory.run && memory.opened && requestOf(memory, memory.opened);
  const hello = await start(memory, options, sandbox?.value);
  const reply = hello.ok
    ? await openHere(memory, options, request, [...memory.mounted.values(), ...views])
    : hello;
  // A refused run must not cost the user the one that was open.
  if (!reply.ok && previous && turn === memory.opens) await open(memory, options, previous, []);
  return reply;
}

async function openHere(
  memory: Memory,
  options: ClientOptions,
  request: OpenRequest,
  views: readonly MountRequest[],
): Promise<Reply<Opened>> {
  const reply = await askLink(memory, (api) => api.open(request, views), { deadlineMs: FETCH_DEADLINE_MS });
  if (!reply.ok) return reply;
  for (const view of views) memory.mounted.set(view.view, view);
  // Links and saved runs are written from this record, so it holds nothing that is retired.
  const { parameters, defects } = request;
  memory.opened = {
    ...request,
    ...(parameters && { parameters: migrateParameters(reply.value.specs, parameters) }),
    ...(defects && { defects: migrateSeededBugs(defects) }),
  };
  memory.inputs = request.inputs;
  options.onOpen?.(memory.opened);
  return reply;
}

/** Links need the inputs in order of time. Planned ones may follow the new one, and a frame may have brought it already. */
function withInput(inputs: readonly InputRecord[], input: InputRecord): readonly InputRecord[] {
  const text = JSON.stringify(input.action);
  if (inputs.some(({ atUs, action }) => atUs === input.atUs && JSON.stringify(action) === text))
    return inputs;
  return [...inputs, input].sort((a, b) => a.atUs - b.atUs);
}

/** An input accepted after its deadline still happened: it is mirrored too. */
async function act(memory: Memory, action: Action, forUs?: number): Promise<Reply<InputRecord>> {
  const keep = (reply: Reply<InputRecord>): void => {
    if (reply.ok) memory.inputs = withInput(memory.inputs, reply.value);
  };
  const reply = await askLink(
    memory,
    (api) => (forUs === undefined ? api.act(action) : api.act(action, forUs)),
    { onLate: keep },
  );
  keep(reply);
  return reply;
}

async function reopen(memory: Memory, options: ClientOptions, untilUs?: number): Promise<Reply<unknown>> {
  const { opened } = memory;
  if (opened === null) return { ok: false, error: "No run was open yet; reload the page." };
  const isHalfMade = opened.branches !== undefined && isOnTheWay(memory) && untilUs === undefined;
  const request = isHalfMade ? opened : requestOf(memory, opened, untilUs);
  if (codeIn(request.parameters) !== undefined) return open(memory, options, request, []);
  const hello = await start(memory, options);
  if (!hello.ok) return hello;
  return open(memory, options, request, [...memory.mounted.values()]);
}

/** The request that reopens the run from its last known state. */
function requestOf({ run, timeline, inputs }: Memory, opened: OpenRequest, untilUs?: number): OpenRequest {
  const { branches: _made, replayMaxUs: _onlyAtFirst, ...rest } = opened;
  const seekUs = Math.max(0, untilUs ?? run?.nowUs ?? opened.seekUs);
  const branches = knownBranches(timeline, inputs, untilUs);
  const endUs = branches === undefined ? seekUs : (untilUs ?? Number.POSITIVE_INFINITY);
  return {
    ...rest,
    inputs: inputs.filter((input) => input.atUs <= endUs),
    seekUs,
    playing: false,
    ...(run === undefined ? {} : { speed: run.speed }),
    ...(branches && { branches }),
  };
}

/** True until the run has reached its requested time. Until then, the open request is a better record than the run's state. */
function isOnTheWay({ run }: Memory): boolean {
  return run === undefined || run.seekPercent !== null;
}

function settingsOf(opened: OpenRequest | null): RunSettings {
  const { parameters, defects } = opened ?? {};
  return { ...(parameters && { parameters }), ...(defects && { defects }) };
}

function lastEvents(memory: Memory): readonly string[] {
  const lines = memory.run?.narration ?? [];
  return lines.map((line) => `t ${formatSeconds(line.atUs / SECOND_US, 3)}  ${line.text}`);
}
