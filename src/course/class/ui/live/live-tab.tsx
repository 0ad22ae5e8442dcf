/** Teach's tab that starts a live class, or says how to get the relay that one needs. */
import { useEffect, useState } from "react";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { uiStore, useUi } from "#dashboard/state/hooks.ts";
import { isLoopback } from "#dashboard/state/loopback.ts";
import { fetchRelay } from "../../model/site.ts";

const start = () => uiStore.setState({ isClassLive: true, teachOpen: false });

export function LiveTab() {
  const isLive = useUi((state) => state.isClassLive);
  const [hasRelay, setHasRelay] = useState<boolean | undefined>(undefined);
  useEffect(() => {
    fetchRelay(new URL(".", location.href)).then(
      (relay) => setHasRelay(relay !== null),
      () => setHasRelay(false),
    );
  }, []);
  return (
    <>
      <p>
        Students join from their phones and take part in the run on your screen, with no account. The course’s
        predictions then have the button “Ask the class”.
      </p>
      {hasRelay === true ? (
        <div className="control-row">
          <Button variant="primary" onPress={start}>
            {isLive ? "Back to the live class" : "Start a live class"}
          </Button>
        </div>
      ) : null}
      {hasRelay === false ? <NoRelay /> : null}
    </>
  );
}

const SERVE = "mabeam serve --class --host 0.0.0.0";

/** Browser storage belongs to an address with its port, so another server would show none of the teacher's work. */
function NoRelay() {
  if (isLoopback(location.href) && location.port !== "")
    return (
      <p role="status">
        This site has no relay for phones. Stop its server with Ctrl-C, run{" "}
        <code>{`${SERVE} --port ${location.port}`}</code> and reload this page, which keeps your questions.
      </p>
    );
  return (
    <p role="status">
      This site has no relay for phones: run <code>{SERVE}</code> and open the address that it prints. To
      bring your questions along, import their quiz link there.
    </p>
  );
}
