/** Links to what a figure shows. */

import type { Parameters } from "#worker/protocol.ts";
import { type Display, WHOLE_PAGE } from "../../state/display.ts";
import { uiStore } from "../../state/hooks.ts";
import { withEndCheck } from "../../state/link-fields.ts";
import type { Session } from "../../state/session.ts";
import { type Address, writeAddress } from "../../state/url-state.ts";
import type { FigureMoment } from "./handle.ts";
import type { FigureSpec } from "./spec.ts";

function isSetting(entry: [string, unknown]): entry is [string, string | number | boolean] {
  return entry[1] !== "" && ["string", "number", "boolean"].includes(typeof entry[1]);
}

/** Those of a page's parameters that a link can hold. */
export function listSettings(params: FigureSpec["params"]): Parameters {
  return Object.fromEntries(Object.entries(params).filter(isSetting));
}

function linkTo(spec: FigureSpec, view: Pick<Address, "atUs" | "untilUs" | "display">): string {
  const { scenario, seed, page: lens, speed, inputs, parameters, defects } = spec;
  const viewParams = listSettings(spec.params);
  const address = {
    scenario,
    seed,
    lens,
    speed,
    inputs,
    parameters,
    defects,
    viewParams,
    selection: null,
    ...view,
  };
  return new URL(withEndCheck(writeAddress(address)), location.href).href;
}

export function dashboardLink({ spec, nowUs }: Pick<FigureMoment, "spec" | "nowUs">): string {
  return linkTo(spec, { atUs: nowUs, untilUs: null });
}

/** The figure as it opens, for its readers to act on. A loop replays the actions that have been taken, if there are any. */
export function embedLink({ spec, opening }: Pick<FigureMoment, "spec" | "opening">, loops: boolean): string {
  const shown = loops && spec.inputs.some(({ atUs }) => atUs > spec.startUs) ? spec : opening;
  const display: Display = { ...WHOLE_PAGE, frame: "embed", ...(loops && { loop: true }) };
  const params = { ...shown.params, button: shown.button };
  return linkTo({ ...shown, params }, { atUs: shown.startUs, untilUs: shown.endUs, display });
}

/** The dashboard's page, with the selection, which a figure does not have. */
export function linkToPage(session: Session, display: Display): string {
  const before = uiStore.getState().display;
  uiStore.setState({ display });
  const hash = session.linkHash();
  uiStore.setState({ display: before });
  return new URL(hash, location.href).href;
}

export function openInNewTab(link: string): void {
  window.open(link, "_blank", "noopener");
}
