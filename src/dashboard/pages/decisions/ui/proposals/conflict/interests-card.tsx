/** The interests that the agents speak for, with the forms that move an agent and change a limit. */

import { type FormEvent, type ReactNode, useState } from "react";
import { metricDescription } from "#analysis/trials/wording.ts";
import { labelAgent } from "#beam/base/index.ts";
import type { InterestRow } from "#mabeam/platform/index.ts";
import { readableUnit } from "#mabeam/tuning/model/index.ts";
import type { PageProps } from "../../../../../page.ts";
import { Card } from "../../../../../parts/page.tsx";
import { Button } from "../../../../../parts/widgets/button.tsx";
import { counted } from "../../../../../parts/widgets/words.ts";

interface InterestsCardProps extends Pick<PageProps<"coordination">, "act"> {
  readonly interests: readonly InterestRow[];
}

export function InterestsCard({ interests, act }: InterestsCardProps): ReactNode {
  const [chosen, setChosen] = useState("");
  if (interests.length === 0) return null;
  const team = interests.flatMap(({ agents }) => agents).sort();
  const agent = team.includes(chosen) ? chosen : team[0];
  const choice = (
    <label className="control-row interest-form">
      Agent to move
      <select value={agent} onChange={(event) => setChosen(event.target.value)}>
        {team.map((one) => (
          <option key={one} value={one}>
            {labelAgent(one, "words")}
          </option>
        ))}
      </select>
    </label>
  );
  return (
    <Card
      title="Interests"
      hint="each agent votes for one, and vetoes a change that takes it past its limit"
      action={choice}
    >
      {interests.map((interest) => (
        <InterestForm key={interest.id} {...{ interest, agent, act }} />
      ))}
    </Card>
  );
}

/** Removes the rounding error of a change of unit. */
const withoutNoise = (value: number): number => Number(value.toPrecision(12));

function describeLimit({ limit, direction, unit: recorded }: InterestRow): string {
  if (limit === null) return "no limit";
  const { unit, scale } = readableUnit(recorded);
  const figure = `${withoutNoise(limit * scale)}${unit === "×" ? unit : ` ${unit}`}`.trim();
  return `at ${direction === "maximize" ? "least" : "most"} ${figure}`;
}

function InterestForm({
  interest: row,
  agent,
  act,
}: Omit<InterestsCardProps, "interests"> & {
  readonly interest: InterestRow;
  readonly agent: string | undefined;
}): ReactNode {
  const { id: interest, title, metric, description, unit, direction, limit, isPastLimit, agents } = row;
  const [typed, setTyped] = useState("");
  const isValid = typed.trim() !== "" && Number.isFinite(Number(typed));
  const [asked, setAsked] = useState<{ readonly limit: number | null } | { readonly agent: string }>();
  const isWaiting =
    asked !== undefined && ("agent" in asked ? !agents.includes(asked.agent) : asked.limit !== limit);
  if (asked !== undefined && !isWaiting) setAsked(undefined);
  const changeLimit = (wanted: number | null): void => {
    const common = { target: "network", interest };
    act(
      wanted === null ? { kind: "remove_limit", ...common } : { kind: "set_limit", ...common, limit: wanted },
    );
    setAsked({ limit: wanted });
    setTyped("");
  };
  // A limit is typed in the unit that it is shown in.
  const setLimit = (): void => changeLimit(withoutNoise(Number(typed) / readableUnit(unit).scale));
  const move = (target: string): void => {
    act({ kind: "move_to_interest", target, interest });
    setAsked({ agent: target });
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (isValid) setLimit();
  };
  return (
    <form className="control-row interest-form" aria-label={title} onSubmit={submit}>
      <span>
        <b>{title}</b>: {direction} the {metric} ({describeLimit(row)}), {counted(agents.length, "agent")}{" "}
        {isPastLimit ? <b>({direction === "maximize" ? "below" : "above"} its limit)</b> : null}
        <br />
        <small role="status">
          {isWaiting
            ? "Your change is on its way to the Raft log, and takes effect as the run goes on."
            : metricDescription(description)}
        </small>
      </span>
      <input
        type="number"
        step="any"
        aria-label="New limit"
        placeholder="New limit"
        value={typed}
        onChange={(event) => setTyped(event.target.value)}
      />
      <Button disabled={!isValid} onPress={setLimit}>
        Set the limit
      </Button>
      <Button disabled={limit === null} onPress={() => changeLimit(null)}>
        Remove the limit
      </Button>
      {agent === undefined ? null : (
        <Button disabled={agents.includes(agent)} onPress={() => move(agent)}>
          {`Move ${labelAgent(agent, "words")} here`}
        </Button>
      )}
    </form>
  );
}
