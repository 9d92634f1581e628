/**
 * The commands behind every shortcut, button, panel and gesture. Each one notifies the page once,
 * so that panels re-render, a frame is drawn and the URL is updated. Does not use React.
 */
import type { NodeId, Micros } from '../../../engine/protocol';
import type { Command, Deed, HeldKind } from '../../../scenario/types';
import { NAMESPACE } from '../../../narration/words';
import type { Acted, Session } from '../../../session/types';
import { notify } from '../stores/noticeStore';
import type { Pace } from '../stores/playerStore';
import type { FrameLoop } from '../../lib/frame';
import type { Intervention } from './interventions';
import { playsOnAfter } from '../stores/lessonStore';
import type { Stores } from '../stores/stores';
import type { AddressSync } from './addressSync';
import { showConsequences } from './consequences';
import type { Edit } from './edits';
import type { Player } from './player';
import { timeControls } from './timeControls';
import { createUndoing } from './undoing';

export interface Controls {
  play(): void;
  pause(): void;
  toggle(): void;
  eventForward(): void;
  eventBack(): void;
  /** Steps to the next event that has a caption, or to the next event if all messages are shown. */
  storyForward(): void;
  storyBack(): void;
  beatForward(): void;
  beatBack(): void;
  /** Seeks to just after the key event with this number, starting at 1. Zero seeks to the start. */
  toBeat(number: number): void;
  /** Seeks to the moment when the next leader is established. */
  nextReign(): void;
  toStart(): void;
  /** Seeks to the last simulated event. From there, seeks to the end of the run, if it has one. */
  toEnd(): void;
  /** Pauses and seeks on the next frame, simulating past the frontier if needed. */
  seekUs(us: Micros): void;
  seekEvent(event: number): void;
  setPace(pace: Pace): void;
  faster(): void;
  slower(): void;
  /**
   * Runs a command at the playhead and then calls `then`. Without `then`, a paused run advances
   * past the command's immediate effects, and a lesson task resumes playback.
   */
  act(deed: Deed, then?: () => void): Acted | null;
  intervene(what: Intervention, node: NodeId | null): Acted | null;
  /** Replaces all of the user's commands in this run and keeps the playhead at the same time. */
  amend(byPerson: readonly Command[]): void;
  /** Holds all events, or only the given kinds, so that the user can choose what happens next. */
  hold(kinds?: readonly HeldKind[]): void;
  /** Releases the held events in their original order. */
  unhold(): void;
  /** Records the current node positions as an undo step, after a manual move or reset. */
  nodeMoved(): void;
  /** Undoes the latest command, scenario edit or node move. */
  undo(): void;
  redo(): void;
  canUndo(): boolean;
  canRedo(): boolean;
  /** Plays the run from the start. */
  replay(): void;
  /** Reopens the scenario with a new random seed. */
  newSeed(): void;
  /** Reopens the scenario with a change applied. The user's commands are discarded. */
  edit(change: Edit): void;
  /**
   * Notifies the page that the session changed outside these controls. `opened` is a new run that
   * needs a history entry, and `entered` is a new run that is already in the URL.
   */
  changed(what: 'moved' | 'edited' | 'opened' | 'entered'): void;
}

export interface ControlsPorts {
  readonly session: Session;
  readonly stores: Stores;
  readonly frames: FrameLoop;
  readonly player: Player;
  readonly address: AddressSync;
  /** Reopens the scenario with a change applied, loading any code that it needs. */
  readonly edit: (change: Edit) => Promise<void>;
  /** Returns a random seed. */
  readonly drawSeed: () => string;
}

export function createControls(ports: ControlsPorts): Controls {
  const time = timeControls(ports);
  const { session, stores, drawSeed } = ports;
  const told = (): void => time.changed('edited');
  const undoing = createUndoing({
    session,
    stores,
    player: ports.player,
    edited: told,
  });

  const tellDropped = (acted: Acted): void => {
    if (acted.dropped.length > 0) {
      const way = { key: 'notice.undo', go: () => controls.undo() };
      notify({ key: 'notice.forked', values: { count: acted.dropped.length }, tone: 'info', way });
    }
    const outcome = session.commands[acted.index]?.outcome;
    if (outcome?.effect === 'missed') {
      notify({ key: `missed.${outcome.why}`, values: { ns: NAMESPACE }, tone: 'info', way: null });
    }
  };
  const doing = (deed: Deed, then?: () => void): Acted | null => {
    const acted = session.act(deed);
    undoing.acted();
    if (then !== undefined) then();
    else if (!stores.player.getState().playing) showConsequences(session, acted.index);
    ports.player.stay();
    tellDropped(acted);
    time.changed('edited');
    if (then === undefined && playsOnAfter(stores.lesson.getState(), deed)) time.play();
    return acted;
  };
  const edit = (change: Edit): void => void ports.edit(change);
  const controls: Controls = {
    ...time,
    act: doing,
    intervene: (what, node) => doing(what.deed(session, node)),
    amend: (byPerson) => {
      const { us } = session.playhead;
      if (!session.amend(byPerson)) return;
      undoing.acted();
      // A long re-simulation is spread over several frames, so the page stays responsive.
      time.seekUs(us);
      told();
    },
    hold: (kinds) => {
      stores.player.setState({ playing: false });
      doing({ do: 'hold', ...(kinds !== undefined && { kinds }) });
      stores.view.setState({ panel: 'choosing' });
    },
    unhold: () => {
      doing({ do: 'unhold' });
      if (stores.view.getState().panel === 'choosing') stores.view.setState({ panel: null });
    },
    nodeMoved: undoing.nodeMoved,
    undo: undoing.undo,
    redo: undoing.redo,
    canUndo: undoing.canUndo,
    canRedo: undoing.canRedo,
    changed: (what) => {
      if (what === 'opened' || what === 'entered') undoing.opened();
      time.changed(what);
    },
    newSeed: () => edit({ seed: drawSeed() }),
    edit,
  };
  return controls;
}
