/** A mock session and a mock client that record their calls, for tests of the shell and of the session. */

import type { Session } from "#dashboard/state/session.ts";
import type { Client } from "#worker/client.ts";
import type { Reply } from "#worker/protocol.ts";

export interface Recorded<T> {
  readonly subject: T;
  /** Every call: name and arguments. */
  readonly calls: (readonly [string, ...unknown[]])[];
}

const DONE: Reply = { ok: true, value: null };

export function recordingSession(): Recorded<Session> {
  const calls: [string, ...unknown[]][] = [];
  const note =
    (name: string) =>
    async (...args: unknown[]): Promise<void> => {
      calls.push([name, ...args]);
    };
  const accept =
    (name: string) =>
    async (...args: unknown[]): Promise<boolean> => {
      calls.push([name, ...args]);
      return true;
    };
  const subject: Session = {
    begin: note("begin"),
    openAddressBar: note("openAddressBar"),
    navigate: note("navigate"),
    openLink: accept("openLink"),
    returnTo: note("returnTo"),
    openRun: note("openRun"),
    setFeatures: note("setFeatures"),
    act: accept("act"),
    plan: accept("plan"),
    actFromInspector: accept("actFromInspector"),
    transport: note("transport"),
    goOn: note("goOn"),
    linkHash: () => "#/run/learning-cluster?seed=42&lens=stage",
    runHash: () => "#/run/learning-cluster?seed=42&lens=stage",
    exportRun: async (format) => {
      calls.push(["exportRun", format]);
      return { fileName: `run.${format}`, mime: "text/plain", text: format };
    },
    importJournal: note("importJournal"),
    reopen: note("reopen"),
    setHidden: () => undefined,
    drawTimeUs: () => 0,
    console: recordingClient().subject,
    client: recordingClient().subject,
    end: () => undefined,
  };
  return { subject, calls };
}

/** A client whose worker accepts every request, unless `replies` overrides it. */
export function recordingClient(
  replies: Partial<Record<keyof Client, Reply<unknown>>> = {},
): Recorded<Client> {
  const calls: [string, ...unknown[]][] = [];
  const inputs: { readonly atUs: number; readonly action: never }[] = [];
  const answer = (
    name: keyof Client,
    args: readonly unknown[],
    otherwise: Reply<unknown>,
  ): Promise<never> => {
    calls.push([name, ...args]);
    return Promise.resolve((replies[name] ?? otherwise) as never);
  };
  const hello: Reply<unknown> = {
    ok: true,
    value: { protocolVersion: 1 },
  };
  const subject: Client = {
    start: () => answer("start", [], hello),
    open: (request, views) => answer("open", [request, views], { ok: true, value: { specs: [] } }),
    transport: (command) => answer("transport", [command], DONE),
    plan: (coming) => answer("plan", [coming], DONE),
    act: (action, ...rest) => {
      inputs.push({ atUs: 1_000, action: action as never });
      return answer("act", [action, ...rest], { ok: true, value: inputs.at(-1) });
    },
    mount: (request) => answer("mount", [request], DONE),
    unmount: (view) => answer("unmount", [view], DONE),
    journal: () => answer("journal", [], { ok: true, value: { journal: 1, seed: 42 } }),
    exportRun: (format) =>
      answer("exportRun", [format], {
        ok: true,
        value: { fileName: "run.txt", mime: "text/plain", text: "" },
      }),
    changeFeatures: (change) =>
      answer("changeFeatures", [change], { ok: true, value: { parameters: {}, resets: [] } }),
    completeEntry: (...args) =>
      answer("completeEntry", args, { ok: true, value: { prefix: "", choices: [] } }),
    stepToAnswer: (node) => answer("stepToAnswer", [node], { ok: true, value: false }),
    repeatInputs: (...args) => answer("repeatInputs", args, { ok: true, value: args[0] }),
    inputs: () => inputs,
    settings: () => ({}),
    reopen: (untilUs) => answer("reopen", [untilUs], DONE),
    close: () => undefined,
  };
  return { subject, calls };
}
