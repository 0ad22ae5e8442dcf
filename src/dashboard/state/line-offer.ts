/** Asks the user about console lines that are not theirs, and then passes the request on, with or without them (guard-console.ts). */

import type { Client } from "#worker/client.ts";
import { keepParts } from "#worker/keep-offline.ts";
import type { Action, InputRecord, MountRequest, Opened, OpenRequest, Reply } from "#worker/protocol.ts";
import { codeIn } from "#worker/user-code.ts";
import { approveLines, isLineApproved } from "./approved-lines.ts";
import { partsOff } from "./display.ts";
import type { RunStore } from "./run-store.ts";
import { addNotice, type LineOffer, type UiStore } from "./ui-store.ts";

export interface Page {
  readonly client: Client;
  readonly runStore: RunStore;
  readonly uiStore: UiStore;
}

type Input = Pick<InputRecord, "action"> & Partial<InputRecord>;
type Decision = Parameters<LineOffer["decide"]>[0];

const NOT_RUN = { ok: false, error: "The console lines were not run." } as const;
const WITHOUT_LINES = "The run was opened without its console lines, so it may differ from the original.";

export async function open(
  { client, runStore, uiStore }: Page,
  request: OpenRequest,
  views: readonly MountRequest[] | undefined,
  isLatest: () => boolean,
): Promise<Reply<Opened>> {
  const { branches, ...plain } = request;
  const all = [request, ...(branches?.plans ?? [])].flatMap(({ inputs }) => inputs);
  /** The page needs some run to show while this one waits, or if Elixir cannot be fetched. */
  const showStart = async (): Promise<void> => {
    if (isLatest() && runStore.getState().opened === undefined)
      await client.open({ ...plain, inputs: [], seekUs: 0, playing: false }, views);
  };
  let decision: Decision = "approved";
  if (all.some(isForeign)) {
    await showStart();
    if (isLatest()) decision = await ask(uiStore, all);
  }
  if (!isLatest() || decision === "withdrawn") return NOT_RUN;
  const inputs = request.inputs.filter(({ action }) => action.kind !== "console");
  const reply = await client.open(decision === "approved" ? request : { ...plain, inputs }, views);
  if (!reply.ok) await showStart();
  else if (decision === "declined") addNotice(uiStore, "info", WITHOUT_LINES);
  else if (codeIn(request.parameters) === undefined) keepParts("elixir");
  return reply;
}

export async function plan({ client, uiStore }: Page, coming: readonly InputRecord[]): Promise<Reply> {
  if (coming.some(isForeign) && (await ask(uiStore, coming)) === "withdrawn") return NOT_RUN;
  return client.plan(coming.filter((input) => !isForeign(input)));
}

export async function act({ client, uiStore }: Page, action: Action): Promise<Reply<InputRecord>> {
  if (isForeign({ action })) await ask(uiStore, [{ action }]);
  return isForeign({ action }) ? NOT_RUN : client.act(action);
}

/** The worker has not validated the input yet, so its text may be anything. */
function textOf({ action }: Input): string | undefined {
  return action.kind === "console" ? String(action.text) : undefined;
}

function isForeign(input: Input): boolean {
  const text = textOf(input);
  return text !== undefined && !isLineApproved(text);
}

function ask(uiStore: UiStore, inputs: readonly Input[]): Promise<Decision> {
  uiStore.getState().lineOffer?.decide("withdrawn");
  const lines = inputs.flatMap((input) => {
    const { atUs, action } = input;
    const text = textOf(input);
    return text === undefined
      ? []
      : { ...(atUs !== undefined && { atUs }), node: String(action.target), text };
  });
  const { consoleOpen: wasOpen, display } = uiStore.getState();
  // The results are shown, unless the link leaves the tools out.
  const hasTools = !partsOff(display).some((part) => part.endsWith("tools"));
  return new Promise((resolve) => {
    const decide = (decision: Decision): void => {
      if (decision === "approved") approveLines(lines.map(({ text }) => text));
      uiStore.setState({ lineOffer: null, consoleOpen: wasOpen || (hasTools && decision === "approved") });
      resolve(decision);
    };
    uiStore.setState({ consoleOpen: true, lineOffer: { lines, decide } });
  });
}
