/** Mounts the view of what console entries have caused. Any number of components share it. */
import { useEffect } from "react";
import type { ExchangesAssigns } from "#worker/assigns/sequence.ts";
import { runStore, useAssigns, useRun, useRunState } from "../../state/hooks.ts";
import { dropView } from "../../state/run-store.ts";
import type { Session } from "../../state/session.ts";
import { useSession } from "../../state/session-context.tsx";

const NO_COUNTS: ExchangesAssigns["counts"] = {};

/** One for each mounted component. */
const requests = new Set<{ readonly entry: string | undefined; readonly isUnfolded: boolean }>();
let isScheduled = false;

/** Waits for the other effects of the commit, so that a change of entry does not unmount the view in between. */
function scheduleMount(worker: Session["console"]): void {
  if (isScheduled) return;
  isScheduled = true;
  queueMicrotask(() => {
    isScheduled = false;
    if (requests.size === 0) {
      void worker.unmount("exchanges");
      dropView(runStore, "exchanges");
      return;
    }
    const entries = [...requests].flatMap(({ entry }) => entry ?? []);
    const unfolded = [...requests].flatMap(({ entry, isUnfolded }) => (isUnfolded ? (entry ?? []) : []));
    void worker.mount({ view: "exchanges", params: { entries, unfolded } });
  });
}

function useExchangesView(entry: string | undefined, isUnfolded: boolean): void {
  const { console: worker } = useSession();
  const isLive = useRun(() => true);
  const opened = useRunState((state) => state.opened);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another run may have another worker, which must mount the view too
  useEffect(() => {
    if (!isLive) return undefined;
    const request = { entry, isUnfolded };
    requests.add(request);
    scheduleMount(worker);
    return () => {
      requests.delete(request);
      scheduleMount(worker);
    };
  }, [worker, isLive, opened, entry, isUnfolded]);
}

/** "3 messages", by the id of an entry's line. An entry that has caused nothing is absent. */
export function useMessageCounts(): ExchangesAssigns["counts"] {
  useExchangesView(undefined, false);
  return useAssigns("exchanges", ({ counts }) => counts) ?? NO_COUNTS;
}

/** Undefined until the worker has answered. */
export function useEntrySequence(
  entry: string,
  isUnfolded: boolean,
): ExchangesAssigns["sequences"][string] | undefined {
  useExchangesView(entry, isUnfolded);
  return useRunState(({ assigns }) => assigns.exchanges?.sequences[entry]);
}
