/** The screen of a phone in a class: the state of its connection, and the open activities or why it had to leave. */

import { Phone, type PhoneState, type SavedPhone } from "../model/phone.ts";
import { type CloseReason, spacedCode } from "../model/protocol.ts";
import { PHONE_ACTIVITIES } from "./activities/index.ts";
import type { AnyPhoneActivity } from "./activity.ts";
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

interface Mounted {
  readonly tab: HTMLButtonElement;
  readonly section: HTMLElement;
  readonly update: ReturnType<AnyPhoneActivity["mount"]>;
  /** The view that it shows, as JSON. */
  shown?: string;
  urgent?: number | undefined;
}

interface ActivityTabs {
  readonly root: HTMLElement;
  update(state: PhoneState): void;
}

/** Shows the open activities, one at a time. One that opens comes to the front; the others keep what was entered. */
function activityTabs(send: (activity: string, message: unknown) => void): ActivityTabs {
  const mounted = new Map<string, Mounted>();
  const tabs = element("nav", { className: "row", ariaLabel: "Activities", hidden: true });
  const waiting = element(
    "section",
    { hidden: true },
    element("h2", {}, "You are in"),
    element("p", { className: "hint" }, "Watch the presenter’s screen. The next question will appear here."),
  );
  const root = element("div", { className: "activities" }, tabs, waiting);
  const choose = (chosen: string | undefined): void => {
    for (const [id, { tab, section }] of mounted) {
      section.hidden = id !== chosen;
      tab.setAttribute("aria-pressed", String(id === chosen));
    }
  };
  const open = ({ id, title, mount }: AnyPhoneActivity): Mounted => {
    const tab = tabs.appendChild(element("button", { onclick: () => choose(id) }, title));
    const section = root.appendChild(element("section", { ariaLabel: title, tabIndex: -1 }));
    const made = { tab, section, update: mount(section, (message) => send(id, message)) };
    mounted.set(id, made);
    choose(id);
    return made;
  };
  const close = (id: string, { tab, section }: Mounted): void => {
    mounted.delete(id);
    tab.remove();
    section.remove();
    if (!section.hidden) choose([...mounted.keys()].at(-1));
  };
  const update = ({ shared, own, outbox }: PhoneState): void => {
    if (own === null) return;
    for (const [id, one] of mounted) if (!(id in shared)) close(id, one);
    for (const activity of PHONE_ACTIVITIES.filter(({ id }) => id in shared)) {
      const { id } = activity;
      const one = mounted.get(id) ?? open(activity);
      const pending = outbox.filter((queued) => queued.activity === id).map(({ message }) => message);
      const view = { shared: shared[id], own: own.activities[id], pending };
      const text = JSON.stringify(view);
      if (text === one.shown) continue;
      one.shown = text;
      one.update(view);
      const urgent = activity.urgent?.(view.shared);
      if (urgent !== undefined && urgent !== one.urgent) choose(id);
      one.urgent = urgent;
    }
    tabs.hidden = mounted.size < 2;
    waiting.hidden = mounted.size > 0;
  };
  return { root, update };
}
