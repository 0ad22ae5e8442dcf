/**
 * The roll of a node, for observers: the slots of the processes whose standing has changed lately. A process is noted when it is
 * born, enters a loop, gains or loses a name, loses the link to its parent, and dies. So who has looked at all processes once needs to look only
 * at these the next time.
 *
 * Invariant: no part of a node's state. It is neither hashed nor captured, and whoever has missed some of it is told so.
 */

const KEPT = 16;

export class DirtyProcesses {
  /** Notes so far. */
  count = 0;
  private readonly slots = new Int32Array(KEPT);

  note(slot: number): void {
    this.slots[this.count++ & (KEPT - 1)] = slot;
  }

  /** Anybody may have changed. */
  noteAll(): void {
    this.count += KEPT + 1;
  }

  /** The slot of a note, counted from 0; -1 when that is no longer known. */
  slotAt(note: number): number {
    return this.count - note > KEPT ? -1 : (this.slots[note & (KEPT - 1)] as number);
  }
}
