/** Below the Devices picture: what each agent on a device can do, and what it has done offline. */

import type { PageProps } from "../../../web/page.ts";
import { defineTable, formatCell, type Sections } from "../../../web/parts/panel-types.ts";
import { formatDuration, formatNumber } from "../../../web/widgets/format.ts";
import type { DeviceRow, DevicesData } from "../view/devices-view.ts";

const describeLack = (budget: DeviceRow["trainingLacks"]): string =>
  budget === null ? "yes" : `low ${budget}`;

export function declareDetails(
  { devices }: DevicesData,
  { selection, select }: PageProps<"devices">,
): Sections {
  return {
    "Agents and their budgets": () => [
      {
        title: "Agents on devices",
        hint: "Tools → Parameters has the scheduled outages and the budgets of a large device; a medium one has 75%, a small one 50%",
        table: defineTable({
          rows: devices,
          id: (row) => row.agent,
          selected: devices.find(({ node }) => node === selection)?.agent,
          onSelect: (row) => select(row.node),
          columns: {
            Agent: (row) => `${row.agent} on ${row.node}`,
            "Can train": (row) => describeLack(row.trainingLacks),
            "Can vote": (row) =>
              row.link === "offline" || row.link === "reconnecting"
                ? "no link"
                : describeLack(row.votingLacks),
            "Jobs declined": (row) => row.declined,
            "Memory (kB)": ({ trainingBytes, memoryBytes }) =>
              formatCell(
                trainingBytes,
                (bytes) => `${Math.round(bytes / 1_000)} of ${Math.round(memoryBytes / 1_000)}`,
              ),
            Traffic: (row) => formatCell(row.linkBytes, (bytes) => formatNumber(bytes, "B")),
            "Tasks offline": (row) => formatCell(row.offlineTasks, (tasks) => `${tasks} of ${row.tasks}`),
            "Catch-ups": (row) => row.catchUps,
            "Last catch-up": (row) => formatCell(row.lastCatchUpUs, (us) => `took ${formatDuration(us)}`),
          },
          empty: "No agent is running on a device.",
        }),
      },
    ],
  };
}
