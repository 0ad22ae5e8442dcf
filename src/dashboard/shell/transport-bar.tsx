/** The bottom bar: play, step, speed, the timeline, undo and invariants. */
import { type ReactNode, useState } from "react";
import type { Transport } from "#worker/protocol.ts";
import { IconButton } from "../parts/widgets/button.tsx";
import { formatSpeed, formatTime } from "../parts/widgets/format.ts";
import { Icon, type IconName } from "../parts/widgets/icon.tsx";
import { PHONE, useMedia } from "../parts/widgets/use-media.ts";
import { partsOff } from "../state/display.ts";
import { runStore, useAssigns, useRun, useRunState, useUi } from "../state/hooks.ts";
import { useSession } from "../state/session-context.tsx";
import { SPEEDS } from "../state/url-state.ts";
import { STEP_US, togglePlay } from "../tools/shortcuts/shortcuts.ts";
import { useHasNavigation } from "./events-button.tsx";
import { InvariantLights } from "./invariant-lights.tsx";
import { Moments, OverviewStrip } from "./overview-strip.tsx";
import { PastNote } from "./past-note.tsx";
import { PopoverButton } from "./popover-button.tsx";
import "./transport-bar.css";

/** A frame further from the target than this is no preview of it. */
const PREVIEW_DISTANCE_MAX_US = 5_000_000;

export function TransportBar() {
  const isPhone = useMedia(PHONE);
  const [isExpanded, setIsExpanded] = useState(false);
  const hasNavigation = useHasNavigation();
  // The Tools menu has the run's details, unless a link takes that menu away.
  const lacksTools = useUi(({ display }) => partsOff(display).some((part) => part.endsWith("tools")));
  return (
    <section className="transport dark-frame" aria-label="Transport" data-compact={isPhone && !isExpanded}>
      <div className="transport-controls">
        <PlayControls />
        <SpeedPicker />
      </div>
      <div className="transport-moment">
        <VirtualTime />
        <LagNote />
        <SeededBugNote />
      </div>
      {isPhone ? <PastNote isNarrow={true} /> : null}
      <div className="transport-timeline">
        <OverviewStrip />
        {lacksTools || !hasNavigation ? <Moments /> : null}
        <BranchMenu />
      </div>
      <div className="transport-status">
        <UndoControls />
        <InvariantLights />
        {lacksTools ? (
          <PopoverButton label="Run details" overlay="details" className="icon-button details-button">
            <Icon name="info" />
          </PopoverButton>
        ) : null}
      </div>
      {isPhone ? (
        <IconButton
          label="Timeline, speed and narration"
          icon={<Icon name={isExpanded ? "chevronDown" : "chevronUp"} />}
          expanded={isExpanded}
          onPress={() => setIsExpanded(!isExpanded)}
        />
      ) : null}
    </section>
  );
}

/** A run with a seeded bug must not pass for one of the correct code. */
function SeededBugNote() {
  const names = useRun((run) => run.defects.join(", ")) ?? "";
  if (names === "") return null;
  return (
    <span className="transport-seeded-bugs" title={names}>
      Seeded bug
    </span>
  );
}

interface Step {
  readonly label: string;
  readonly shortcut: string;
  readonly icon: IconName;
  readonly command: Transport;
}

const STEPS_BACK: readonly Step[] = [
  {
    label: "Back 100 ms",
    shortcut: "Shift ←",
    icon: "stepTimeBack",
    command: { kind: "step_time", us: -STEP_US },
  },
  { label: "Step back", shortcut: "←", icon: "stepEventBack", command: { kind: "step_event_back" } },
];
const STEPS_ON: readonly Step[] = [
  { label: "Step forward", shortcut: "→", icon: "stepEvent", command: { kind: "step_event" } },
  {
    label: "Forward 100 ms",
    shortcut: "Shift →",
    icon: "stepTime",
    command: { kind: "step_time", us: STEP_US },
  },
];

export function PlayControls() {
  const session = useSession();
  const isOpen = useIsOpen();
  const isAtStart = useRun((run) => run.nowUs === 0) ?? true;
  const isPlaying = useRun((run) => run.playing) ?? false;
  return (
    <div className="transport-group">
      <StepButtons steps={STEPS_BACK} disabled={!isOpen || isAtStart} />
      <IconButton
        label={isPlaying ? "Pause" : "Play"}
        shortcut="Space"
        icon={<Icon name={isPlaying ? "pause" : "play"} />}
        disabled={!isOpen}
        onPress={() => togglePlay({ session, runStore })}
      />
      <StepButtons steps={STEPS_ON} disabled={!isOpen} />
    </div>
  );
}

function StepButtons({ steps, disabled }: { readonly steps: readonly Step[]; readonly disabled: boolean }) {
  const session = useSession();
  return steps.map(({ label, shortcut, icon, command }) => (
    <IconButton
      key={label}
      label={label}
      shortcut={shortcut}
      icon={<Icon name={icon} />}
      disabled={disabled}
      onPress={() => void session.transport(command)}
    />
  ));
}

