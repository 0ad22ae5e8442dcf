/**
 * The draft of a fault in the form: its text fields and their parsing. Every edit yields a description or an error, so
 * the user sees what will happen beforehand.
 *
 * Invariant: a draft knows no fault by name; it is made from the parameters of the palette.
 */

import type { RunAssigns } from "#worker/assigns/views.ts";
import type { FaultFacade, FaultFacts, FaultParameter } from "#worker/fault-facade.ts";
import type { Action } from "#worker/protocol.ts";

export interface Draft {
  readonly fault: FaultFacts;
  readonly target: string;
  /** Field text by parameter name. Empty fields are omitted from the fault. */
  readonly values: Readonly<Record<string, string>>;
  /** Seconds; empty is now. */
  readonly at: string;
  /** The duration in seconds. Empty means until something else ends the fault. */
  readonly lasting: string;
}

export interface Fault {
  readonly action: Action;
  /** Null is now. */
  readonly atUs: number | null;
  readonly forUs: number | null;
}

export type Meaning =
  | { readonly ok: true; readonly value: Fault; readonly sentence: string }
  /** `isUnfinished` means that the input is valid so far but incomplete. */
  | { readonly ok: false; readonly error: string; readonly isUnfinished?: true };

/** The target of every network-wide fault. */
const WHOLE = "network";

export function draftOf(
  fault: FaultFacts,
  selection: string | null,
  variables: RunAssigns["variables"] = [],
): Draft {
  const values = Object.fromEntries(
    fault.parameters.map((parameter) => [
      parameter.name,
      parameter.isOptional ? "" : textOf(parameter.initial),
    ]),
  );
  // If all parameters are optional, prefill the first, so that the fault has an effect.
  const [first] = fault.parameters;
  if (
    first !== undefined &&
    fault.parameters.every(({ isOptional }) => isOptional) &&
    fault.id !== "crash_node"
  )
    values[first.name] = textOf(first.initial);
  if (fault.target === "variable") {
    const variable = variables.find(({ name }) => name === selection) ?? variables[0];
    for (const { name, type } of fault.parameters)
      if (type.is === "value" && variable !== undefined) values[name] = String(variable.example);
    return { fault, target: variable?.name ?? "", values, at: "", lasting: "" };
  }
  return { fault, target: fits(fault, selection) ? (selection ?? "") : "", values, at: "", lasting: "" };
}

/** Whether the selection is a valid target for this fault. */
export function fits({ target }: FaultFacts, selection: string | null): boolean {
  if (selection === null) return false;
  switch (target) {
    case "node":
      return /^n\d+$/.test(selection);
    case "link":
      return /^n\d+[->]n\d+$/.test(selection);
    case "process":
      return /^<n\d+\.\d+>$/.test(selection);
    case "variable":
      return /^[a-z]\w*$/.test(selection) && !/^n\d+$/.test(selection);
    default:
      return false;
  }
}

export function meaningOf(facade: FaultFacade, draft: Draft, nowUs: number): Meaning {
  const { fault } = draft;
  const target = fault.target === "world" ? WHOLE : draft.target.trim();
  if (target === "")
    return {
      ok: false,
      isUnfinished: true,
      error:
        fault.target === "variable"
          ? "Choose a variable. The field lists this scenario’s variables."
          : `Choose a ${fault.target}: select one, or enter ${EXAMPLE[fault.target]}.`,
    };
  const given = fault.parameters.filter(({ name }) => (draft.values[name] ?? "").trim() !== "");
  const values = Object.fromEntries(
    given.map((parameter) => [
      parameter.name,
      readValue(facade, parameter, draft.values[parameter.name] ?? ""),
    ]),
  );
  const made = facade.make(fault, target, values);
  if (!made.ok) return made;
  const atUs = timeOf(facade, draft.at);
  const forUs = timeOf(facade, draft.lasting);
  if (Number.isNaN(atUs) || Number.isNaN(forUs))
    return {
      ok: false,
      error:
        "Enter times in seconds, such as 2.5. An empty start means now; an empty duration means indefinitely.",
    };
  if (atUs !== null && atUs <= nowUs)
    return { ok: false, error: "That time has passed. Leave it empty to inject now." };
  if (forUs === 0)
    return { ok: false, error: "The duration must be above 0. Leave it empty for a fault with no end." };
  const lasting = forUs === null || !fault.canLast ? {} : { forUs };
  const sentence = facade.sentence({ atUs: atUs ?? nowUs, action: made.value, ...lasting });
  const value = { action: made.value, atUs, forUs: fault.canLast ? forUs : null };
  return { ok: true, value, sentence: atUs === null ? sentence.replace(/^at [^:]+/, "now") : sentence };
}

export const EXAMPLE: Readonly<Record<FaultFacts["target"], string>> = {
  node: "n3",
  link: "n1-n2, or n1>n2 for one way",
  process: "<n3.17>, or n3:consensus by its name",
  module: "job_worker, or n3/job_worker",
  variable: "",
  agent: "agent_03",
  world: "",
};

/** Returns null for an empty field and NaN for an invalid time. */
function timeOf(facade: FaultFacade, text: string): number | null {
  if (text.trim() === "") return null;
  const us = facade.parseTime(text);
  return us.ok ? us.value : Number.NaN;
}

/** Joins list items with commas, and nested lists with bars. */
function textOf(value: FaultParameter["initial"]): string {
  if (!Array.isArray(value)) return String(value);
  const isNested = value.some((item) => Array.isArray(item));
  return value.map((item) => (Array.isArray(item) ? item.join(" ") : item)).join(isNested ? " | " : ", ");
}

function readValue(facade: FaultFacade, { type }: FaultParameter, text: string): unknown {
  const words = (part: string): readonly string[] => part.split(/[\s,]+/).filter(Boolean);
  switch (type.is) {
    case "number":
      return facade.parseNumber(text, type.isWhole) ?? Number.NaN;
    case "nodes":
    case "links":
    case "settings":
      return words(text);
    case "groups":
      return text.split("|").map(words);
    case "value":
      return text === "true" || text === "false" ? text === "true" : (facade.parseNumber(text) ?? text);
    default:
      return text;
  }
}
