/** What an embed tells the page around it, and hears from it. */

/**
 * **Share → Embed** embeds any page of the dashboard, and shows one without a picture whole. An embed takes no focus, and
 * scales its picture down to a frame that is too low. It exchanges these messages with the page around it, through
 * `postMessage`.
 *
 * | message | direction | meaning |
 * |---|---|---|
 * | `{ type: "mabeam:height", height }` | to the host | the height in pixels at which the picture has its natural size; the script in the embed code applies it |
 * | `{ type: "mabeam:key", key }` | to the host | Page Up or Page Down was pressed, or an arrow, Space or Escape that no control of the figure uses |
 * | `"slide:stop"`, `"slide:start"` | from the host | the figure's slide has been left, or is shown again |
 *
 * @format Embed
 */

import { useEffect, useState } from "react";

/** The keys that turn slides, with the codes by which reveal.js knows them. */
const SLIDE_KEYS: Readonly<Record<string, number>> = {
  Escape: 27,
  " ": 32,
  PageUp: 33,
  PageDown: 34,
  ArrowLeft: 37,
  ArrowUp: 38,
  ArrowRight: 39,
  ArrowDown: 40,
};

const TYPING = "input:not([type=range]), textarea, select, [contenteditable=true]";
const PRESSABLE = "button, summary, [role=button]";

/** Any site may embed a figure, and a message holds nothing but a height or a slide key. */
function tell(message: unknown): void {
  if (window.parent !== window) window.parent.postMessage(message, "*");
}

export function tellHeight(height: number): void {
  tell({ type: "mabeam:height", height });
}

/** A presenter's remote sends Page Up and Page Down, so these turn slides even from the scrubber. */
function isUsedBy(target: EventTarget | null, key: string): boolean {
  if (!(target instanceof Element) || key.startsWith("Page")) return false;
  if (target.matches(TYPING) || target.closest("dialog, .popover") !== null) return true;
  return key === " "
    ? target.closest(PRESSABLE) !== null
    : key !== "Escape" && target.matches("[type=range]");
}

function forwardKey(event: KeyboardEvent): void {
  const { key, target } = event;
  const code = SLIDE_KEYS[key];
  if (code === undefined || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
  // The dashboard's shortcuts listen on the window.
  event.stopPropagation();
  if (isUsedBy(target, key)) return;
  if (target instanceof HTMLInputElement) event.preventDefault();
  tell({ type: "mabeam:key", key });
  tell(JSON.stringify({ method: "triggerKey", args: [code] }));
}

/** Forwards the slide keys. Returns false while the host says that the embed's slide is not shown. */
export function useHost(): boolean {
  const [isShown, setIsShown] = useState(true);
  useEffect(() => {
    if (window.parent === window) return undefined;
    const onMessage = ({ source, data }: MessageEvent): void => {
      if (source !== window.parent || (data !== "slide:start" && data !== "slide:stop")) return;
      setIsShown(data === "slide:start");
      if (data === "slide:stop" && document.hasFocus()) window.parent.focus();
    };
    document.addEventListener("keydown", forwardKey);
    window.addEventListener("message", onMessage);
    return () => {
      document.removeEventListener("keydown", forwardKey);
      window.removeEventListener("message", onMessage);
    };
  }, []);
  return isShown;
}
