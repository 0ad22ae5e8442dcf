/** Drills that try to reproduce the faults of the legacy registry. They use only the public API, so they run on any backend. */

import { type Blocking, type Context, type Module, type Pid, receiveWithin } from "#beam/kernel/index.ts";
import { startLink, taskAsync, taskAwaitMany } from "#beam/otp/index.ts";
import {
  findByMetadata,
  findEntries,
  getMetadata,
  isRegistered,
  lookup,
  register,
  unregister,
} from "#foundation/registry/index.ts";
import { backupOwner } from "#foundation/registry/switching/index.ts";
import { SERVICE_REGISTRY } from "#foundation/service/index.ts";
import { SERVICE_NAMES } from "#foundation/service-discovery/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { drillResultOf, type LegacyFault } from "./faults.ts";
import { FIXTURE, report } from "./fixture.ts";

export const DRILL = "registry_drill";

/** Two processes to register, and a key that no other drill uses. */
type Props = { readonly first: Pid; readonly second: Pid; readonly key: string };
type Drill = (ctx: Context, props: Props) => Blocking<boolean>;

const NAMESPACE = "drills";
const METADATA = { role: "drill" };

/** Long enough for the server to hear of what was done. */
function pause(): Blocking<unknown> {
  return receiveWithin(5_000, () => false);
}

/** Registers a process as services are registered: under its own local name. */
function* registerAsService(ctx: Context, { first, key }: Props): Blocking<boolean> {
  ctx.register(key, first);
  return (yield* register(ctx, { namespace: SERVICE_NAMES, key, pid: first, metadata: METADATA })).ok;
}

const DRILLS: Readonly<Record<LegacyFault, Drill>> = {
  *split_stores(ctx, props) {
    const { key, second } = props;
    yield* registerAsService(ctx, props);
    yield* register(ctx, { namespace: SERVICE_NAMES, key, pid: second });
    yield* pause();
    const found = yield* lookup(ctx, SERVICE_NAMES, key);
    const listed = yield* findEntries(ctx, SERVICE_NAMES, (entry) => entry.key === key);
    if (listed.ok && listed.value[0]?.pid === second) yield* unregister(ctx, SERVICE_NAMES, key);
    return found.ok && listed.ok && found.value.pid !== listed.value[0]?.pid;
  },
  *table_owner(ctx, { first, key }) {
    const registered = yield* register(ctx, { namespace: NAMESPACE, key, pid: first });
    yield* pause();
    // The service registry is the first client of a node's registry.
    const firstClient = backupOwner(ctx) ?? ctx.whereis(SERVICE_REGISTRY);
    if (firstClient !== undefined && firstClient !== ctx.self) ctx.exit(firstClient, "kill");
    yield* pause();
    return registered.ok && !(yield* isRegistered(ctx, NAMESPACE, key));
  },
  *double_registration(ctx, { first, second, key }) {
    // The first name of a namespace goes through the server.
    yield* register(ctx, { namespace: NAMESPACE, key: `${key}_runner` });
    const contenders = [first, second].map((pid) => taskAsync(ctx, [DRILL, "contend", [key, pid]]));
    return (yield* taskAwaitMany(ctx, contenders, 10_000_000)).every((isTold) => isTold === true);
  },
  *lost_metadata(ctx, props) {
    const isHeld = yield* registerAsService(ctx, props);
    const metadata = yield* getMetadata(ctx, SERVICE_NAMES, props.key);
    return isHeld && metadata.ok && metadata.value["role"] === undefined;
  },
  *false_unregister(ctx, props) {
    yield* registerAsService(ctx, props);
    const removed = yield* unregister(ctx, SERVICE_NAMES, props.key);
    return removed.ok && (yield* isRegistered(ctx, SERVICE_NAMES, props.key));
  },
  *stale_index(ctx, { first, key }) {
    yield* register(ctx, { namespace: NAMESPACE, key, pid: first, metadata: METADATA });
    const removed = yield* unregister(ctx, NAMESPACE, key);
    const found = yield* findByMetadata(ctx, NAMESPACE, "role", METADATA.role);
    return removed.ok && found.ok && found.value.some((entry) => entry.key === key);
  },
};

export const drillModule: Module = {
  name: DRILL,
  functions: {
    *run(ctx: Context, fault: LegacyFault): Blocking<void> {
      const fixtures = [yield* startLink(ctx, FIXTURE, null), yield* startLink(ctx, FIXTURE, null)];
      const [first, second] = fixtures.map((result) => result[1]) as [Pid, Pid];
      const isReproduced = yield* DRILLS[fault](ctx, { first, second, key: `drill_${ctx.self.serial}` });
      yield* pause();
      const { summary } = drillResultOf(fault, isReproduced);
      record(ctx, "registry.drill_finished", { fault, isReproduced, summary });
      report(ctx, summary);
    },
    *contend(ctx: Context, key: string, pid: Pid): Blocking<boolean> {
      return (yield* register(ctx, { namespace: NAMESPACE, key, pid })).ok;
    },
  } as never,
};
