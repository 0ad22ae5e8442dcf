/** The top of the Serving page: a release goes through the canary, or past it. */
import { type ReactNode, useEffect, useState } from "react";
import { Picture } from "../../../web/picture/picture.tsx";
import { Topic } from "../../../web/picture/topic.tsx";
import type { ServingProps } from "./props.ts";
import { nextStep, type ReleaseStep, releaseOutcome } from "./release-outcome.ts";
import { ReleaseScene } from "./release-picture.tsx";

const LABELS: Readonly<Record<ReleaseStep, string>> = {
  deploy: "Deploy a bad model",
  skip_canary: "Deploy it without a canary",
  roll_back: "Roll back",
  wait: "Measuring the canary…",
};

const target = "network";

export function ReleaseTopic({ assigns, act, playing, drawTimeUs }: ServingProps): ReactNode {
  const { release, settings, lastSecond } = assigns;
  const hasModel = release.stable !== null;
  // A bad model is a copy of the stable one, so a press before the first release waits for it.
  const [isWaiting, setWaiting] = useState(false);
  useEffect(() => {
    if (!isWaiting || !hasModel) return;
    setWaiting(false);
    act({ kind: "deploy_model", target, flaw: "bad" });
  }, [isWaiting, hasModel, act]);
  const deploy = (): void => setWaiting(true);
  const withdraw = (): void => act({ kind: "roll_back_model", target });
  const step = nextStep(release);
  const presses: Readonly<Record<ReleaseStep, (() => void) | undefined>> = {
    deploy,
    skip_canary() {
      act({ kind: "deploy_model", target, flaw: release.subject?.flaw ?? "bad" });
      act({ kind: "promote_model", target });
    },
    roll_back() {
      // The first withdrawal takes a running canary, and only the next one the stable version.
      if (release.canary !== null) withdraw();
      withdraw();
    },
    wait: undefined,
  };
  const outcome = releaseOutcome(release, settings.requestsPerSecond, lastSecond);
  const scene = { release, deploy, withdraw, canaryPercent: settings.canaryPercent };
  const action = isWaiting
    ? { label: "Waiting for the first model…", onPress: undefined }
    : { label: LABELS[step], onPress: presses[step] };
  return (
    <Topic {...{ outcome, action }}>
      <Picture label="Traffic split" description={outcome.text} {...{ playing, drawTimeUs }}>
        {({ isNarrow }) => (
          <ReleaseScene {...scene} isNarrow={isNarrow} answersPerSecond={lastSecond?.succeeded ?? 0} />
        )}
      </Picture>
    </Topic>
  );
}
