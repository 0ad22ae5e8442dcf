/** The phone's side of something that a live class does. It is plain DOM, which keeps the page to one small file. */

export interface PhoneView<Shared, Own, Message> {
  readonly shared: Shared;
  readonly own: Own;
  /** Messages that the presenter has not acknowledged yet, oldest first. They survive a reload. */
  readonly pending: readonly Message[];
}

export interface PhoneActivity<Shared, Own, Message> {
  /** The same as that of the presenter's side. */
  readonly id: string;
  /** The name of its tab, while several activities are open. */
  readonly title: string;
  /** Names what the student has to answer now, if anything. When that changes, the activity comes to the front. */
  urgent?(shared: Shared): number | undefined;
  /** Builds the screen in `root` when the activity opens, and returns how to update it. That is called at once and after each change. */
  mount(root: HTMLElement, send: (message: Message) => void): (view: PhoneView<Shared, Own, Message>) => void;
}

export type AnyPhoneActivity = PhoneActivity<unknown, unknown, unknown>;

/** Hides an activity's types from the list of activities; the page only ever hands it its own values. */
export function definePhoneActivity<Shared, Own, Message>(
  activity: PhoneActivity<Shared, Own, Message>,
): AnyPhoneActivity {
  return activity as unknown as AnyPhoneActivity;
}
