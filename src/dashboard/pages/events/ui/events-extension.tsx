/** The tabs that the platform adds to the Events page: the digest, the event store, its replay, and the errors. */

import { type ReactNode, use } from "react";
import type { ExtensionProps, PageProps } from "../../../page.ts";
import { useThrottled } from "../../../parts/charts/use-throttled.ts";
import { Card, Page } from "../../../parts/page.tsx";
import { EventStoreSlot } from "../../../parts/slots/event-store-slot.ts";
import { type Column, Table } from "../../../parts/table.tsx";
import { Button } from "../../../parts/widgets/button.tsx";
import { formatCount } from "../../../parts/widgets/format.ts";
import { usePush } from "../../../parts/widgets/use-push.ts";
import { counted } from "../../../parts/widgets/words.ts";
import { FaultButtons } from "../../shared/ui/fault-buttons.tsx";
import { timeColumn } from "../../shared/ui/page-elements.tsx";
import type { StoreData, StoredEventRow } from "../view/assigns.ts";
import { ErrorsTab } from "./errors-tab.tsx";
import { EventDigest } from "./event-digest.tsx";
import type { EventSource } from "./events-page.tsx";
import { Replay } from "./stored-history.tsx";

/** Rows that move faster cannot be read or pressed. */
const READ_INTERVAL_MS = 1_000;

const COLUMNS: readonly Column<StoredEventRow>[] = [
  timeColumn("Time", ({ atUs }) => atUs),
  { title: "Event", value: ({ text }) => text, widthPx: 540 },
  { title: "Node", value: ({ node }) => node, widthPx: 68 },
  { title: "Type", value: ({ type }) => type, widthPx: 210 },
  { title: "Belongs to", value: ({ belongsTo }) => belongsTo },
];

export function Extension({ Base, ...props }: ExtensionProps<"events">): ReactNode {
  const { store, replay, digest, incidents, offers } = props.assigns;
  if (store === null || replay === null || digest === null) return <Base {...props} />;
  const sources: readonly EventSource[] = [
    {
      id: "digest",
      title: "Incidents and decisions",
      isDefault: true,
      hasLanes: true,
      panel: digest && <EventDigest {...props} digest={digest} />,
    },
    { id: "store", title: "Event store", panel: store && <Store {...props} store={store} /> },
    { id: "replay", title: "Replay", panel: replay && <Replay {...props} replay={replay} /> },
    { id: "errors", title: "Errors", panel: <ErrorsTab {...props} /> },
  ];
  const buttons = offers && <FaultButtons offers={offers} act={props.act} />;
  return <Base {...props} {...{ sources, incidents, buttons }} />;
}

function Store(props: PageProps<"events"> & { readonly store: StoreData }): ReactNode {
  const push = usePush(props);
  const intervalMs = props.playing ? READ_INTERVAL_MS : 0;
  const store = useThrottled(props.store, intervalMs, props.store.correlation);
  const { totals, correlation, isProposal, rows } = store;
  const isFollowing = correlation !== "";
  // The event that opens a proposal does not have its number yet.
  const owner = rows.find(({ belongsTo }) => belongsTo.startsWith("Proposal")) ?? rows[0];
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
      {use(EventStoreSlot)}
      <Card
        title={isFollowing ? (owner?.belongsTo ?? "Correlated events") : "Newest events"}
        hint={
          isFollowing
            ? `${counted(rows.length, "event")} with the correlation id ${correlation}, oldest first`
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
