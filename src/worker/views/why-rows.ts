/**
 * The causal chain of an event as rows of text, with routine steps collapsed and the root cause last.
 *
 * Causes that the traces no longer hold are searched for, one slice per render. During the search every frame differs
 * (`searched` grows), and the page's acknowledgement triggers the next one. So the search needs no driver, and stops when no
 * view asks for it.
 */

import { type Explanation, explain } from "#analysis/explanation/explain.ts";
import { describeInput } from "#analysis/narration/action-descriptions.ts";
import { tellEnd, tellOrigin } from "#analysis/narration/chain-ends.ts";
import { foldChain, foldOf } from "#analysis/narration/fold-chain.ts";
import { withTitles } from "#analysis/narration/variable-wording.ts";
import { eventIdText, type ReadRecord, whyChain } from "#analysis/narration/why.ts";
import { isScripted } from "#analysis/run/input-note.ts";
import type { Run } from "#analysis/run/run.ts";
import { CauseFinder, type FoundChain } from "#analysis/timeline/cause-finder.ts";
import type { Timeline } from "#analysis/timeline/timeline.ts";
import type { EventId, TraceRecord } from "#beam/kernel/index.ts";
import type { WhyStory } from "../assigns/events.ts";
import type { EventRow, WhyAssigns } from "../assigns/views.ts";
import type { Driving, ViewParams } from "../live-view.ts";
import { domainRow, inputRow } from "./domain-rows.ts";
import { levelOf, namesOf } from "./names.ts";
import { toldRow } from "./told-rows.ts";

/** What a view needs in order to build a causal chain. */
export interface WhyContext {
  readonly run: Run;
  readonly timeline: Timeline | undefined;
  readonly driving: Driving;
  readonly params: ViewParams;
}

/** Search time per frame: short while the run plays, longer while it is paused. */
const PLAYING_MS = 8;
const RESTING_MS = 40;
const EVENTS_PER_SLICE = 200;

const finders = new WeakMap<Timeline, CauseFinder>();

function finderOf(timeline: Timeline): CauseFinder {
  const known = finders.get(timeline) ?? new CauseFinder(timeline);
  finders.set(timeline, known);
  return known;
}

/** An event's record, even if the traces no longer hold it; undefined while the search is running. */
export function recordOf({ run, timeline }: WhyContext, event: EventId): TraceRecord | undefined {
  const shown = run.world.nodes[event.node]?.trace.read(event.seq);
  if (shown !== undefined || timeline === undefined) return shown;
  return finderOf(timeline).record(event);
}

export function whyOf(context: WhyContext, event: EventId): WhyAssigns {
  const { run, timeline, params } = context;
  const level = levelOf(params["level"]);
  const finder = timeline === undefined ? undefined : finderOf(timeline);
  const chain = finder === undefined ? glance(run, event) : searched(finder, event, context.driving);
  const story = knownStory(context, event);
  const { nameOf } = namesOf(run);
  const unfold = Array.isArray(params["unfold"]) ? params["unfold"] : [];
  const steps = foldChain(chain.records, unfold).map((part) =>
    "hidden" in part ? foldOf(part.hidden, level) : toldRow(run, part.record, level, nameOf),
  );
  const { title } = run.world.scenario;
  const origin = chain.records.length === 0 ? undefined : originRow(run, chain);
  const isSearching = finder !== undefined && chain.origin.kind === "beyond" && chain.lost === undefined;
  return {
    event: eventIdText(event.node, event.seq),
    story,
    steps: origin === undefined ? steps : [...steps, origin],
    count: chain.records.length,
    end: isSearching ? "searching" : chain.origin.kind === "beyond" ? "unknown" : chain.origin.kind,
    endText: origin?.text ?? (chain.lost === undefined ? "" : tellEnd(chain.lost, title)),
    searched:
      finder !== undefined && (isSearching || (story.origin !== null && finder.isSearching))
        ? finder.searched
        : null,
  };
}

const STORIES_KEPT = 32;
const stories = new WeakMap<object, Map<string, WhyStory>>();

