/** The presenter's panel beside the running simulation: the class code, the activities and the roster. */
import { useCallback, useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import { TabList, TabPanel, Tabs } from "#dashboard/parts/aria/tabs.tsx";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { useSession } from "#dashboard/state/session-context.tsx";
import { keepFocus } from "../../model/keep-focus.ts";
import { spacedCode } from "../../model/protocol.ts";
import { ACTIVITIES } from "./activities/index.ts";
import type { AnyActivity } from "./activity.ts";
import { currentClass } from "./current-class.ts";
import { JoinDialog } from "./join-dialog.tsx";
import { forgetClass, type LiveClass, openClass } from "./live-class.ts";
import { Roster } from "./roster.tsx";
import "../teach/panel.css";
import "../teach/bench.css";
import "./live.css";

const TABS = [...ACTIVITIES.map(({ id, title }) => [id, title] as const), ["roster", "Class"] as const];

const TROUBLE = {
  connecting: "Connecting to the relay… Phones keep their answers meanwhile.",
  replaced: "This class continues in another tab.",
  full: "The relay takes no more classes. Try again later.",
} as const;

export function LivePanel() {
  const session = useSession();
  const [live, setLive] = useState<LiveClass | undefined>(undefined);
  useEffect(() => {
    const unmounted = new AbortController();
    const opening = openClass(session, unmounted.signal);
    void opening.then(setLive);
    return () => {
      unmounted.abort();
      void opening.then((opened) => opened?.close());
    };
  }, [session]);
  return live === undefined ? null : <Panel live={live} />;
}

function useCurrentClass(live: LiveClass, show: (activity: string) => void): void {
  useEffect(() => {
    currentClass.setState({ live, show });
    return () => currentClass.setState({}, true);
  }, [live, show]);
}

function Panel({ live }: { readonly live: LiveClass }) {
  const { store } = live;
  const status = useStore(store, (view) => view.status);
  const code = useStore(store, (view) => view.code);
  const isLocked = useStore(store, (view) => view.isLocked);
  const online = useStore(store, ({ students }) => students.filter(({ isOnline }) => isOnline).length);
  const [tab, setTab] = useState(TABS[0]?.[0] ?? "roster");
  const [isCompact, setIsCompact] = useState(false);
  const [showsCode, setShowsCode] = useState(live.isNew);
  const activity = ACTIVITIES.find(({ id }) => id === tab);
  const panel = useRef<HTMLElement>(null);
  useEffect(() => keepFocus(panel.current as HTMLElement, ".teach-content"), []);
  const show = useCallback((id: string): void => {
    setTab(id);
    setIsCompact(false);
  }, []);
  useCurrentClass(live, show);
  const hideCode = (): void => {
    setShowsCode(false);
    panel.current?.focus();
  };
  const isOver = status === "replaced" || status === "full";
  return (
    <aside
      ref={panel}
      tabIndex={-1}
      className="side-panel live bench"
      data-compact={isCompact}
      aria-label="Live class"
    >
      <header className="panel-header live-header">
        <h2>
          <span className="live-code">{code === null ? "Live class" : spacedCode(code)}</span>
          <span className="hint">{`${online} online${isLocked ? ", locked" : ""}`}</span>
        </h2>
        <Button disabled={code === null || isOver} onPress={() => setShowsCode(true)}>
          QR code
        </Button>
        <Button onPress={() => setIsCompact(!isCompact)}>{isCompact ? "Expand" : "Collapse"}</Button>
      </header>
      <p className="live-trouble" role="status">
        {status === "live" ? "" : TROUBLE[status]}
        {isOver ? <Button onPress={forgetClass}>Close</Button> : null}
      </p>
      {isCompact || isOver ? null : (
        <Tabs tab={tab} onChoose={setTab}>
          <TabList label="Live class" tabs={TABS} />
          <TabPanel key={tab} id={tab} className="teach-body">
            <div className="teach-content" tabIndex={-1}>
              {activity === undefined ? (
                <Roster live={live} />
              ) : (
                <ActivityPanel live={live} activity={activity} />
              )}
            </div>
          </TabPanel>
        </Tabs>
      )}
      {ACTIVITIES.filter(({ id }) => !isOver && (isCompact || id !== tab)).map((one) => (
        <Notice key={one.id} live={live} activity={one} onShow={() => show(one.id)} />
      ))}
      {showsCode && code !== null ? (
        <JoinDialog relay={live.relay} code={code} online={online} onClose={hideCode} />
      ) : null}
    </aside>
  );
}

interface ActivityProps {
  readonly live: LiveClass;
  readonly activity: AnyActivity;
}

function Notice({ live, activity, onShow }: ActivityProps & { readonly onShow: () => void }) {
  const text = useStore(live.store, ({ states }) => activity.notice?.(states[activity.id]));
  if (!text) return null;
  return (
    <p className="callout live-notice">
      <b>{text}</b>
      <Button variant="primary" onPress={onShow}>
        Show
      </Button>
    </p>
  );
}

function ActivityPanel({ live, activity }: ActivityProps) {
  const state = useStore(live.store, (view) => view.states[activity.id]);
  // A panel may read the roster from its context.
  useStore(live.store, (view) => view.students);
  const context = live.contexts.get(activity.id);
  return context === undefined ? null : <activity.Panel state={state} context={context} />;
}
