/** The timeline view: branches, the events of the open branch, and the checkpoints kept for rewinding. */

import { actionText } from "#analysis/narration/action-descriptions.ts";
import type { Branch } from "#analysis/timeline/branch.ts";
import type { Timeline } from "#analysis/timeline/timeline.ts";
import { ensure } from "#beam/base/index.ts";
import type { BranchRecipe } from "../assigns/timeline.ts";
import type { BranchAssigns, EventDensity, TimelineAssigns } from "../assigns/views.ts";
import type { LiveView } from "../live-view.ts";

export function createTimelineView(): LiveView<"timeline"> {
  let density: EventDensity = { binUs: 1, counts: new Uint32Array(0) };
  let drawn = "";
  return {
    name: "timeline",
    render(_run, { runId, playing, seekPercent }, _params, given) {
      const timeline = ensure(given, "the timeline is drawn with a timeline");
      const key = densityKey(timeline, !playing && seekPercent === null);
      // A sent array is transferred to the page, so a new one is built only when the data has changed.
      if (key !== drawn) {
        drawn = key;
        const { binUs, counts } = timeline.branch.density;
        density = { binUs, counts: Uint32Array.from(counts) };
      }
      return { ...render(timeline, density), ...(runId !== undefined && { runId }) };
    },
  };
}

function render(timeline: Timeline, density: EventDensity): TimelineAssigns {
  const { branch, branches, run } = timeline;
  const undoable = timeline.undoable();
  const redoable = timeline.redoable();
  return {
    nowUs: run.world.nowUs,
    frontierUs: branch.frontier.nowUs,
    branch: branch.id,
    branchOrder: branches.map(({ id }) => id),
    branches: Object.fromEntries(branches.map((one) => [one.id, assignsOf(one)])),
    recipes: Object.fromEntries(branches.map((one) => [one.id, recipeOf(one)])),
    inputs: branch.given,
    undo: undoable === undefined ? null : actionText(run.world, undoable.action),
    redo: redoable === undefined ? null : actionText(run.world, redoable.action),
    density,
    marks: branch.marks,
    recording: timeline.recording(),
  };
}

function assignsOf({ id, name, parent, fork, frontier, hash }: Branch): BranchAssigns {
  return {
    id,
    name,
    parent: parent?.id ?? null,
    forkUs: parent === undefined ? 0 : fork.nowUs,
    frontierUs: frontier.nowUs,
    hash: hash ?? null,
  };
}

function recipeOf({ fork, given, left }: Branch): BranchRecipe {
  return { forkSteps: fork.steps, inputs: given, left };
}

/** Changes when a bin is added. The newest bin's growth is shown only at rest, where the picture must not depend on earlier frames. */
function densityKey({ branch }: Timeline, isAtRest: boolean): string {
  const { binUs, counts } = branch.density;
  return `${branch.id} ${binUs} ${counts.length} ${isAtRest ? counts.at(-1) : ""}`;
}
