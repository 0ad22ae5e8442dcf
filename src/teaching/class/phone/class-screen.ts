/** The screen of a phone in a class: the state of its connection, and the open activities or why it had to leave. */

import { Phone, type PhoneState, type SavedPhone } from "../model/phone.ts";
import { type CloseReason, spacedCode } from "../model/protocol.ts";
import { activityTabs } from "./activity-tabs.ts";
import { element } from "./element.ts";
import { writeSaved } from "./storage.ts";

export type Exit = "unknown" | "retry" | "leave";

const ENDINGS: Readonly<
  Record<Exclude<CloseReason, "unknown">, readonly [title: string, text: string, retry?: string]>
> = {
  locked: ["This class is locked", "Ask the presenter to unlock it.", "Try again"],
  full: ["This class is full", "It takes no more students.", "Try again"],
  removed: ["You were removed", "The presenter has removed you from this class."],
  ended: ["The class has ended", "You can close this page."],
  replaced: ["Open in another tab", "You joined this class again in another tab.", "Use this tab"],
};

/** Returns how to stop. */
export function showClass(
  main: HTMLElement,
  relayUrl: string,
  saved: SavedPhone,
  exit: (exit: Exit) => void,
): () => void {
  const who = element("bdi");
  const line = element("p", { className: "connection", role: "status" }, "Joining…");
  const problem = element("p", { className: "problem", role: "alert" });
  const leave = element("button", { className: "quiet", onclick: () => exit("leave") }, "Enter another code");
  const tabs = activityTabs((activity, message) => {
    problem.textContent = phone.send(activity, message) ? "" : "Not sent: too many messages are waiting.";
  });
  const onChange = (state: PhoneState): void => {
    const { status, own, outbox } = state;
    if (status === "unknown") exit("unknown");
    else if (status === "connecting" || status === "away" || status === "live") {
      if (own !== null) who.textContent = own.nickname || `Student ${own.number}`;
      const text = connectionText(state);
      if (line.textContent !== text) line.textContent = text;
      if (outbox.length === 0) problem.textContent = "";
      line.dataset["status"] = own === null ? "joining" : status;
      leave.hidden = status === "live";
      tabs.update(state);
    } else {
      if (status === "ended") writeSaved(saved.code, undefined);
      const [title, text, retry] = ENDINGS[status];
      const again = element("button", { className: "primary", onclick: () => exit("retry") }, retry ?? "");
      const reason = element("section", { role: "alert" }, element("h1", {}, title), element("p", {}, text));
      leave.hidden = false;
      main.replaceChildren(reason, ...(retry === undefined ? [] : [again]), leave);
    }
  };
  const phone: Phone = new Phone({
    openSocket: () => new WebSocket(`${relayUrl}/phone`),
    saved,
    save: (next) => writeSaved(saved.code, next),
    onChange,
  });
  const header = element("header", {}, element("h1", {}, `Class ${spacedCode(saved.code)}`), who);
  main.replaceChildren(header, line, tabs.root, problem, leave);
  const listening = new AbortController();
  for (const type of ["online", "visibilitychange"])
    addEventListener(type, () => phone.retryNow(), { signal: listening.signal });
  return () => {
    listening.abort();
    phone.close();
  };
}

function connectionText({ status, own, outbox }: PhoneState): string {
  if (status === "live") return "Connected";
  const kept = outbox.length === 0 ? "" : " Your answer is kept and will be sent.";
  if (status === "away") return `Waiting for the presenter to reconnect…${kept}`;
  return `${own === null ? "Joining…" : "Reconnecting…"}${kept}`;
}
