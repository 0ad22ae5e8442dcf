/** Who is in the class, and the presenter's means to lock it, remove a student and end it. */
import { memo, useState } from "react";
import { useStore } from "zustand";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import type { Presenter, Student } from "../../model/presenter.ts";
import type { LiveClass } from "./live-class.ts";

export function Roster({ live }: { readonly live: LiveClass }) {
  const { presenter, store } = live;
  const students = useStore(store, (view) => view.students);
  const isLocked = useStore(store, (view) => view.isLocked);
  const [isEnding, setIsEnding] = useState(false);
  return (
    <>
      <div className="control-row">
        <Button onPress={() => presenter.setLocked(!isLocked)}>
          {isLocked ? "Unlock class" : "Lock class"}
        </Button>
        <Button onPress={() => setIsEnding(!isEnding)}>{isEnding ? "Cancel" : "End class"}</Button>
        {isEnding ? (
          <Button variant="danger" onPress={() => void live.end()}>
            End for everyone
          </Button>
        ) : null}
      </div>
      <p className="hint">
        {isLocked ? "Only those listed here can reconnect." : "Anyone with the code can join."}
      </p>
      <p className="hint">Tallies are saved in this browser, under Tools → Teach → Live.</p>
      <ul className="live-roster" aria-label="Students">
        {students.map((student) => (
          <Row key={student.number} {...student} presenter={presenter} />
        ))}
      </ul>
    </>
  );
}

const Row = memo(({ number, nickname, isOnline, presenter }: Student & { readonly presenter: Presenter }) => {
  const [isRemoving, setIsRemoving] = useState(false);
  return (
    <li>
      <span className="number hint">{number}</span>
      <bdi>{nickname || `Student ${number}`}</bdi>
      <span className="hint">{isOnline ? "" : "offline"}</span>
      <button
        type="button"
        className="button"
        aria-label={`${isRemoving ? "Keep" : "Remove"} student ${number}`}
        onClick={() => setIsRemoving(!isRemoving)}
      >
        {isRemoving ? "Keep" : "Remove"}
      </button>
      {isRemoving ? (
        <Button variant="danger" onPress={() => presenter.remove(number)}>
          Remove for the rest of the class
        </Button>
      ) : null}
    </li>
  );
});
