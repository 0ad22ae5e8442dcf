/** The part of an activity that decides what students' messages do and what their phones show. */

/** `State`, `Message`, `Shared` and `Own` are plain JSON. A student is a number from 1, in order of joining. */
export interface ActivityRules<State = unknown, Message = unknown, Shared = unknown, Own = unknown> {
  /** The same as that of the phone's side. */
  readonly id: string;
  readonly initial: State;
  /** Validates what a phone sent, which may be anything. Undefined drops it. */
  parse(raw: unknown): Message | undefined;
  /** Pure. Unless it changes `shared`, it may change `own` for this student only. The phone is acknowledged once the result is stored. */
  receive(state: State, student: number, message: Message): State;
  /** Pure. Called when the presenter removes a student. */
  remove?(state: State, student: number): State;
  /** What every phone gets. Null while the activity is closed: phones then do not show it. */
  shared(state: State): Shared | null;
  /** What only this student gets. Called for every student after each change by the presenter, so it must be cheap. */
  own(state: State, student: number): Own;
}
