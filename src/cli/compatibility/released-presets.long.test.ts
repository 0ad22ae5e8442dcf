/** The presets' golden traces follow the newest edition, so the runs that the galleries of 0.4.0 to 0.6.0 opened are pinned here. */

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { optionsFor } from "../../dev/testkit/sim/open-run.ts";
import { World } from "../../engine/world/world.ts";

const presetsOf = (edition) =>
  JSON.parse(readFileSync(`fixtures/released/edition-${edition}/presets.json`, "utf8"));

it.each([3, 4, 5].flatMap(presetsOf))(
  "the released preset of $scenario keeps its hash in edition $parameters.edition",
  ({ scenario, parameters, events, hash }) => {
    const world = new World(optionsFor(scenario, 42, parameters));
    world.runUntil(6_000_000, Number.POSITIVE_INFINITY);
    expect({ events: world.events, hash: world.hash() }).toEqual({ events, hash });
  },
);
