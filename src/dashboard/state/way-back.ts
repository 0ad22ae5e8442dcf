/** Offers the way back to a run that holds the user's own actions, when a button or a menu has replaced it. */

import { fileNameOf } from "#beam/world/attachments.ts";
import { codeIn } from "#worker/user-code.ts";
import type { SessionOptions } from "./session.ts";
import { currentAddress, isSameRun, linkToNow, withoutDefaults } from "./session-address.ts";
import { addRunNotice } from "./ui-store.ts";
import type { Address } from "./url-state.ts";

/** Call it before `next` opens, and the function that it returns afterwards. Undefined if nothing would be lost. */
export function prepareWayBack(
  options: SessionOptions,
  next: Address,
  returnTo: (hash: string, runId: string | undefined) => Promise<void>,
): (() => void) | undefined {
  const { assigns, opened } = options.runStore.getState();
  const ui = options.uiStore.getState();
  // The demo, a quiz, a class and an embed lead from run to run themselves.
  const isGuided =
    ui.demoOpen || ui.isClassLive || ui.carried.ask !== undefined || ui.display.frame !== "page";
  if (assigns.run === undefined || isGuided) return undefined;
  const shown = { ...ui, labs: null, course: null, playground: null };
  const left = currentAddress(options, shown);
  if (!losesActions(left, next) || isRepeat(withoutDefaults(left, options), withoutDefaults(next, options)))
    return undefined;
  const hash = linkToNow(options, shown);
  const text = `This replaced your run of “${assigns.run.scenarioTitle}”.`;
  return () =>
    addRunNotice(options.uiStore, "info", text, {
      label: "Back to my run",
      press: () => void returnTo(hash, opened?.id).then(() => document.getElementById("page")?.focus()),
      isDocked: true,
      isWayBack: true,
    });
}

function losesActions(left: Address, next: Address): boolean {
  const kept = new Set(next.inputs.map(({ atUs }) => atUs));
  return left.inputs.some(({ atUs, action }) => action.scripted !== true && !kept.has(atUs));
}

/** Whether the user has asked to start the same run, or the same file of code, again. */
function isRepeat(left: Address, next: Address): boolean {
  const [before, now] = [left, next].map(({ parameters }) => fileNameOf(codeIn(parameters) ?? ""));
  return isSameRun(left, next) || (before !== "" && before === now);
}
