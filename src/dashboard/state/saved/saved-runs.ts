/**
 * Saves the runs that their address cannot bring back, because they have several branches or a file that links leave out,
 * and restores them. Each entry of the browser's history names the id of its run (app/address-bar.ts).
 *
 * Invariants
 * - A run is written when a branch or an intervention changes, when it comes to rest and when it is left; never per frame.
 * - A restored run opens like a link, so its code and console lines need the same approval.
 */

import { counted } from "#analysis/figures/numbers.ts";
import type { RunAssigns, TimelineAssigns } from "#worker/assigns/views.ts";
import { removeFilesOnLeaving } from "#worker/checkpoint-cache/slots.ts";
import { branchesOf } from "#worker/known-branches.ts";
import type { BranchesRequest, BranchPlan, InputRecord } from "#worker/protocol.ts";
import { runStore, uiStore } from "../hooks.ts";
import { filesNotInLink } from "../link-files.ts";
import { migrateBranches } from "../migrations/saved-work.ts";
import type { RunState } from "../run-store.ts";
import type { Session } from "../session.ts";
import { addNotice } from "../ui-store.ts";
import type { Address } from "../url-state.ts";
import type { RunData } from "./items.ts";
import { announceTab, findItem, isFileListed, saveItem } from "./saved-work.ts";
import { isRunSaved, markRunSaved } from "./tab.ts";

/** Longer than the gap between two steps of a held key or of a drag of the timeline. */
const REST_MS = 400;

interface Shown {
  readonly id: string;
  readonly run: RunAssigns;
  readonly timeline: TimelineAssigns;
}

/** What was last saved of each run: its link, and its branches without their times. */
const saved = new Map<string, { readonly link: string; readonly structure: string }>();

export function followRuns(session: Pick<Session, "runHash">): void {
  announceTab();
  removeFilesOnLeaving();
  let last: Shown | undefined;
  let resting: ReturnType<typeof setTimeout> | undefined;
  const link = (): string | undefined =>
    shownIn(runStore.getState())?.id === last?.id ? session.runHash() : undefined;
  const saveTimes = (): void => {
    clearTimeout(resting);
    if (last !== undefined && saved.has(last.id)) save(last, link());
  };
  const follow = (state: RunState): void => {
    const now = shownIn(state);
    if (now?.id !== last?.id) saveTimes();
    const before = now?.id === last?.id ? last : undefined;
    last = now;
    if (now === undefined || !isWorthSaving()) return;
    const isSeveral = now.timeline.branchOrder.length > 1;
    if (isSeveral || isRunSaved(now.id)) {
      if (before === undefined || !saved.has(now.id) || hasChanged(now, before)) save(now, link());
      else if (now.timeline.nowUs !== before.timeline.nowUs || now.run.playing !== before.run.playing) {
        clearTimeout(resting);
        if (!now.run.playing) resting = setTimeout(saveTimes, REST_MS);
      }
    } else if (before === undefined) void saveForFiles(now, link());
  };
  follow(runStore.getState());
  runStore.subscribe(follow);
  document.addEventListener("visibilitychange", () => document.hidden && saveTimes());
}

/** Undefined while the frames are those of the run before, or its branches are being rebuilt. */
function shownIn({ assigns: { run, timeline }, opened }: RunState): Shown | undefined {
  const id = timeline?.runId;
  return run && timeline && id !== undefined && id === opened?.id ? { id, run, timeline } : undefined;
}

/** The demo makes its branches itself, and an embedded page has no list to delete them from. */
function isWorthSaving(): boolean {
  const { demoOpen, display } = uiStore.getState();
  return !demoOpen && display.frame !== "embed";
}

/** It runs at every frame, and relies on unchanged parts keeping their identity. */
function hasChanged({ timeline }: Shown, { timeline: before }: Shown): boolean {
  return (
    timeline.recipes !== before.recipes ||
    timeline.branch !== before.branch ||
    timeline.branchOrder.some((id) => timeline.branches[id]?.name !== before.branches[id]?.name)
  );
}

function structureOf({ plans }: BranchesRequest): string {
  return JSON.stringify(plans.map(({ name, fork, inputs }) => [name, fork.nowUs, inputs]));
}

/** Without a new link, the run keeps the one that it was last saved with. */
function save({ id, run, timeline }: Shown, newLink: string | undefined): void {
  const before = saved.get(id);
  const link = newLink ?? before?.link;
  if (link === undefined) return;
  const branches = branchesOf(timeline, timeline.inputs);
  const structure = structureOf(branches);
  saved.set(id, { link, structure });
  markRunSaved(id);
  const { scenario, seed, scenarioTitle, parameters } = run;
  const data: RunData = { link, scenario, seed, atUs: timeline.nowUs, branches };
  const detail = `Seed ${seed}, ${counted(branches.plans.length, "branch", "branches")}`;
  saveItem(
    { key: id, kind: "run", title: scenarioTitle, detail, files: filesNotInLink(parameters), data },
    { isUpdateOnly: structure === before?.structure },
  );
}

/** A run with one branch is saved only for a file that nothing else keeps, such as one that was chosen for a link. */
async function saveForFiles(shown: Shown, link: string | undefined): Promise<void> {
  const files = filesNotInLink(shown.run.parameters);
  const areKept = await Promise.all(files.map(isFileListed));
  if (areKept.includes(false) && !saved.has(shown.id)) save(shown, link);
}

export interface RestoredRun {
  readonly id: string;
  readonly branches: BranchesRequest;
  readonly inputs: readonly InputRecord[];
  readonly seekUs: number;
}

/** Undefined if the run has been deleted or cannot be read. The address alone then opens its one branch. */
export async function restoreRun(id: string, address: Address): Promise<RestoredRun | undefined> {
  const found = await findItem(id);
  if (!found.ok)
    addNotice(uiStore, "problem", `The saved run was not restored, only its link. ${found.error}`);
  if (!found.ok || found.value?.kind !== "run") return undefined;
  const data = found.value.data as RunData;
  const place = placeIn(data, address);
  if (place === undefined) return undefined;
  saved.set(id, { link: data.link, structure: structureOf(data.branches) });
  return { id, ...place };
}

/**
 * Where an address leads in a saved run. The address is written with a delay, so it may lack the last interventions.
 * One that has interventions which no branch has is newer than the record, and must not lose them.
 */
export function placeIn(data: RunData, address: Address): Omit<RestoredRun, "id"> | undefined {
  const { plans, open } = migrateBranches(data, address);
  const startsAlike = ({ inputs }: BranchPlan): boolean =>
    address.inputs.every(({ atUs, action: { kind, target } }, index) => {
      const input = inputs[index];
      return input?.atUs === atUs && input.action.kind === kind && input.action.target === target;
    });
  if (data.scenario !== address.scenario || data.seed !== address.seed || !plans.some(startsAlike))
    return undefined;
  const lastOpen = plans.filter(({ id }) => id === open);
  const named = [...lastOpen, ...plans].find(
    (plan) => plan.inputs.length === address.inputs.length && startsAlike(plan),
  );
  const { id, inputs, left } = named ?? (lastOpen[0] as BranchPlan);
  const seekUs = (named && address.atUs) ?? (id === open ? data.atUs : left.nowUs);
  return { branches: { plans, open: id }, inputs, seekUs };
}
