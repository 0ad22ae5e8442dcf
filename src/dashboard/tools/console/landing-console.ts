/** Runs code that calls the platform's modules in the console of the landing run. */

import {
  bindNames,
  listFreeNames,
  PLATFORM_CODE_AT_US,
  removeFences,
} from "#elixir/console/platform-code.ts";
import { approveLines } from "../../state/approved-lines.ts";
import { uiStore } from "../../state/hooks.ts";
import { firstPageOf } from "../../state/navigation/index.ts";
import type { Session } from "../../state/session.ts";
import { defaultAddress, LANDING_RUN } from "../../state/session-address.ts";
import { isLocked } from "../../state/ui-store.ts";
import { consoleStore } from "./console-store.ts";

const NODE = "n1";
const PROPOSED_VARIABLE = /propose_variable_change[( ]\s*[:"](\w+)/;

/** False if the run was refused, and a notice has said why. */
export async function runOnLandingRun(session: Session, typed: readonly string[]): Promise<boolean> {
  if (isLocked(uiStore, "scenario") || isLocked(uiStore, "tools")) return false;
  // UTF-8, and so a link, cannot hold half a surrogate pair.
  const texts = typed.map((text) =>
    removeFences(text)
      .trim()
      .replace(/\p{Surrogate}/gu, "\uFFFD"),
  );
  const entries = texts.map((text, at) =>
    bindNames(text, listFreeNames(text, texts.slice(0, at).join("\n"))),
  );
  approveLines(entries);
  const inputs = entries.map((text, at) => ({
    atUs: PLATFORM_CODE_AT_US + 1 + at,
    action: { kind: "console", target: NODE, text } as const,
  }));
  const address = {
    ...defaultAddress([]),
    ...LANDING_RUN,
    lens: firstPageOf(LANDING_RUN.scenario),
    inputs,
    atUs: PLATFORM_CODE_AT_US,
    viewParams: { variable: findProposedVariable(texts) },
  };
  if (!(await session.openLink(address, true))) return false;
  consoleStore.setState({ node: NODE });
  uiStore.setState({ consoleOpen: true, editorOpen: false, labs: null });
  return true;
}

/** With this parameter, the Overview's card and chart show what a proposal changes. Empty without a proposal. */
export function findProposedVariable(texts: readonly string[]): string {
  return PROPOSED_VARIABLE.exec(texts.join("\n"))?.[1] ?? "";
}
