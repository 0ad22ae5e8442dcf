/** The actions that a figure's plan can name besides the built-in ones. The page reads a plan before any code has run. */

import type { CustomAction } from "../../../host/input-facts.ts";

type Kind = CustomAction["kind"];

const DEFINITION = /^[^#\n]*\bdef +((?:fault|cure)_[a-z0-9][a-z0-9_]*)(?:\(\))?(?![\w(?!])/gm;

function actionOf(kind: string, verb: string, name: string): CustomAction {
  const phrases = [...(/^\d/.test(name) ? [] : [`${verb} ${name}`]), `${verb}_${name}`];
  const words = { title: name, what: "", phrases: phrases.map((one) => ({ words: one })) };
  return { kind: kind as Kind, target: "world", fields: [], ...words };
}

/** Their kinds and phrases are those of elixir/project/own-faults.ts. The run refuses one that its code turns out to lack. */
export function listFaultActions(elixir: string): readonly CustomAction[] {
  const defined = new Set(Array.from(elixir.matchAll(DEFINITION), ([, name = ""]) => name));
  const names = [...defined].flatMap((name) => /^fault_(.*)/.exec(name)?.[1] ?? []);
  // A plan may write a plural as a singular, so `drop` has to be tried before `drops`.
  return names.sort().flatMap((name) => {
    const fault = actionOf(`fault_${name}`, "fault", name);
    const cure = actionOf(`cure_fault_${name}`, "cure", name);
    return defined.has(`cure_${name}`) ? [{ ...fault, cure: cure.kind }, cure] : fault;
  });
}
