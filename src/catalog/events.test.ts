import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { type Context, createCode, Node, receive } from "#beam/kernel/index.ts";
import { defineSupervisor, OTP_MODULES } from "#beam/otp/index.ts";
import { CLIENT_EVENTS } from "#beam/world/client-events.ts";
import { ALERT_EVENTS } from "#foundation/alerts/index.ts";
import { FOUNDATION_EVENTS } from "#foundation/catalogue.ts";
import { CIRCUIT_EVENTS } from "#foundation/circuit-breaker/index.ts";
import { CONFIG_EVENTS } from "#foundation/config/index.ts";
import { DETECTOR_EVENTS } from "#foundation/detectors/index.ts";
import { PLACEMENT_EVENTS } from "#foundation/distributed-supervision/index.ts";
import { ELECTION_EVENTS } from "#foundation/election/index.ts";
import { eventStoreChild, eventStoreModule } from "#foundation/event-store/index.ts";
import { HEALTH_EVENTS } from "#foundation/health/index.ts";
import { MEMBERSHIP_EVENTS } from "#foundation/membership/index.ts";
import { PRIMITIVE_EVENTS } from "#foundation/primitives/index.ts";
import { REGISTRY_MODULES, readRegistry, register, registryChild } from "#foundation/registry/index.ts";
import { MANAGED_REGISTRY_EVENTS } from "#foundation/registry/switching/index.ts";
import { SERVICE_EVENTS } from "#foundation/service/index.ts";
import { SHARED_DATA_EVENTS } from "#foundation/shared-data/index.ts";
import {
  type Catalogue,
  composeCatalogue,
  PLATFORM_METRICS,
  readMetrics,
  STANDARD_METRICS,
  telemetryChild,
  telemetryModule,
} from "#foundation/telemetry/index.ts";
import { BOOT } from "#testing/testkit/boot.ts";

/** Events of the coordination services, which a platform starts as needed: membership, leadership and placement. */
const COORDINATION_EVENTS: Catalogue = composeCatalogue(
  DETECTOR_EVENTS,
  MEMBERSHIP_EVENTS,
  ELECTION_EVENTS,
  PLACEMENT_EVENTS,
  PRIMITIVE_EVENTS,
  SHARED_DATA_EVENTS,
);

describe("the foundation of a node", () => {
  test("starts under a root supervisor, and its own events feed its metrics", () => {
    const client = { id: "client", start: ["t", "start", []], restart: "temporary" } as const;
    const telemetry = telemetryChild({ catalogue: FOUNDATION_EVENTS, metrics: STANDARD_METRICS });
    const root = defineSupervisor("root", () => [
      "ok",
      [{}, [telemetry, eventStoreChild(), registryChild(), client]],
    ]);
    const module = {
      name: "t",
      functions: {
        start: (ctx: Context) => ["ok", ctx.spawn(["t", "main", []], { link: true })],
        *main(ctx: Context) {
          yield* register(ctx, { namespace: "prod", key: "a" });
          yield* receive();
        },
      },
    };
    const code = createCode([
      BOOT,
      ...OTP_MODULES,
      telemetryModule,
      eventStoreModule,
      ...REGISTRY_MODULES,
      root,
      module,
    ]);
    const node = new Node({ index: 0, seed: 1, code });
    node.boot(["boot", "supervise", ["root"]], 0);
    while (node.step());
    for (const name of ["telemetry", "event_store", "process_registry"]) {
      expect(node.names.get(name), name).toBeDefined();
    }
    expect(readRegistry(node)?.entries).toHaveLength(1);
    expect(readMetrics(node).map(({ id, labels, value }) => [id, labels, value])).toEqual([
      ["registry.registrations", { namespace: "prod" }, 1],
    ]);
  });
});

/** Every events.ts of the layers that emit, found by its name. */
const declared = Object.entries(
  import.meta.glob<Record<string, Catalogue>>("../{beam/otp,ml,foundation,mabeam,scenarios}/**/events.ts", {
    eager: true,
  }),
);

describe("the catalogue", () => {
  test("holds every event the foundation declares", () => {
    const names = declared
      .filter(([path]) => /\/(beam|foundation)\//.test(path))
      .flatMap(([, exports]) => Object.values(exports).flatMap((part) => Object.keys(part)));
    const catalogues = [
      FOUNDATION_EVENTS,
      COORDINATION_EVENTS,
      CIRCUIT_EVENTS,
      ALERT_EVENTS,
      SERVICE_EVENTS,
      CONFIG_EVENTS,
      HEALTH_EVENTS,
      MANAGED_REGISTRY_EVENTS,
    ];
    expect(catalogues.flatMap((catalogue) => Object.keys(catalogue)).sort()).toEqual(names.sort());
  });

  test("knows every name that is emitted or recorded in the sources", () => {
    const known = composeCatalogue(
      CLIENT_EVENTS,
      ...declared.flatMap(([, exports]) => Object.values(exports)),
    );
    const unknown = ["beam/otp", "ml", "foundation", "mabeam"].flatMap((layer) =>
      readdirSync(`src/${layer}`, { recursive: true, encoding: "utf8" })
        .filter((name) => name.endsWith(".ts") && !name.endsWith(".test.ts"))
        .flatMap((name) =>
          emittedIn(readFileSync(`src/${layer}/${name}`, "utf8")).map((event) => [name, event]),
        )
        .filter(([, event]) => known[event as string] === undefined),
    );
    expect(unknown).toEqual([]);
  });

  test("knows every event that feeds a metric, and its fields", () => {
    const known = composeCatalogue(...declared.flatMap(([, exports]) => Object.values(exports)));
    for (const { id, event, value, since, labels = [], only } of [...STANDARD_METRICS, ...PLATFORM_METRICS]) {
      const spec = known[event];
      expect(spec, `${id}: ${event}`).toBeDefined();
      if (value !== undefined) expect(spec?.measurements, id).toContain(value);
      const fields = [
        ...labels,
        ...(only === undefined ? [] : [only[0]]),
        ...(since === undefined ? [] : [since.by]),
      ];
      expect(spec?.metadata ?? [], id).toEqual(expect.arrayContaining(fields));
      if (since !== undefined) expect(known[since.event]?.metadata, id).toContain(since.by);
    }
  });
});

/** Literal names in `emit("…"`, `record(ctx, "…"` and their like. `recordHotCall` takes the id of a call instead. */
function emittedIn(source: string): string[] {
  const call = /\b(?:emit\(\s*|(?:record(?!HotCall)\w*|emit|execute)\(\s*ctx,\s*)"([^"]+)"/g;
  return Array.from(source.matchAll(call), (match) => match[1] as string);
}
