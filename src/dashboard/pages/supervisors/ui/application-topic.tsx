/** The figure of an Elixir application without the platform. It needs the parameter `picture = application`. */

import { pluralize } from "#beam/base/index.ts";
import { tellExits } from "#beam/world/application-exits.ts";
import { ApplicationPicture } from "../../../parts/picture/application/application-picture.tsx";
import type { TopicInput, TopicOutcome, TopicParts } from "../../../parts/picture/contract.ts";
import { shortened } from "../../../parts/widgets/words.ts";

const VIOLATION_LENGTH_MAX = 200;

/** The newest input, and a crash that has followed it. */
function describeRun({ assigns: { crash, plain }, run }: TopicInput<"supervision">): TopicOutcome {
  const { outcome, invariants } = run;
  const violation = Object.values(invariants).find((one) => one.violation)?.violation;
  if (violation)
    return { tone: "bad", text: `Invariant violated: ${shortened(violation.text, VIOLATION_LENGTH_MAX)}` };
  if (plain?.application.exits.length)
    return { tone: "bad", text: tellExits(plain.application.exits).join(" ") };
  if (crash?.isLatest) {
    const [problem, response, result] = crash.cards;
    const earlier = outcome !== null && outcome.atUs < crash.atUs ? outcome : undefined;
    const sentences = [earlier?.text, problem?.title, response?.title, problem?.detail, result?.title];
    const isFixed = result?.tone === "good" && run.faults?.some(({ toUs }) => toUs === null) !== true;
    return { tone: isFixed ? "good" : "warning", text: sentences.filter(Boolean).join(" ") };
  }
  if (outcome !== null) return outcome;
  const running = plain?.cluster.nodes.filter((_, at) =>
    plain.application.rows.some(({ cells }) => cells[at]),
  );
  return running?.length
    ? { tone: "neutral", text: `The application runs on ${pluralize(running.length, "node")}.` }
    : { tone: "pending", text: "No supervisor or named process is running." };
}

export function topicOf(input: TopicInput<"supervision">): TopicParts | null {
  const { assigns, playing, drawTimeUs } = input;
  if (assigns.plain === undefined) return null;
  return {
    outcome: describeRun(input),
    action: { label: "Play", onPress: () => undefined },
    picture: <ApplicationPicture {...assigns.plain} playing={playing} drawTimeUs={drawTimeUs} />,
  };
}
