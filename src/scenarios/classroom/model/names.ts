/** Names and small rules that the actions share with the model. */

export const DIGIT_CLASSIFIER = "digit_classifier";
export const STUDENTS_VOTE = "students_vote";
export const CLASSIFY = "classify";

/** Seeded bug: an agent waits for its students, and then votes by its own measurement anyway. */
export const IGNORES_STUDENTS = "agent_ignores_students";

export interface StudentVotes {
  readonly accept: readonly number[];
  readonly reject: readonly number[];
}

/** Undefined on a tie, and without votes. */
export function majorityOf({ accept, reject }: StudentVotes): "accept" | "reject" | undefined {
  if (accept.length === reject.length) return undefined;
  return accept.length > reject.length ? "accept" : "reject";
}

/** An action lists students as `7` or `"3,7,12"`. */
export function studentsIn(list: unknown): readonly number[] {
  return String(list).split(",").map(Number);
}
