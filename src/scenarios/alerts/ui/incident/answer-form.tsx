/** The answer: a server and what is wrong with it, or that nothing is. It can be given once. */
import { useId, useState } from "react";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { filled, WORDS } from "./messages.ts";

const TROUBLES = ["slow_node", "suspend_process", "flood_process", "cut_link", "loss"] as const;
const NOTHING = "nothing";
/** Matches no suspect, so it is never the right answer. */
export const GIVEN_UP = "given_up";

interface AnswerFormProps {
  readonly servers: readonly string[];
  readonly give: (answer: string) => void;
}

export function AnswerForm({ servers, give }: AnswerFormProps) {
  const [server, setServer] = useState<string | null>(null);
  const [trouble, setTrouble] = useState<string | null>(null);
  const isNowhere = server === NOTHING;
  const answer = isNowhere ? NOTHING : server === null || trouble === null ? null : `${server}.${trouble}`;
  return (
    <form
      className="incident-answer"
      onSubmit={(event) => {
        event.preventDefault();
        if (answer !== null) give(answer);
      }}
    >
      <Choice title={WORDS.which} options={[...servers, NOTHING]} chosen={server} choose={setServer}>
        {(option) => (option === NOTHING ? WORDS.nowhere : option)}
      </Choice>
      {isNowhere ? null : (
        <Choice title={WORDS.what} options={TROUBLES} chosen={trouble} choose={setTrouble}>
          {(option) => filled(WORDS[option], WORDS)}
        </Choice>
      )}
      <div className="control-row">
        <button type="submit" className="button button-primary" disabled={answer === null}>
          {WORDS.answer}
        </button>
        <Button onPress={() => give(GIVEN_UP)}>{WORDS.giveUp}</Button>
      </div>
    </form>
  );
}

interface ChoiceProps<T extends string> {
  readonly title: string;
  readonly options: readonly T[];
  readonly chosen: string | null;
  readonly choose: (option: T) => void;
  readonly children: (option: T) => string;
}

function Choice<T extends string>({ title, options, chosen, choose, children }: ChoiceProps<T>) {
  const name = useId();
  return (
    <fieldset>
      <legend>{title}</legend>
      {options.map((option) => (
        <label key={option}>
          <input type="radio" name={name} checked={option === chosen} onChange={() => choose(option)} />
          {children(option)}
        </label>
      ))}
    </fieldset>
  );
}

/** A suspect in words: `n3 hangs: …`. */
export function suspectText(suspect: string): string {
  const [server = "", trouble] = suspect.split(".");
  const known = TROUBLES.find((one) => one === trouble);
  return known === undefined ? WORDS.nothing : filled(WORDS[known], { it: server });
}
