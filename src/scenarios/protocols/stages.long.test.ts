// Every protocol at every stage of the roadmap: a good proposal becomes the next version, and the page shows how.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { createProposalsView } from "#dashboard/pages/decisions/view/proposals/proposals-view.ts";
import { readVariableValues } from "#mabeam/platform/index.ts";
import { PROTOCOLS } from "#mabeam/protocols/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { platform } from "../platform/index.ts";

const TEAM = { nodes: 4, agentsPerNode: 1, trialEveryTasks: 0, protocolRounds: 2, clusterSize: 2 };
const inputs = scriptOf("at 1.5 s: propose learning_rate = 0.05", platform.actions);

describe.each(PROTOCOLS)("%s", (protocol) => {
  test.each([0, 1, 2, 3, 4])("stage %i", (stage) => {
    const run = new Run({ ...optionsFor("platform", 1, { ...TEAM, protocol, stage }), inputs, isLean: true });
    run.advance(3_500_000, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    expect(readVariableValues(run.world.nodes)[0]).toMatchObject({
      name: "learning_rate",
      version: 2,
      appliedBy: 4,
    });
    const { shown } = createProposalsView().render(run, { playing: false }, {}).data;
    expect(shown.outcome).toBe("On probation");
    expect(shown.phases.filter(({ quorum }) => quorum && quorum.reached < quorum.needed)).toEqual([]);
    expect(new Set(shown.arrows.map(({ from }) => from))).toEqual(new Set(shown.lanes.map(({ id }) => id)));
  });
});
