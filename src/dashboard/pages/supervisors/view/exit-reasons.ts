/** Exit reasons in plain English: what OTP's term says about how a process ended. */

import { describeElixirCrash, formatTerm, type Term } from "#beam/kernel/index.ts";

/** Errors of the runtime by name (Erlang reference manual, "Exit Reasons"). */
const ERRORS: Readonly<Record<string, string>> = {
  badarg: "a function was called with an invalid argument",
  badarith: "an arithmetic operation had an invalid operand",
  badmatch: "a value did not match the expected pattern",
  case_clause: "no case clause matched",
  function_clause: "no function clause matched the arguments",
  if_clause: "no if clause was true",
  undef: "it called a function that does not exist",
  system_limit: "a system limit was reached",
};

const ATOMS: Readonly<Record<string, string>> = {
  normal: "It finished its work and exited normally.",
  shutdown: "An orderly shutdown, usually requested by its supervisor.",
  killed: "It was sent exit(pid, kill), which cannot be trapped; terminate does not run.",
  kill: "It exited with reason kill. Unlike the kill signal, linked processes can trap this.",
  noproc: "It was linked to, or called, a process that does not exist.",
  noconnection: "The connection to another node was lost.",
  timeout: "It timed out waiting for a reply.",
};

/** Explains a reason in one sentence. `undefined` stands for an exit that no process observed. */
export function explainReason(reason: Term): string {
  if (reason === undefined) return "The exit reason is unknown.";
  if (typeof reason === "string") return ATOMS[reason] ?? abnormal(reason);
  if (!Array.isArray(reason)) return abnormal(reason);
  const [first, second] = reason as readonly Term[];
  if (first === "shutdown" && reason.length === 2)
    return `An orderly shutdown with details: ${formatTerm(second, 60)}. Supervisors treat it as shutdown.`;
  if (second === "$stack") return raised(first);
  const crash = describeElixirCrash(reason);
  if (crash !== undefined) return `It crashed: ${crash}.`;
  if (first === "noproc") return "It called a process that does not exist.";
  if (first === "timeout") return "Its call to another process timed out.";
  if (first === "nodedown" || first === "noconnection") return "It called a process on a disconnected node.";
  return abnormal(reason);
}

function raised(error: Term): string {
  const text = formatTerm(error, 60);
  const known = ERRORS[typeof error === "string" ? error : formatTerm((error as readonly Term[])[0] ?? "")];
  if (Array.isArray(error) && error[0] === "nocatch") return `It crashed with an uncaught throw: ${text}.`;
  return known === undefined
    ? `It crashed with an uncaught error: ${text}.`
    : `It crashed: ${known} (${text}).`;
}

function abnormal(reason: Term): string {
  return `It exited with a custom reason, ${formatTerm(reason, 60)}, which counts as abnormal.`;
}
