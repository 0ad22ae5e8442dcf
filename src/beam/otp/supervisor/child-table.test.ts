import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { Pid } from "../../kernel/index.ts";
import type { Child, RestartType } from "./child-spec.ts";
import {
  append,
  type ChildTable,
  childById,
  childByPid,
  dropById,
  FEW_CHILDREN,
  indexed,
  letGo,
  listed,
  NO_CHILDREN,
  replaceById,
  toTable,
} from "./child-table.ts";

function child(id: string, pid: Pid | undefined, restart: RestartType = "permanent"): Child {
  return {
    id,
    start: ["gen_server", "start_link", []],
    restart,
    shutdown: 5_000,
    type: "worker",
    significant: false,
    modules: "dynamic",
    pid,
    restarting: false,
    restarts: 0,
    lastExit: undefined,
  };
}

const idsOf = (table: ChildTable) => listed(table).map(({ id }) => id);

/** An operation on a table: start, restart or stop a child, in a slot that may have been used before. */
const step = fc.record({
  kind: fc.constantFrom("append", "restart", "stop", "drop", "fail"),
  which: fc.nat(30),
  slot: fc.integer({ min: -1, max: 40 }),
  node: fc.nat(1),
});

describe("the children of a supervisor", () => {
  test("are a list in start order, found by id and by process, whatever slots their processes have", async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 80 }), (steps) => {
        let list: readonly Child[] = [];
        let table = NO_CHILDREN;
        let serial = 0;
        const pids: Pid[] = [];
        for (const { kind, which, slot, node } of steps) {
          const pid = new Pid(node, ++serial, slot);
          pids.push(pid);
          const entry = list[which % Math.max(1, list.length)];
          if (kind === "append" || entry === undefined) {
            const next = child(`c${serial}`, pid);
            list = [...list, next];
            table = append(table, next);
          } else if (kind === "drop") {
            list = list.filter((one) => one !== entry);
            table = dropById(table, entry.id);
          } else {
            const next: Child = {
              ...entry,
              pid: kind === "restart" ? pid : kind === "stop" ? undefined : entry.pid,
              restarting: kind === "fail",
            };
            list = list.map((one) => (one === entry ? next : one));
            table = which % 2 === 0 ? replaceById(table, next, entry.pid) : replaceById(table, next);
          }
        }
        expect(listed(table)).toEqual(list);
        expect(listed(toTable(list))).toEqual(list);
        for (const one of list) expect(childById(table, one.id)).toBe(one);
        for (const pid of pids) {
          const owner = list.find((one) => one.pid === pid && !one.restarting);
          expect(childByPid(table, pid)).toBe(owner);
          expect(childByPid(toTable(list), pid)).toBe(owner);
        }
      }),
    );
  });

  test("stay that list among hundreds, while they come and go by ids of any kind", async () => {
    const idOf = (n: number) => [n, `c${n}`, ["c", n], { n }][n % 4];
    const numbered = (n: number): Child => ({ ...child("", new Pid(0, n, n)), id: idOf(n) });
    const waves = fc.array(fc.record({ isNew: fc.boolean(), count: fc.nat(300), stride: fc.nat(50) }));
    await fc.assert(
      fc.property(waves, (script) => {
        let born = 0;
        const list = Array.from({ length: FEW_CHILDREN }, () => numbered(born++));
        let table = toTable(list);
        for (const { isNew, count, stride } of script) {
          for (let i = 0; i < count && (isNew || list.length > 0); i++) {
            if (isNew) list.push(numbered(born++));
            const [one] = (isNew ? list.slice(-1) : list.splice((i * stride) % list.length, 1)) as [Child];
            table = isNew ? append(indexed(table), one) : dropById(table, one.id);
          }
          expect(listed(table)).toEqual(list);
          expect(table.size).toBeLessThanOrEqual(2 * list.length + 2);
        }
        const known = Array.from({ length: born + 1 }, (_, n) => childById(table, idOf(n)) ?? []).flat();
        expect(known).toEqual(list);
        expect(list.map(({ pid }) => childByPid(table, pid))).toEqual(list);
      }),
      { numRuns: 30 },
    );
  });

  test("are not looked at, all but a few of ten thousand, when one is asked for by id or goes", () => {
    const looked = new Set<number>();
    const watched = (n: number): Child => ({
      ...child("", undefined),
      get id() {
        looked.add(n);
        return n;
      },
    });
    const table = indexed(toTable(Array.from({ length: 10_000 }, (_, n) => watched(n))));
    looked.clear();
    expect(childById(dropById(table, 9_000), 9_000)).toBeUndefined();
    expect(childById(table, 9_999)).toBeDefined();
    expect(looked.size).toBeLessThan(10);
  });

  test("of a dead process that has given its slot to another child is still found", () => {
    const dead = new Pid(0, 1, 7);
    const table = append(toTable([child("a", dead)]), child("b", new Pid(0, 2, 7)));
    expect(childByPid(table, dead)?.id).toBe("a");
  });

  test("that end stay as specifications, but temporary ones do not", () => {
    const kept = child("kept", new Pid(0, 1, 1));
    const gone = child("gone", new Pid(0, 2, 2), "temporary");
    const table = toTable([kept, gone, child("last", undefined)]);
    expect(idsOf(letGo(table, gone))).toEqual(["kept", "last"]);
    const left = letGo(table, kept);
    expect(idsOf(left)).toEqual(["kept", "gone", "last"]);
    expect(childById(left, "kept")?.pid).toBeUndefined();
  });

  test("nobody has are not found", () => {
    const table = toTable([child("a", new Pid(0, 1, 1))]);
    expect(childByPid(table, new Pid(0, 2, 1))).toBeUndefined();
    expect(childByPid(table, "a name")).toBeUndefined();
    expect(childById(table, "b")).toBeUndefined();
    expect(replaceById(table, child("b", undefined))).toEqual(table);
  });
});
