/** The data of a sequence diagram. */

export interface Sequence {
  readonly participants: readonly { readonly id: string; readonly name: string }[];
  /** Oldest first. */
  readonly arrows: readonly SequenceArrow[];
}

export interface SequenceArrow {
  /** The event in which the message was handled. */
  readonly event: string;
  /** Places in `participants`. They are equal for a timer and for a message to oneself. */
  readonly from: number;
  readonly to: number;
  readonly kind: "call" | "cast" | "reply" | "message";
  readonly text: string;
  /** The other process, where one lifeline stands for several. */
  readonly peer?: string;
}
