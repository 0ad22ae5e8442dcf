/** Runs the checkers of a scenario after each event, and keeps their counts and the first violation. */

import { assert } from "../base/index.ts";
import type { Node } from "../kernel/index.ts";
import type { Checker, RunningChecker, Violation, WorldView } from "./checkers/checker.ts";
import { type Captured, captureAll, restoreAll } from "./checkers/memory/memory.ts";
import { Subscriptions } from "./checkers/subscriptions.ts";

export interface CheckState {
  readonly id: string;
  readonly title: string;
  readonly source: string;
  readonly checked: number;
  readonly violation: Violation | undefined;
}

export type FirstViolation = Violation & { readonly checker: string };

/** Everything the checkers knew at one moment. Belongs to a snapshot of the world of the same moment. */
export interface ChecksCapture {
  readonly firstViolation: FirstViolation | undefined;
  readonly checkers: readonly Captured[];
}

export interface Checks {
  afterEvent(node: Node): void;
  states(): readonly CheckState[];
  readonly firstViolation: FirstViolation | undefined;
  /** To be taken between events. Immutable, cheap, and sharing with other captures what has not changed. */
  capture(): ChecksCapture;
  /** To be called together with `restore` of the world; also with a capture of the same checkers in another world. */
  restore(captured: ChecksCapture): void;
}

export function createChecks(checkers: readonly Checker[], world: WorldView): Checks {
  // A view of their own: checkers share their readers with all who have the same.
  return new SideBySide(checkers, {
    nodes: world.nodes,
    network: world.network,
    // A restore replaces the list.
    get inputs() {
      return world.inputs;
    },
  });
}

class SideBySide implements Checks {
  firstViolation: FirstViolation | undefined = undefined;
  private readonly checkers: readonly Checker[];
  private readonly running: readonly RunningChecker[];
  private readonly subscriptions: Subscriptions;

  constructor(checkers: readonly Checker[], world: WorldView) {
    this.checkers = checkers;
    this.running = checkers.map((checker) => checker.create(world));
    this.subscriptions = new Subscriptions(
      this.running.map(({ subscriptions }) => subscriptions),
      world.nodes,
    );
  }

  afterEvent(node: Node): void {
    const concerned = this.subscriptions.concernedBy(node);
    for (let i = 0; i < concerned.length; i++) this.tell(concerned[i] as number, node);
  }

  states(): readonly CheckState[] {
    return this.running.map(({ checked, violation }, i) => {
      const { id, title, source } = this.checkers[i] as Checker;
      return { id, title, source, checked, violation };
    });
  }

  capture(): ChecksCapture {
    return { firstViolation: this.firstViolation, checkers: captureAll(this.running) };
  }

  restore(captured: ChecksCapture): void {
    assert(
      captured.checkers.length === this.running.length,
      "a capture of other checkers cannot be restored",
    );
    this.subscriptions.reset();
    restoreAll(this.running, captured.checkers);
    this.firstViolation = captured.firstViolation;
  }

  private tell(place: number, node: Node): void {
    const check = this.running[place] as RunningChecker;
    if (check.violation !== undefined) return;
    check.afterEvent(node);
    if (check.violation !== undefined)
      this.firstViolation ??= foundBy(this.checkers[place] as Checker, check.violation);
  }
}

function foundBy(checker: Checker, violation: Violation): FirstViolation {
  return { ...violation, checker: checker.id };
}