/** Cached per branch, so that the chain stays while the user rewinds to one of its steps. */
function knownStory(context: WhyContext, event: EventId): WhyStory {
  const { run, timeline, driving } = context;
  const key = eventIdText(event.node, event.seq);
  const known = timeline && stories.get(timeline.branch);
  const remembered = known?.get(key);
  if (remembered !== undefined) return remembered;
  const tell = (): WhyStory => storyOf(run, event, (id) => recordOf(context, id));
  let story = tell();
  if (timeline === undefined) return story;
  const finder = finderOf(timeline);
  const endMs = performance.now() + (driving.playing ? PLAYING_MS : RESTING_MS);
  while (finder.isSearching && performance.now() < endMs) if (!finder.work(EVENTS_PER_SLICE)) story = tell();
  const isPast = (story.steps.at(-1)?.atUs ?? Number.POSITIVE_INFINITY) <= run.world.nowUs;
  if (isPast && (story.origin === null || !finder.isSearching))
    stories.set(timeline.branch, new Map([...(known ?? []), [key, story] as const].slice(-STORIES_KEPT)));
  return story;
}

function glance(run: Run, event: EventId): FoundChain {
  const chain = whyChain(run.world.nodes, event);
  const lost = chain.origin.kind === "beyond" ? "forgotten" : undefined;
  return { ...chain, lost };
}

/** Searches for the missing causes for one slice, and returns the chain so far. */
function searched(finder: CauseFinder, event: EventId, driving: Driving): FoundChain {
  const known = finder.chain(event);
  if (known.origin.kind !== "beyond" || known.lost !== undefined) return known;
  const endMs = performance.now() + (driving.playing ? PLAYING_MS : RESTING_MS);
  while (finder.work(EVENTS_PER_SLICE) && performance.now() < endMs);
  return finder.chain(event);
}

/** The row for a chain's root: an input or the start. It is not a node's event, so its id ("input 3", "start") selects nothing. */
function originRow(run: Run, { origin }: FoundChain): EventRow | undefined {
  const { world } = run;
  const { title } = world.scenario;
  const row = { node: "", actor: null, peer: null, cause: null };
  if (origin.kind === "start")
    return { ...row, id: "start", atUs: 0, kind: "start", text: tellEnd("start", title) };
  if (origin.kind !== "input") return undefined;
  const input = world.inputs[origin.number - 1];
  if (input === undefined) return undefined;
  const who = isScripted(world, origin) ? "script" : "you";
  const text = describeInput(input.action, world.actions, {
    who,
    processName: namesOf(run).withName,
  });
  const id = `input ${origin.number}`;
  return { ...row, id, atUs: input.atUs, kind: "input", text: withTitles(world.scenario, text) };
}

/** The short answer to "Why?" as rows of plain sentences, the root cause first. */
export function storyOf(run: Run, event: EventId, read: ReadRecord): WhyStory {
  const { causes, effect, origin }: Explanation = explain(run, event, read);
  const steps = causes.flatMap((cause) =>
    typeof cause === "number" ? (inputRow(run, cause) ?? []) : domainRow(run, cause, "novice"),
  );
  const last = effect === undefined ? recordRow(run, read(event)) : domainRow(run, effect, "novice");
  return {
    steps: last === undefined ? [] : [...steps, last],
    ...(typeof causes[0] === "number" && { input: causes[0] }),
    origin: origin === null ? null : tellOrigin(origin),
  };
}

/** The sentence of a trace record leaves out its subject. */
function recordRow(run: Run, record: ReturnType<ReadRecord>): EventRow | undefined {
  if (record === undefined) return undefined;
  const row = toldRow(run, record, "novice", namesOf(run).nameOf);
  const name =
    row.actor === null ? undefined : (namesOf(run).childName(row.actor) ?? row.actor.replace(/ <.*>$/, ""));
  return { ...row, text: `${name === undefined ? row.node : `${name} (${row.node})`}: ${row.text}.` };
}
