/** Extends the Agents page with this feature's text, button and drawing pad. `topicOf` gives the short form that figures in chapters show. */

import { type ReactNode, useState } from "react";
import type { ExtensionProps } from "#dashboard/page.ts";
import { TeamPicture } from "#dashboard/parts/picture/agents/team-picture.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { AgentsSlots } from "#dashboard/parts/slots/agents-slots.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { usePush } from "#dashboard/parts/widgets/use-push.ts";
import { DrawingCard } from "./drawing-card.tsx";
import { cardsOf, questionOf, switchOf } from "./story.ts";

export function Extension({ Base, ...props }: ExtensionProps<"agents">): ReactNode {
  const { data, together } = props.assigns;
  const [isDrawing, setDrawing] = useState(false);
  const push = usePush(props);
  if (data === null || together === undefined) return <Base {...props} />;
  const { team } = data;
  const hasPad = isDrawing && team.target === null;
  const answers = hasPad ? together.answers : null;
  const togglePad = (): void => {
    push({ drawing: null });
    setDrawing(!isDrawing);
  };
  const slots: AgentsSlots = {
    story: {
      question: questionOf(team),
      primary: switchOf(together),
      cards: cardsOf(together, team),
      buttons: team.target === null && (
        <Button pressed={isDrawing} onPress={togglePad}>
          Draw a digit
        </Button>
      ),
    },
    side: hasPad ? (
      <DrawingCard answers={answers && Object.values(answers)} onDrawing={(drawing) => push({ drawing })} />
    ) : undefined,
    answers:
      answers === null
        ? undefined
        : {
            title: "reads",
            byAgent: Object.fromEntries(
              Object.entries(answers).map(([agent, digit]) => [agent, String(digit)]),
            ),
          },
  };
  return (
    <AgentsSlots value={slots}>
      <Base {...props} />
    </AgentsSlots>
  );
}

export function topicOf({ assigns, act, params, setParams }: TopicInput<"agents">): TopicParts | null {
  const { data, together, trainsOn, hasNeverShared } = assigns;
  if (data === null || together === undefined) return null;
  const [alone, , result] = cardsOf(together, data.team);
  const { title: label, action } = switchOf(together);
  return {
    outcome: {
      tone: result?.tone === "good" || result?.tone === "warning" ? result.tone : "neutral",
      text: [alone?.title, result?.title].filter(Boolean).join(" "),
    },
    action: { label, onPress: () => act(action) },
    picture: (
      <TeamPicture
        team={data.team}
        {...{ trainsOn, hasNeverShared }}
        onSelect={(agent) => setParams({ ...params, agent })}
      />
    ),
  };
}
