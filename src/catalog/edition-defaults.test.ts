// Every default that differs between two neighbouring editions, in the catalog and in users' Elixir code.

import { expect, test } from "vitest";
import { scenarioNamed } from "../dev/testkit/sim/open-run.ts";
import { defaultOf, NEWEST_EDITION } from "../engine/world/edition.ts";
import { scenarioOfElixir } from "../user-code/elixir/load-elixir.ts";
import { PLATFORM_FEATURES } from "./generated/features.ts";
import { SCENARIOS } from "./scenarios.ts";

const ELIXIR_FILES = [
  { fileName: "app.exs", text: "IO.inspect(node())" },
  {
    fileName: "peer_test.exs",
    text: 'defmodule PeerTest do\nuse ExUnit.Case\ntest "starts", do: :peer.start_link()\nend',
  },
];

test("an edition inherits a default from the nearest edition before it", () => {
  const spec = { initial: "a", initialByEdition: { 2: "b", 4: "c" } };
  expect([1, 2, 3, 4, 5].map((edition) => defaultOf(spec, edition))).toEqual(["a", "b", "b", "c", "c"]);
});

test("only these defaults differ from the edition before", async () => {
  const specs = [
    ...SCENARIOS,
    ...PLATFORM_FEATURES.map(({ id }) => scenarioNamed("platform", { with: id })),
    ...(await Promise.all(ELIXIR_FILES.map((file) => scenarioOfElixir(file)))),
  ].flatMap(({ parameters }) => parameters);
  const changes = new Set();
  for (let edition = 2; edition <= NEWEST_EDITION; edition++)
    for (const spec of specs) {
      const [before, after] = [defaultOf(spec, edition - 1), defaultOf(spec, edition)];
      if (before !== after) changes.add(`edition ${edition}: ${spec.name} from ${before} to ${after}`);
    }
  expect([...changes].sort()).toMatchInlineSnapshot(`
    [
      "edition 2: batchWaitMs from 20 to 0",
      "edition 2: boostingFamily from false to true",
      "edition 2: canaryTest from threshold to sequential",
      "edition 2: configPush from off to on",
      "edition 2: incentives from basic to on",
      "edition 2: preprocessing from basic to extended",
      "edition 2: protocolSafeguards from false to true",
      "edition 2: resilience from off to on",
      "edition 2: thoroughTests from off to on",
      "edition 2: validateAveraged from off to on",
      "edition 3: hostNames from false to true",
      "edition 3: peers from 0 to 8",
      "edition 4: hostNames from true to false",
      "edition 4: peers from 8 to 0",
      "edition 5: hostNames from false to true",
      "edition 5: peers from 0 to 8",
    ]
  `);
});
