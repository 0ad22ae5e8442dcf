/** The top of the Serving page: a release goes through the canary, or past it. */

import type { ReactNode } from "react";
import { percentText } from "../../../engine/base/index.ts";
import type { PageProps } from "../../../web/page.ts";
import type { TopicAction, TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { Picture } from "../../../web/picture/picture.tsx";
import { useEarlyPress } from "../../../web/picture/use-early-press.ts";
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

/** A bad model is a copy of the stable one, so there is none before the first release. */
function deployAction({ assigns, act }: Pick<ServingProps, "assigns" | "act">): TopicAction {
  const deploy = (): void => act({ kind: "deploy_model", target, flaw: "bad" });
  return { label: LABELS.deploy, onPress: assigns.release.stable === null ? undefined : deploy };
}

export function topicOf(input: TopicInput<"serving">, deferred?: TopicAction): TopicParts | null {
  const { act, playing, drawTimeUs } = input;
  const assigns = input.assigns.data;
  if (assigns === null) return null;
  const { release, settings, lastSecond } = assigns;
  const deploying = deferred ?? deployAction({ assigns, act });
  const withdraw = (): void => act({ kind: "roll_back_model", target });
  const step = nextStep(release);
  const presses: Readonly<Partial<Record<ReleaseStep, () => void>>> = {
    skip_canary() {
      act({ kind: "deploy_model", target, flaw: release.subject?.flaw ?? "bad" });
      act({ kind: "promote_model", target });
    },
    roll_back() {
      // The first withdrawal takes a running canary, and only the next one the stable version.
      if (release.canary !== null) withdraw();
      withdraw();
    },
  };
  const outcome = releaseOutcome(release, settings.requestsPerSecond, lastSecond);
  const peak =
    release.peakError === null
      ? ""
      : ` In the worst second, ${percentText(release.peakError)} of all answers were wrong.`;
  const scene = {
    release,
    withdraw,
    deploy: () => deploying.onPress?.(),
    canaryPercent: settings.canaryPercent,
  };
  return {
    outcome,
    action: step === "deploy" ? deploying : { label: LABELS[step], onPress: presses[step] },
    picture: (
      <Picture label="Traffic split" description={outcome.text + peak} {...{ playing, drawTimeUs }}>
        {({ isNarrow }) => (
          <ReleaseScene
            {...scene}
            isNarrow={isNarrow}
            answersPerSecond={lastSecond.succeeded}
            failedPerSecond={lastSecond.failed}
          />
        )}
      </Picture>
    ),
  };
}

export function ReleaseTopic(props: ServingProps): ReactNode {
  const isEarly = props.assigns.release.stable === null;
  const deferred = useEarlyPress(deployAction(props), isEarly, "Waiting for the first model…");
  const page: PageProps<"serving"> = { ...props, assigns: { data: props.assigns } };
  return <PageTopic of={(input) => topicOf(input, deferred)} page={page} />;
}
