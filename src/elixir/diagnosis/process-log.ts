/** Who started each process of a node, and at which line. It only reads the node. */

import { nodeName } from "#beam/base/index.ts";
import type { Node, Process } from "#beam/kernel/index.ts";
import { callbackStateOf, isSupervisor, serverModuleOf } from "#beam/otp/index.ts";
import { isLibraryModule } from "../runtime/modules.ts";
import { moduleText } from "../terms/kinds.ts";
import type { Line } from "./lines.ts";

/** It outlasts its process. */
export interface ProcessRecord {
  readonly process: Process;
  readonly parent: ProcessRecord | undefined;
  /** The last line of its parent before it was spawned. */
  readonly startLine: Line | undefined;
  /** The line of a test that has led to it. */
  readonly testLine: Line | undefined;
  readonly wasSpawnedLinked: boolean;
  /** ExUnit runs a test or one of its callbacks in it. */
  readonly isTest: boolean;
  /** It is such a process, or descends from one. */
  readonly isOfTest: boolean;
  lastLine: Line | undefined;
  lastLibLine: Line | undefined;
  lastTestLine: Line | undefined;
}

const TEST_LABELS = /^(test|setup_all|on_exit)$/;

export const pidOf = ({ pid }: Process): string => `<${nodeName(pid.node)}.${pid.serial}>`;

/** The label of a server that is named through a registry is its inspected key. An alias needs no module before it. */
const KEY = /^(?!\{:application_master,)[-\d":{[%#<~]/;
const KEY_LENGTH_MAX = 40;

/** Its registered name, its module with its key in a registry (`Shop.Cart[7]`), or what it is. */
export function nameOf(process: Process): string {
  if (process.name !== undefined) return moduleText(process.name);
  if (process.label === "Agent.Server") return "Agent";
  if (/^fn( in |$)/.test(process.label)) return `#PID<0.${process.pid.serial}.0>`;
  const module = KEY.test(process.label) ? callbackStateOf(process)?.module : undefined;
  if (module === undefined) return process.label;
  const kind = isSupervisor(process) ? "Supervisor" : moduleText(module).replace(/^Agent\.Server$/, "Agent");
  // A key with a reference or a pid tells a reader nothing.
  const isReadable = process.label.length <= KEY_LENGTH_MAX && !/#\w+</.test(process.label);
  return isReadable ? `${kind}[${process.label}]` : kind;
}

/** The library starts some servers on first use, such as that of `:timer`, where a real node has them from the start. */
export function isService(process: Process): boolean {
  const { name, label } = process;
  if (name === undefined) return false;
  const module = serverModuleOf(process);
  if (module === undefined) return process.loop === undefined && label.replace(/^:/, "") === name;
  const isGeneric = isSupervisor(process) || /Agent|registry|poolboy|StringIO/i.test(module);
  return !isGeneric && (isLibraryModule(module) || name === "application_controller");
}

export class ProcessLog {
  /** By serial, oldest first. */
  readonly records = new Map<number, ProcessRecord>();
  onSpawn: ((record: ProcessRecord) => void) | undefined = undefined;

  /** `earlier` are the records of the run whose snapshot the node has restored. */
  constructor(node: Node, earlier?: readonly ProcessRecord[]) {
    if (earlier === undefined) for (const process of node.processes()) this.add(process);
    for (const record of earlier ?? []) {
      const process = node.find(record.process.pid) ?? record.process;
      this.records.set(process.pid.serial, { ...record, process, parent: this.of(record.parent?.process) });
    }
    node.onSpawn = (process) => {
      const record = this.add(process);
      this.onSpawn?.(record);
    };
  }

  of(process: Process | undefined): ProcessRecord | undefined {
    return process && this.records.get(process.pid.serial);
  }

  snapshot(): ProcessRecord[] {
    return [...this.records.values()].map((record) => ({ ...record }));
  }

  private add(process: Process): ProcessRecord {
    const parent = process.parent && this.records.get(process.parent.serial);
    const isTest = parent?.isOfTest !== true && TEST_LABELS.test(process.label) && !parent?.process.loop;
    const record: ProcessRecord = {
      process,
      parent,
      startLine: parent?.lastLine,
      testLine: parent?.lastTestLine ?? parent?.testLine,
      wasSpawnedLinked: process.linkCount > 0,
      isTest,
      isOfTest: isTest || parent?.isOfTest === true,
      lastLine: undefined,
      lastLibLine: undefined,
      lastTestLine: undefined,
    };
    this.records.set(process.pid.serial, record);
    return record;
  }
}
