/** The logs in the picture of Raft's messages in 0.5.0, which called a no-op "empty". */

import type { FormerInput, FormerWords } from "./releases.ts";

type Protocol = NonNullable<FormerInput<"raft-messages">["assigns"]["data"]>;
type Server = Protocol["raft"]["servers"][number];

export function formerWords({ assigns: { data } }: FormerInput<"raft-messages">): FormerWords {
  if (data === null) return {};
  const sentences = data.raft.servers.flatMap((server, index) => [
    `${server.name}: ${roleOf(server)}, term ${server.term}, voted for ${server.votedFor ?? "nobody"}.`,
    ...(data.rows[index]?.entries ?? []).flatMap((entry, column) =>
      entry?.term
        ? `${server.name} has entry ${data.columns[column]} of term ${entry.term}, ${entry.value === "no-op" ? "empty" : entry.value}, ${entry.isCommitted ? "committed" : "open"}.`
        : [],
    ),
  ]);
  return { shows: [sentences.join(" ")] };
}

function roleOf({ status, role, membership }: Server): string {
  if (status !== "up") return status === "down" ? "crashed" : "paused";
  if (membership === "none") return "no member";
  return role === "unknown" ? "starting" : role.replace("_", "-");
}
