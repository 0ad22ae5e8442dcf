/** The processes, names and tables that outlive a test. */

/**
 * **`leak`** covers the processes, names and ETS tables that are still there {@value GRACE_US} after a test and its `on_exit`, named
 * children that it added to the application's tree, and names that it gave to the application's processes. What a failing
 * test leaves is not reported, nor are children without a name in the application's tree.
 *
 * @format Diagnosis
 */

import type { Node, Term } from "#beam/kernel/index.ts";
import { isSupervisor } from "#beam/otp/index.ts";
import { ROW, STORE_PREFIX, type Stored } from "../natives/tables/ets-store.ts";
import { moduleText } from "../terms/kinds.ts";
import type { Line } from "./lines.ts";
import { isService, nameOf, type ProcessLog, type ProcessRecord } from "./process-log.ts";
import type { Leftovers } from "./report.ts";

/** What ends by itself within this time after its test is no leak. */
export const GRACE_US = 1_000_000;

/** Its line is known only in a diagnosis, and only if a line of the test has started it. */
export interface LeakAtLine extends Leftovers {
  readonly line: Line | undefined;
}

interface Leftover {
  readonly line: Line | undefined;
  readonly kind: keyof Leftovers;
  readonly text: string;
}

const startedByService = (record: ProcessRecord | undefined): boolean =>
  record !== undefined && (isService(record.process) || startedByService(record.parent));

export class LeakWatcher {
  /** Those that the test's processes have registered, also if they have released them. */
  readonly namesUsed = new Set<string>();
  private readonly node: Node;
  private readonly log: ProcessLog;
  /** The ETS tables that the test's processes have made, with the line. */
  private readonly tables = new Map<string, Line | undefined>();
  /** The names that they have given to processes of the application, with the line. */
  private readonly givenNames = new Map<string, Line | undefined>();
  private refSerial: number;
  private nameCount = 0;
  private before: { readonly names: ReadonlySet<string>; readonly serial: number } | undefined = undefined;

  constructor(node: Node, log: ProcessLog) {
    this.node = node;
    this.log = log;
    this.refSerial = node.refSerial;
  }

  /** The tests of a module begin. */
  begin(): void {
    this.before = { names: new Set(this.node.names.keys()), serial: this.node.serial };
    this.tables.clear();
  }

  onLine(record: ProcessRecord): void {
    if (record.isOfTest) this.afterStep(record);
  }

  afterStep(ran: ProcessRecord | undefined): void {
    const { node, refSerial, nameCount, before } = this;
    [this.refSerial, this.nameCount] = [node.refSerial, node.names.size];
    if (ran?.isOfTest !== true) return;
    const line = ran.lastTestLine ?? ran.testLine;
    if (before !== undefined && node.names.size > nameCount)
      for (const [name, { serial }] of node.names)
        if (serial <= before.serial && !before.names.has(name) && !this.givenNames.has(name))
          this.givenNames.set(name, line);
    if (ran.process.name !== undefined) this.namesUsed.add(moduleText(ran.process.name));
    // A table is stored under a new reference, and may have gone to its heir in the same step.
    for (let serial = refSerial + 1; serial <= node.refSerial; serial++)
      if (node.tables.has(STORE_PREFIX + serial)) this.tables.set(STORE_PREFIX + serial, line);
  }

  /** What is there now, grouped by the line that has started it. */
  leaks(): LeakAtLine[] {
    const names = [...this.givenNames].flatMap(([name, line]): Leftover[] =>
      this.node.names.has(name) ? [{ line, kind: "names", text: moduleText(name) }] : [],
    );
    const all = [...this.leakedProcesses(), ...names, ...this.leakedTables()];
    return [...new Set(all.map(({ line }) => line))].map((line) => {
      const of = (kind: keyof Leftovers): string[] =>
        all.filter((one) => one.line === line && one.kind === kind).map(({ text }) => text);
      return { line, processes: of("processes"), names: of("names"), tables: of("tables") };
    });
  }

  private isLeaked(record: ProcessRecord | undefined): boolean {
    const { before } = this;
    if (record === undefined || before === undefined) return false;
    const { process, parent, isOfTest } = record;
    if (!process.alive || process.pid.serial <= before.serial) return false;
    if (isOfTest) return !record.isTest && !startedByService(record);
    // A child that the test has added to one of the application's supervisors keeps its name from the next test.
    const hasNewName = process.name !== undefined && !before.names.has(process.name);
    return (
      hasNewName && !!parent && parent.process.pid.serial <= before.serial && isSupervisor(parent.process)
    );
  }

  private leakedProcesses(): Leftover[] {
    const lineOf = (record: ProcessRecord): Line | undefined =>
      record.parent && this.isLeaked(record.parent) ? lineOf(record.parent) : record.testLine;
    return this.node.processes().flatMap((process): Leftover[] => {
      const record = this.log.of(process);
      if (record === undefined || !this.isLeaked(record)) return [];
      const kinds =
        process.name === undefined ? ["processes" as const] : ["processes" as const, "names" as const];
      return kinds.map((kind) => ({ line: lineOf(record), kind, text: nameOf(process) }));
    });
  }

  private leakedTables(): Leftover[] {
    return [...this.tables].flatMap(([store, made]): Leftover[] => {
      const table = this.node.tables.get(store);
      const owner = table?.owner && this.log.records.get(table.owner.serial);
      if (table === undefined || (owner?.isOfTest && startedByService(owner))) return [];
      const name: Term = (table.get(ROW) as Stored)[0].name;
      const line = owner && this.isLeaked(owner) ? owner.testLine : made;
      return [{ line, kind: "tables", text: moduleText(String(name)) }];
    });
  }
}
