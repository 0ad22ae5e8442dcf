/** Debt 3, blocking calls: how long each hot call takes until its result is there, and the data service behind Comms. */

import type { ReactNode } from "react";
import { listed } from "../../../engine/base/index.ts";
import { NEWEST_EDITION } from "../../../engine/world/edition.ts";
import type { CallsReading, HotCallReading } from "../../../platform/cluster/index.ts";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { formatDuration } from "../../../web/widgets/format.ts";
import { counted, spelled } from "../../../web/widgets/words.ts";
import { DataService } from "./data-service.tsx";
import { Debt, NoPlatform } from "./debt.tsx";
import { callsOutcome } from "./debt-outcomes.ts";

type Act = Pick<PageProps<"bottlenecks">, "act">;

/** A healthy server has younger messages all the time. */
const BACKLOG_MS = 100;

const WITH_BARRIER = `#/run/platform?seed=1&lens=bottlenecks&needs=${NEWEST_EDITION}&set=edition:${NEWEST_EDITION};gossipBarrier:on`;

export function PageComponent({ assigns, act }: PageProps<"bottlenecks">): ReactNode {
  const { data } = assigns;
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
  const longestMs = Math.max(1, ...hotCalls.map(({ results }) => results.p99Ms ?? 0));
  return (
    <>
      <h3>Time until the result is there (p99 of recent calls). Tick a call to make it block.</h3>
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
              <i style={{ width: `${(40 * (call.results.p99Ms ?? 0)) / longestMs}%` }} />
              {resultText(call)}
            </span>
          </li>
        ))}
      </ul>
      {unused.length === 0 ? null : (
        <p className="hint roadmap-note">{`Not called so far: ${listed(unused)}.`}</p>
      )}
      {hotCalls.some(({ id }) => id === "barrier_counter") ? null : (
        <p className="hint roadmap-note">
          “Arrive at a barrier” is off in this run. <a href={WITH_BARRIER}>Open a run that has it</a>.
        </p>
      )}
    </>
  );
}

function resultText({ isCured, blocking, results, mailbox, stalenessMs }: HotCallReading): string {
  const { count, failures, p99Ms } = results;
  // The simulator charges no time for reading or writing a table.
  const time = p99Ms === 0 ? "at once, in the caller" : p99Ms === null ? "no result yet" : duration(p99Ms);
  const notes = [
    failures > 0 && `${failures} of ${count} failed`,
    stalenessMs >= BACKLOG_MS &&
      `the server is ${duration(stalenessMs)} behind, with ${counted(mailbox, "message")}`,
    !isCured && blocking.p99Ms !== null && `blocked for ${duration(blocking.p99Ms)}`,
  ];
  return [time, ...notes.filter(Boolean)].join("; ");
}
