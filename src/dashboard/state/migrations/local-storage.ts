/** Turns the records that earlier releases left in local storage into today's form. Each is the `upgrade` of a `storedRecord`. */

import { fieldsOf, isText } from "../storage/stored-record.ts";

/** Releases up to 0.7.0 also had the levels `novice_de` and `operator_de`. */
export function withEnglishLevel(json: unknown): unknown {
  const { level } = fieldsOf(json);
  return isText(level) ? { ...fieldsOf(json), level: level.replace(/_de$/, "") } : json;
}

/** Release 0.5.0 stored an entry as plain text, and a kill with `untilNextUs` and `isMissed`. */
const isOldStep = (item: unknown): boolean =>
  isText(item) || ["untilNextUs", "isMissed"].some((name) => name in fieldsOf(item));

/** Converts a file's last run from the format of 0.5.0. Any other record, and any damaged item, stays as it is. */
export function upgradeLastRun(json: unknown): unknown {
  const { entries, earlier } = fieldsOf(json);
  if (!Array.isArray(entries) || !Array.isArray(earlier) || ![...entries, ...earlier].some(isOldStep))
    return json;
  return {
    ...fieldsOf(json),
    entries: upgradeSteps(entries),
    // That release offered the earlier steps on top of the run's own.
    earlier: earlier.length === 0 ? [] : upgradeSteps([...entries, ...earlier]),
  };
}

function upgradeSteps(steps: readonly unknown[]): readonly unknown[] {
  let nextUs = 1;
  return steps.map((step) => {
    if (isText(step)) return { atUs: nextUs++, action: { kind: "console", target: "n1", text: step } };
    const { untilNextUs, isMissed, ...kill } = fieldsOf(step);
    const { atUs, action } = kill;
    if (typeof atUs !== "number" || !isText(fieldsOf(action)["kind"])) return step;
    nextUs = atUs + (typeof untilNextUs === "number" ? untilNextUs : 1);
    return {
      unanswered: 0,
      ...kill,
      ...(isMissed === true && { whyMissed: "this run has no such process" }),
    };
  });
}
