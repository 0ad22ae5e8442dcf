/** Debt 3, blocking calls: how long the callers of each hot call wait, and the data service behind Comms. */

import type { ReactNode } from "react";
import type { CallsReading, HotCallReading } from "../../../platform/cluster/index.ts";
import { useThrottled } from "../../../web/charts/use-throttled.ts";
import type { LensProps } from "../../../web/lens.ts";
import { Page } from "../../../web/parts/page.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { formatDuration } from "../../../web/widgets/format.ts";
import { counted, listed, spelled } from "../../../web/widgets/words.ts";
import { DataService } from "./data-service.tsx";
import { Debt, NoPlatform } from "./debt.tsx";
import { callsOutcome, waitMsOf } from "./debt-outcomes.ts";

type Act = Pick<LensProps<"bottlenecks">, "act">;

/** A healthy server has younger messages all the time. */
const BACKLOG_MS = 100;

export function Lens({ assigns, act }: LensProps<"bottlenecks">): ReactNode {
  const { data } = useThrottled(assigns);
  if (data === null) return <NoPlatform />;
  return (
    <Page label="Bottlenecks">
      <Debt
        debt="Frequent (“hot”) operations are blocking calls to one server, which answers one at a time. When it is slow, all its callers wait."
        fix="From stage 2 the caller sends a cast and goes on, reads a shared table, or hands the work to a task or a pool."
        isPaid={data.hotCalls.every(({ isCured }) => isCured)}
        outcome={callsOutcome(data)}
        act={act}
      >
        <HotCalls hotCalls={data.hotCalls} act={act} />
      </Debt>
      <Details title="Data service and requests">
        <DataService reading={data} act={act} />
      </Details>
    </Page>
  );
}

const duration = (ms: number): string => formatDuration(Math.round(1_000 * ms));

function HotCalls({ hotCalls, act }: Pick<CallsReading, "hotCalls"> & Act): ReactNode {
  const isUsed = ({ blocking, cured, stalenessMs }: HotCallReading): boolean =>
    blocking.count + cured.count > 0 || stalenessMs >= BACKLOG_MS;
  const unused = hotCalls.filter((call) => !isUsed(call)).map(({ operation }) => `“${operation}”`);
  const longestMs = Math.max(
    1,
    ...hotCalls.flatMap((call) => [waitMsOf(call) ?? 0, call.blocking.p99Ms ?? 0]),
  );
  return (
    <>
      <h3>How long callers wait (p99). Tick a call to make it block.</h3>
      <ul className="debt-calls">
        {hotCalls.filter(isUsed).map((call) => (
          <li key={call.id} data-blocking={!call.isCured} title={call.what}>
            <label>
              <input
                type="checkbox"
                checked={!call.isCured}
                onChange={() =>
                  act({
                    kind: "switch_flag",
                    target: "world",
                    flag: call.id,
                    to: call.isCured ? "off" : "on",
                  })
                }
              />
              {call.operation}
            </label>
            <span>{call.isCured ? call.cure : `blocking call to ${spelled(call.server)}`}</span>
            <span className="debt-wait">
              <i style={{ width: `${(40 * (waitMsOf(call) ?? 0)) / longestMs}%` }} />
              {waitText(call)}
            </span>
          </li>
        ))}
      </ul>
      {unused.length === 0 ? null : <p className="roadmap-note">{`Not called so far: ${listed(unused)}.`}</p>}
    </>
  );
}

function waitText(call: HotCallReading): string {
  const { isCured, blocking, mailbox, stalenessMs } = call;
  const waitMs = waitMsOf(call);
  const now = waitMs === null ? "no call yet" : waitMs === 0 ? "no wait" : duration(waitMs);
  if (stalenessMs >= BACKLOG_MS)
    return `${now}; the server is ${duration(stalenessMs)} behind, with ${counted(mailbox, "message")}`;
  if (isCured && waitMs) return `${now} of work, while the server stays free`;
  return isCured && blocking.p99Ms !== null ? `${now} (${duration(blocking.p99Ms)} while it blocked)` : now;
}