/** Undo and redo for interventions; each button names the intervention that it affects. */
function UndoControls() {
  const session = useSession();
  const isOpen = useIsOpen();
  const undo = useAssigns("timeline", (timeline) => timeline.undo);
  const redo = useAssigns("timeline", (timeline) => timeline.redo);
  return (
    <div className="transport-group transport-undo">
      <IconButton
        label={undo === null ? "No intervention to undo" : `Undo: ${undo}`}
        shortcut="Ctrl/⌘ Z"
        icon={<Icon name="undo" />}
        disabled={!isOpen || undo === null}
        onPress={() => void session.transport({ kind: "undo" })}
      />
      {redo === null ? null : (
        <IconButton
          label={`Redo: ${redo}`}
          shortcut="Ctrl/⌘ Shift Z"
          icon={<Icon name="redo" />}
          disabled={!isOpen}
          onPress={() => void session.transport({ kind: "redo" })}
        />
      )}
    </div>
  );
}

function useIsOpen(): boolean {
  return useRunState((state) => state.connection.kind === "live" && state.assigns.run !== undefined);
}

/** The list holds the chosen speed. While the run is slower than that, its effective speed covers the closed list. */
function SpeedPicker() {
  const session = useSession();
  const speed = useRun((run) => run.speed);
  const effective = useRun((run) => run.reachedSpeed ?? run.slowMotion) ?? null;
  const isLagging = useRun((run) => run.reachedSpeed !== undefined);
  const options =
    speed === null || SPEEDS.includes(speed) ? SPEEDS : [...SPEEDS, speed].sort((a, b) => a - b);
  const cause = isLagging ? "This computer cannot keep up" : "Slow motion";
  const hint = effective === null ? "Speed" : `${cause}: the run plays at ${formatSpeed(effective)}`;
  return (
    <div className="transport-speed number" data-slow={effective !== null || (speed ?? 1) < 1}>
      <select
        aria-label="Speed, virtual seconds per second"
        aria-keyshortcuts="[ ]"
        title={`${hint} ([ slower, ] faster)`}
        disabled={speed === null}
        value={String(speed ?? 1)}
        onChange={(event) =>
          void session.transport({ kind: "speed", speed: Number(event.currentTarget.value) })
        }
      >
        {options.map((option) => (
          <option key={option} value={String(option)}>
            {formatSpeed(option)}
          </option>
        ))}
      </select>
      {effective === null ? null : (
        <output aria-live="off" aria-label="Effective speed">
          {formatSpeed(effective)}
        </output>
      )}
    </div>
  );
}

/** Slow motion is named on the page that starts it. */
function LagNote() {
  const isLagging = useRun((run) => run.reachedSpeed !== undefined && run.seekPercent === null);
  if (!isLagging) return null;
  return (
    <span className="transport-seek" title="This computer cannot keep up with the chosen speed">
      lagging
    </span>
  );
}

export function VirtualTime() {
  const nowUs = useRun((run) => run.nowUs);
  const seekPercent = useRun((run) => run.seekPercent);
  const scrubPercent = useRunState(({ scrub }) => scrub && (scrub.live.run?.seekPercent ?? null));
  // A page has recorded frames only of the times at which it was open.
  const isFar = useRunState(
    ({ scrub }) => scrub !== undefined && Math.abs(scrub.us - (nowUs ?? 0)) > PREVIEW_DISTANCE_MAX_US,
  );
  const percent = scrubPercent === undefined ? seekPercent : scrubPercent;
  return (
    <output className="transport-time number" aria-live="off" aria-label="Virtual time">
      {formatTime(nowUs)}
      {seekPercent === null ? null : (
        <span className="transport-seek">
          {percent === null && !isFar ? " preview" : ` seeking ${Math.round(percent ?? 0)}%`}
        </span>
      )}
    </output>
  );
}

/** The open branch by name, once there are several or checkpoints are off. Until then, Run details has the branches. */
export function BranchMenu(): ReactNode {
  const name = useAssigns("timeline", ({ branch, branches }) => branches[branch]?.name ?? branch);
  const count = useAssigns("timeline", ({ branchOrder }) => branchOrder.length) ?? 0;
  const isOff = useAssigns("timeline", ({ recording }) => recording.off !== null) ?? false;
  if (count <= 1 && !isOff) return null;
  const others = count > 1 ? `, ${count} in all` : "";
  return (
    <PopoverButton
      label={`Branch: ${name}${others}${isOff ? "; no checkpoints" : ""}`}
      overlay="branches"
      className="button branch-button"
    >
      <Icon name={isOff ? "alert" : "branch"} size={16} />
      <span className="number">{count}</span>
    </PopoverButton>
  );
}
