/**
 * The definition of one kind of action. Parsing, plan phrases, the Inject fault panel, the nemesis, the effect and the
 * narration all read this one object.
 */

import type { ByEvent } from "../domain-log.ts";
import type { Scenario } from "../scenario.ts";
import type { World } from "../world.ts";
import type { Action, ActionKind, ActionOf } from "./action.ts";
import type { FaultDeclaration } from "./fault-declaration.ts";

/** What an effect may use. It runs within a step, so it must not step or restore the world, or schedule inputs. */
export type Affected = Pick<
  World,
  | "scenario"
  | "parameters"
  | "nodes"
  | "network"
  | "controls"
  | "requests"
  | "nowUs"
  | "bootNode"
  | "refresh"
  | "syncUs"
  | "outages"
  | "distribution"
  | "transport"
>;

/** `custom` is for the actions of a user's code, which the page learns from the worker. */
export type FaultFamily = "network" | "node" | "process" | "storage" | "load" | "custom";

/**
 * | target | written as |
 * |---|---|
 * | node | `n3` |
 * | link | `n1-n2` or `n1 from n2`; one direction: `n1>n2` |
 * | process | by registered name, `n3:consensus` or `n1:Blog.Repo`, or by pid, `<n3.17>`; a dotted name alone, `Blog.Repo`, is the one on n1 |
 * | module | on every node `job_worker`, on one `n3/job_worker` |
 * | variable | `learning_rate` |
 * | agent | `agent_03` |
 *
 * @reference plans Targets
 */
export type TargetKind = "node" | "link" | "process" | "module" | "world" | "variable" | "agent";

/** What a field may hold. Numbers have both ends included. */
export type FieldType =
  | { readonly is: "number"; readonly min: number; readonly max: number; readonly isWhole: boolean }
  | { readonly is: "choice"; readonly of: readonly string[] }
  | { readonly is: "reason" }
  | { readonly is: "nodes" }
  | { readonly is: "groups" }
  | { readonly is: "links" }
  | { readonly is: "value" }
  /** Texts like `momentum=0.95`. */
  | { readonly is: "settings" };

export interface FieldSpec {
  readonly name: string;
  readonly title: string;
  /** `ms`, `%`, `ppm` …; empty for a bare number or a choice. */
  readonly unit: string;
  readonly type: FieldType;
  readonly isOptional: boolean;
  /** The default in forms and examples. */
  readonly initial: number | string | boolean | readonly string[] | readonly (readonly string[])[];
}

/** A sentence in the past tense. `who` is "You" or "The script". */
type Sentence<A> = (action: A, who: string, target: string) => string;

/** Each `why…` function returns a message for the user, or undefined when there is no problem. */
export interface ActionSpec<A = Action> {
  readonly kind: ActionKind;
  readonly family: FaultFamily;
  /** Only faults are listed in the Inject fault panel and drawn by the nemesis. A cure ends a fault; an order is a command. */
  readonly role: "fault" | "cure" | "order";
  readonly title: string;
  /** What happens, in one sentence. */
  readonly what: string;
  /** Words by which the search finds it. With them, the fault panel offers it even if it is no fault. */
  readonly keywords?: readonly string[];
  /** For an action that makes the agents retune: its incident's first sentence, without a full stop. `sent` is the clients' rate just before. */
  opening?(action: A, parameters: World["parameters"], sent: number): string;
  /** It may lower the agents' score without a change of the data. Its incident then follows the score, and explains a fall with this sentence in the past tense. */
  readonly whyScoreFalls?: string;
  /** It uses the system as a client does, so it begins no incident. */
  readonly isOrdinaryUse?: boolean;
  readonly target: TargetKind;
  readonly fields: readonly FieldSpec[];
  /** True when at least one of the optional fields has to be given. */
  readonly needsOne?: boolean;
  /** Plan syntax, with placeholders for `{target}` and the required fields. The first that fits an action is written. */
  readonly phrases: readonly Phrase[];
  /** Wordings that are read but never written. */
  readonly aliases?: readonly Phrase[];
  /** For each optional field, the words before and after its value. Clauses follow the phrase, after commas. */
  readonly clauses?: Readonly<Record<string, readonly [before: string, after: string]>>;
  /** How many inputs it counts as towards the limit, when it repeats itself. Default: 1. */
  readonly inputCount?: (action: A) => number;
  /**
   * Field values of an order for campaigns to choose from, where random ones would make no sense. Other fields are drawn.
   * An empty list keeps an order or a fault out of campaigns.
   */
  readonly samples?: readonly Partial<A>[];
  /** For an action that goes on by itself: a version that is over within `leftMs`, when a campaign heals the world. */
  readonly fitWithin?: (action: A, leftMs: number) => A;
  /** It only records something in the journal: it is not narrated, and when given in the past it keeps the inputs to come. */
  readonly isAnnotation?: boolean;
  /** The action that ends it; absent when it does not last. */
  readonly end?: (action: A) => Action;
  /** The mark, the words and the cure of the fault that it begins. Undefined for harmless values, which make it a cure. */
  readonly fault?: (action: A, world: Affected) => FaultDeclaration | undefined;
  /** For a feature's fault: the events that may follow it, by name, with their sentences in its incident. They count from the first one up to a `recovery`, or up to a `fault`, which means that the response has failed. */
  readonly steps?: ByEvent<readonly [kind: "fault" | "detection" | "recovery", label: string]>;

