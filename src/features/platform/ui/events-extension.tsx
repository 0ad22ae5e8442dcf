/** The Events page of the platform: the event store, with correlation ids to follow, beside the simulator's trace. */
import { type ReactNode, useEffect } from "react";
import { TabList, TabPanel, Tabs } from "../../../web/aria/tabs.tsx";
import { useThrottled } from "../../../web/charts/use-throttled.ts";
import type { ExtensionProps, LensProps } from "../../../web/lens.ts";
import { isEventId } from "../../../web/pages/events/event-params.ts";
import { Card, Page } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { formatCount } from "../../../web/widgets/format.ts";
import { usePush } from "../../../web/widgets/use-push.ts";
import type { StoreData, StoredEventRow } from "../view/assigns.ts";
import { counted, timeColumn } from "./page-elements.tsx";

const TABS = [
  ["store", "Event store"],
  ["trace", "Trace"],
] as const;

/** Rows that move faster cannot be read or pressed. */
const READ_INTERVAL_MS = 1_000;

const COLUMNS: readonly Column<StoredEventRow>[] = [
  timeColumn("Time", ({ atUs }) => atUs),
  { title: "Event", value: ({ text }) => text, widthPx: 540 },
  { title: "Node", value: ({ node }) => node, widthPx: 68 },
  { title: "Type", value: ({ type }) => type, widthPx: 210 },
  { title: "Correlation id", value: ({ correlation }) => correlation },
];

export function Extension({ Base, ...props }: ExtensionProps<"events">): ReactNode {
  const { assigns, params, selection } = props;
  const push = usePush(props);
  // Only the trace can explain an event that was selected elsewhere.
  useEffect(() => {
    if (isEventId(selection)) push({ tab: "trace" });
  }, [selection, push]);
  if (assigns.store === null) return <Base {...props} />;
  const tab = params["tab"] === "trace" ? "trace" : "store";
  return (
    <div className="platform-events">
      <Tabs tab={tab} onChoose={(chosen) => push({ tab: chosen })}>
        <TabList label="Source of events" tabs={TABS} />
        <TabPanel id={tab}>
          {tab === "trace" ? (
            <Base {...props} />
          ) : (
            assigns.store && <Store {...props} store={assigns.store} />
          )}
        </TabPanel>
      </Tabs>
    </div>
  );
}

function Store(props: LensProps<"events"> & { readonly store: StoreData }): ReactNode {
  const push = usePush(props);
  const intervalMs = props.playing ? READ_INTERVAL_MS : 0;
  const store = useThrottled(props.store, intervalMs, props.store.correlation);
  const { totals, correlation, isProposal, rows } = store;
  const isFollowing = correlation !== "";
  const counts = (["emitted", "stored", "retained", "dropped"] as const).map(
    (name) => `${formatCount(totals[name])} ${name}`,
  );
  const buttons = (
    <>
      {isProposal ? <Button onPress={() => props.select(correlation)}>Inspect the proposal</Button> : null}
      <Button onPress={() => push({ correlation: "" })}>Show all events</Button>
    </>
  );
  return (
    <Page label="Event store" lead={`${counts.join(", ")}.`}>
      <Card
        title={isFollowing ? `Correlation id ${correlation}` : "Newest events"}
        hint={
          isFollowing
            ? `${counted(rows.length, "event")}, oldest first`
            : "select one to follow its correlation id"
        }
        action={isFollowing ? buttons : null}
      >
        <Table
          label="Stored events"
          columns={COLUMNS}
          rows={rows}
          rowId={({ id }) => id}
          onSelect={(row) => push({ correlation: row.correlation })}
          visibleRowsMax={18}
          empty={isFollowing ? "No store retains an event with this id." : "No event has been stored yet."}
        />
      </Card>
    </Page>
  );
}
