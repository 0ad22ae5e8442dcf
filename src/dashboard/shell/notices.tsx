/** Toast notices: problems stay until dismissed, and other notices disappear by themselves. */
import { useEffect, useRef } from "react";
import { Button, IconButton } from "../parts/widgets/button.tsx";
import { Icon } from "../parts/widgets/icon.tsx";
import { askAboutDelays } from "../state/delay-notices.ts";
import { uiStore, useUi } from "../state/hooks.ts";
import { dismissNotice, type Notice } from "../state/ui-store.ts";
import "./notices.css";

const INFO_SHOWN_MS = 6_000;
/** A longer notice stays until a slow reader has finished it. */
const READING_MS_PER_WORD = 600;

/** The shell renders the floating notices, and the page area the docked ones. */
export function Notices({ isDocked = false }: { readonly isDocked?: boolean }) {
  const notices = useUi((state) => state.notices).filter(
    ({ coversPage, action }) => !coversPage && isDocked === (action?.isDocked ?? false),
  );
  useEffect(() => (isDocked ? undefined : askAboutDelays(uiStore)), [isDocked]);
  if (isDocked && notices.length === 0) return null;
  return (
    <div
      className={isDocked ? "notices-docked" : "notices"}
      role="log"
      aria-label={isDocked ? "About this run" : "Notices"}
    >
      {notices.map((notice) => (
        <NoticeCard key={notice.id} notice={notice} />
      ))}
    </div>
  );
}

function NoticeCard({ notice }: { readonly notice: Notice }) {
  const dismiss = () => dismissNotice(uiStore, notice.id);
  const card = useRef<HTMLDivElement>(null);
  const takesFocus = notice.action?.takesFocus === true;
  // The card takes it, and not its button, which a repeated key would press.
  useEffect(() => (takesFocus ? card.current?.focus() : undefined), [takesFocus]);
  useEffect(() => {
    if (notice.tone === "problem" || notice.action !== undefined || notice.isPending) return;
    const shownMs = Math.max(INFO_SHOWN_MS, READING_MS_PER_WORD * notice.text.split(" ").length);
    const timer = setTimeout(() => dismissNotice(uiStore, notice.id), shownMs);
    return () => clearTimeout(timer);
  }, [notice]);
  return (
    <div
      ref={card}
      tabIndex={takesFocus ? -1 : undefined}
      className={`floating notice notice-${notice.tone}`}
    >
      <Icon name={notice.tone === "problem" ? "alert" : "info"} size={16} />
      <p>{notice.text}</p>
      {notice.action?.other && (
        <Button onPress={notice.action.other.press}>{notice.action.other.label}</Button>
      )}
      {notice.action === undefined ? null : (
        <Button onPress={notice.action.press}>{notice.action.label}</Button>
      )}
      <IconButton label="Dismiss" icon={<Icon name="close" size={14} />} onPress={dismiss} />
    </div>
  );
}
