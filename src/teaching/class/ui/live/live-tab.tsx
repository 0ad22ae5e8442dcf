/** Teach's tab that starts a live class, or says how to get the relay that one needs. */
import { useEffect, useState } from "react";
import { uiStore, useUi } from "../../../../web/state/hooks.ts";
import { Button } from "../../../../web/widgets/button.tsx";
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
      <p>Students join from their phones and take part in the run on your screen, with no account.</p>
      {hasRelay === true ? (
        <div className="lesson-verbs">
          <Button variant="primary" onPress={start}>
            {isLive ? "Back to the live class" : "Start a live class"}
          </Button>
        </div>
      ) : null}
      {hasRelay === false ? (
        <p role="status">
          This site has no relay for phones: run <code>mabeam serve --class --host 0.0.0.0</code> and open the
          address that it prints.
        </p>
      ) : null}
    </>
  );
}
