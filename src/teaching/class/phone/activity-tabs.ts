/** Shows the open activities, one at a time. One that opens comes to the front; the others keep what was entered. */

import type { PhoneState } from "../model/phone.ts";
import { PHONE_ACTIVITIES } from "./activities/index.ts";
import type { AnyPhoneActivity } from "./activity.ts";
import { element } from "./element.ts";

interface Mounted {
  readonly tab: HTMLButtonElement;
  readonly section: HTMLElement;
  readonly update: ReturnType<AnyPhoneActivity["mount"]>;
  /** The view that it shows, as JSON. */
  shown?: string;
  urgent?: number | undefined;
}

export interface ActivityTabs {
  readonly root: HTMLElement;
  update(state: PhoneState): void;
}

export function activityTabs(send: (activity: string, message: unknown) => void): ActivityTabs {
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
