/** Runs the checkers of a scenario after each event, and keeps their counts and the first violation. */

import { assert } from "../base/index.ts";
import type { Node } from "../kernel/index.ts";
import type { Checker, RunningChecker, Violation, Warning, WorldView } from "./checkers/checker.ts";
import { type Captured, captureAll, restoreAll } from "./checkers/memory/memory.ts";
import { Subscriptions } from "./checkers/subscriptions.ts";
import { mayHaveReadConsoleData } from "./console-errors.ts";
import type { Scenario } from "./scenario.ts";

export interface CheckState {
  readonly id: string;
  readonly title: string;
  readonly source: string;
  readonly isOwn?: true;
  readonly checked: number;
  /** False while the run has given it nothing to compare, so that it neither holds nor fails. */
  readonly isApplicable: boolean;
  /** Why a checker that must compare something, as a user's must, is not applicable. */
  readonly whyIdle?: string | undefined;
  /** It has met a state that it could not read, after a console entry. From then on it may miss violations, so it does not hold. */
  readonly isIncomplete?: true;
  readonly violation: Violation | undefined;
  /** A violation that the scenario is configured to show. It takes the place of `violation`, and stops nothing. */
  readonly expectedFailure?: ExpectedFailure;
  readonly warning?: Warning;
}

export type ExpectedFailure = Violation & { readonly because: string };

/** By checker id. */
type Reasons = Readonly<Record<string, string>>;

export function describeExpectedFailure({
  text,
  because,
}: Pick<ExpectedFailure, "text" | "because">): string {
  return `${text} (expected: ${because})`;
}

export type FirstViolation = Violation & { readonly checker: string };

/** Everything the checkers knew at one moment. Belongs to a snapshot of the world of the same moment. */
export interface ChecksCapture {
  readonly firstViolation: FirstViolation | undefined;
  readonly expected: Reasons;
  readonly incomplete: Reasons;
  readonly checkers: readonly Captured[];
}

export interface Checks {
  afterEvent(node: Node): void;
  /** Absent if no checker follows exits. */
  readonly onExit?: RunningChecker["onExit"];
  isUndecided(): boolean;
  states(): readonly CheckState[];
  readonly firstViolation: FirstViolation | undefined;
  /** To be taken between events. Immutable, cheap, and sharing with other captures what has not changed. */
  capture(): ChecksCapture;
  /** To be called together with `restore` of the world; also with a capture of the same checkers in another world. */
  restore(captured: ChecksCapture): void;
}

/** Nodes that are stepped without a world have no common clock; the one that is furthest ahead tells the time. */
export function createChecks(
  checkers: readonly Checker[],
  world: Omit<WorldView, "nowUs"> & { readonly nowUs?: number },
  whyExpected?: Scenario["whyExpected"],
  emitted?: WorldView["emitted"],
): Checks {
  // A view of their own: checkers share their readers with all who have the same.
  const view: WorldView = {
    nodes: world.nodes,
    network: world.network,
    distribution: world.distribution,
    emitted,
    get nowUs() {
      return world.nowUs ?? Math.max(...world.nodes.map(({ nowUs }) => nowUs));
    },
    // A restore replaces the list.
    get inputs() {
      return world.inputs;
    },
  };
  return new SideBySide(checkers, view, (id) => whyExpected?.(id, view.nodes));
}

class SideBySide implements Checks {
  firstViolation: FirstViolation | undefined = undefined;
  readonly onExit: RunningChecker["onExit"];
  private expected: Reasons = {};
  private incomplete: Reasons = {};
  private readonly whyExpected: (id: string) => string | undefined;
  private readonly world: WorldView;
  private readonly checkers: readonly Checker[];
  private readonly running: readonly RunningChecker[];
  private readonly subscriptions: Subscriptions;

  constructor(
    checkers: readonly Checker[],
    world: WorldView,
    whyExpected: (id: string) => string | undefined,
  ) {
    this.whyExpected = whyExpected;
    this.world = world;
    this.checkers = checkers;
    this.running = checkers.map((checker) => checker.create(world));
    const listeners = this.running.flatMap(({ onExit }) => onExit ?? []);
    if (listeners.length > 0)
      this.onExit = (node, process, reason) => {
        for (const listener of listeners) listener(node, process, reason);
      };
    this.subscriptions = new Subscriptions(
      this.running.map(({ subscriptions }) => subscriptions),
      world.nodes,
      (error, node, failed) => {
        for (const [place, { subscriptions }] of this.running.entries())
          if (subscriptions?.some(({ detector }) => detector === failed)) this.contain(error, node, place);
      },
    );
  }

  afterEvent(node: Node): void {
    const concerned = this.subscriptions.concernedBy(node);
    for (let i = 0; i < concerned.length; i++) this.tell(concerned[i] as number, node);
  }

  states(): readonly CheckState[] {
    return this.running.map(({ checked, isApplicable, violation, whyIdle, warning: readWarning }, i) => {
      const { id, title, source, isOwn } = this.checkers[i] as Checker;
      const because = Object.hasOwn(this.expected, id) ? this.expected[id] : undefined;
      const warning = readWarning?.();
      const state = {
        id,
        title,
        source,
        checked,
        isApplicable,
        ...(isOwn && { isOwn }),
        ...(warning && { warning }),
      };
      if (violation === undefined && Object.hasOwn(this.incomplete, id))
        return { ...state, isApplicable: false, isIncomplete: true, violation, whyIdle: this.incomplete[id] };
      if (!isApplicable && whyIdle !== undefined) return { ...state, violation, whyIdle: whyIdle() };
      if (violation === undefined || because === undefined) return { ...state, violation };
      return { ...state, violation: undefined, expectedFailure: { ...violation, because } };
    });
  }

  isUndecided(): boolean {
    return this.running.some(({ isUndecided }) => isUndecided?.());
  }

  capture(): ChecksCapture {
    return {
      firstViolation: this.firstViolation,
      expected: this.expected,
      incomplete: this.incomplete,
      checkers: captureAll(this.running),
    };
  }

  restore(captured: ChecksCapture): void {
    assert(
      captured.checkers.length === this.running.length,
      "a capture of other checkers cannot be restored",
    );
    this.subscriptions.reset();
    restoreAll(this.running, captured.checkers);
    this.firstViolation = captured.firstViolation;
    this.expected = captured.expected;
    this.incomplete = captured.incomplete;
  }

  private tell(place: number, node: Node): void {
    const check = this.running[place] as RunningChecker;
    if (check.violation !== undefined) return;
    try {
      check.afterEvent(node, this.world.nowUs);
    } catch (error) {
      this.contain(error, node, place);
    }
    if (check.violation !== undefined) this.note(this.checkers[place] as Checker, check.violation);
  }

  /** The checker goes on, and can still find a violation. */
  private contain(error: unknown, node: Node, place: number): void {
    if (!mayHaveReadConsoleData(this.world.nodes, node)) throw error;
    const { id } = this.checkers[place] as Checker;
    if (Object.hasOwn(this.incomplete, id)) return;
    const reason = `it could not read a state on ${node.name} at ${this.world.nowUs / 1e6} s, after a console entry`;
    this.incomplete = { ...this.incomplete, [id]: reason };
  }

  private note({ id }: Checker, violation: Violation): void {
    const because = this.whyExpected(id);
    if (because === undefined) this.firstViolation ??= { ...violation, checker: id };
    else this.expected = { ...this.expected, [id]: because };
  }
}
