/**
 * last-seats: five box offices sell one hall's seats to the same buyers under five protocols at once. Midway, two are partitioned
 * away. One protocol stops, two continue on the majority side, and two continue everywhere and oversell.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { defineSupervisor, PLATFORM_MODULES } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { optionalScript } from "#beam/world/fault-script.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario, ScenarioChart } from "#beam/world/scenario.ts";
import { AGREEMENT_CHECKERS } from "../checkers.ts";
import { manifest } from "../manifest.ts";
import { PEOPLE_MODULES, peopleChild } from "../model/box-offices.ts";
import { PROTOCOL_NAMES, type ProtocolName, REPLICA_MODULES, replicaChild } from "../model/index.ts";
import { readSales, type SaleReading } from "../readings/box-offices.ts";
import { recordSales } from "../readings/sale-record.ts";

const MEMBERS = [0, 1, 2, 3, 4];

const hallRoot = defineSupervisor("hall_root", (_ctx, parameters: LastSeatsParameters) => {
  const stock = Number(parameters.seats);
  const meanGapUs = (MEMBERS.length * SECOND_US) / Number(parameters.peoplePerSecond);
  const patienceUs = Math.round(Number(parameters.patienceMs) * 1_000);
  const offices = PROTOCOL_NAMES.map((protocol) => replicaChild(protocol, { members: MEMBERS, stock }));
  const flags = { strategy: "one_for_one", intensity: 30, period: 10 } as const;
  return ["ok", [flags, [...offices, peopleChild({ meanGapUs, patienceUs })]]];
});

function eachProtocol(pick: (sale: SaleReading) => number): ScenarioChart["read"] {
  return (nodes) => Object.fromEntries(readSales(nodes).map((sale) => [sale.protocol, pick(sale)]));
}

const CHARTS: readonly ScenarioChart[] = [
  {
    id: "sold",
    title: "Tickets sold",
    unit: "tickets",
    kind: "level",
    read(nodes) {
      const sales = readSales(nodes);
      const stock = sales[0]?.stock ?? 0;
      const sold = sales.map((sale): [ProtocolName | "seats", number] => [
        sale.protocol,
        sale.sold + sale.late,
      ]);
      return Object.fromEntries(stock === 0 ? sold : [...sold, ["seats", stock]]);
    },
    limits: ["seats"],
  },
  {
    id: "left",
    title: "Customers who timed out",
    unit: "customers",
    kind: "level",
    better: "lower",
    read: eachProtocol(({ left }) => left),
  },
  {
    id: "sent",
    title: "Messages between replicas",
    unit: "per s",
    kind: "count",
    read: eachProtocol(({ sent }) => sent),
  },
];

const PARAMETERS = [
  { name: "seats", title: "Seats in the hall", initial: 200, min: 1, max: 2_000, isWhole: true },
  { name: "peoplePerSecond", title: "Customers per second", initial: 10, min: 0.1, max: 50 },
  {
    name: "patienceMs",
    title: "Customer timeout (ms)",
    initial: 2_000,
    min: 100,
    max: 60_000,
  },
] as const satisfies readonly ParameterSpec[];

export type LastSeatsParameters = ParametersOf<typeof PARAMETERS>;

export const lastSeats: Scenario<LastSeatsParameters> = {
  ...summaryIn(manifest, "last-seats"),
  nodes: MEMBERS.length,
  link: { latencyUs: { kind: "shifted_exponential", shift: 8_000, mean: 5_000 }, minUs: 8_000, lossPpm: 0 },
  schedulers: 2,
  handlerCostUs: 20,
  campaignParameters: { seats: 40, peoplePerSecond: 10 },
  resources: [],
  charts: CHARTS,
  checkers: [...AGREEMENT_CHECKERS, ...SUPERVISION_CHECKERS],
  code: () => [...PLATFORM_MODULES, ROOT, hallRoot, ...REPLICA_MODULES, ...PEOPLE_MODULES],
  measure: recordSales,
  boot: (_node, { seats, peoplePerSecond, patienceMs }) => [
    "root",
    "start",
    ["hall_root", { seats, peoplePerSecond, patienceMs }],
  ],
  ...optionalScript(PARAMETERS, "at 12 s: cut off n4, n5 for 14 s"),
};