  /** Checks the fields against each other, when the action is parsed. */
  readonly whyMalformed?: (action: A) => string | undefined;
  /** Checks it against the scenario, beyond the names of nodes and links. An invalid action is never applied. */
  readonly whyInvalid?: (scenario: Scenario, action: A) => string | undefined;
  /** Why a run with these parameters can never have it. A plan is then refused; `whySkipped` has to say the same. */
  readonly whyImpossible?: (world: World) => string | undefined;
  /** Why it has no effect at this moment. A user's action is then refused; a scheduled one is reported as skipped. */
  readonly whySkipped?: (world: World, action: A) => string | undefined;
  /** A further reason to refuse a user's action, which does not apply to a scheduled one. */
  readonly whyRefused?: (world: World, action: A) => string | undefined;

  /** The effect. Called regardless of `whySkipped`, so it must tolerate a missing target. */
  readonly apply: (world: Affected, action: A, inputSeq: number) => void;
  /**
   * True when `apply` only hands a request to a process. The action is then pending until a process calls `reportDone` or
   * `reportRefused` with its `inputSeq`. Any other action is done once it is applied.
   */
  readonly reportsOutcome?: boolean;
  /** For a request that is held while a proposal is open on one of these variables. A campaign does not count that time. */
  readonly awaitedVariables?: (action: A) => readonly string[];
  /** For a request that is sent only once: why an unanswered one can no longer take effect. It then counts as refused. */
  readonly whyLost?: (world: Affected, action: A, inputSeq: number) => string | undefined;

  /** The text in lists of inputs, where it differs from the plan phrase. */
  readonly describe?: (action: A) => string | undefined;
  /** The sentence that ends a chain of causes. Without it, the description is quoted. */
  readonly narration?: { readonly en: Sentence<A> };
}

export interface Phrase {
  readonly words: string;
  /** The phrase stands for these field values only. */
  readonly when?: Readonly<Record<string, string>>;
}

/** Types the functions of a definition by its kind. They are only ever called with actions of that kind. */
export function defineAction<K extends ActionKind>(
  spec: { readonly kind: K } & ActionSpec<ActionOf<NoInfer<K>>>,
): ActionSpec {
  return spec as unknown as ActionSpec;
}

interface NumberOptions {
  readonly unit?: string;
  readonly whole?: boolean;
  readonly optional?: boolean;
}

export function numberField(
  name: string,
  title: string,
  [min, initial, max]: readonly [min: number, initial: number, max: number],
  { unit = "", whole = false, optional = false }: NumberOptions = {},
): FieldSpec {
  return {
    name,
    title,
    unit,
    type: { is: "number", min, max, isWhole: whole },
    isOptional: optional,
    initial,
  };
}

export function choiceField(
  name: string,
  title: string,
  of: readonly string[],
  isOptional = false,
): FieldSpec {
  return { name, title, unit: "", type: { is: "choice", of }, isOptional, initial: of[0] as string };
}
