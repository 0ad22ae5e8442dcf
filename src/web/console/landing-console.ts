/** Runs entries that use the platform's modules in the console of the landing run. */

import { approveLines } from "../state/approved-lines.ts";
import { uiStore } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";
import { defaultAddress, LANDING_RUN } from "../state/session-address.ts";
import { consoleStore } from "./console-store.ts";

const NODE = "n1";
const ENTRIES_AT_US = 6_000_000;

/** False if the run was refused, and a notice has said why. */
export async function runOnLandingRun(session: Session, entries: readonly string[]): Promise<boolean> {
  approveLines(entries);
  const inputs = entries.map((text, index) => ({
    atUs: ENTRIES_AT_US + index,
    action: { kind: "console", target: NODE, text },
  }));
  const address = { ...defaultAddress([]), ...LANDING_RUN, inputs, atUs: ENTRIES_AT_US };
  if (!(await session.openLink(address, true))) return false;
  consoleStore.setState({ node: NODE });
  uiStore.setState({ consoleOpen: true, editorOpen: false });
  return true;
}
