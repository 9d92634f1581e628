/**
 * Everything a person can do through the page, by name: keys, buttons, panels and the stage call these
 * and nothing else. After each deed the page is told once: panels look again, a frame is drawn, the
 * address follows. No React in here.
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
  /** The next event worth a sentence (in All: any event). */
  storyForward(): void;
  storyBack(): void;
  beatForward(): void;
  beatBack(): void;
  /** To just after the beat of that number, the first being 1; 0: to the start. */
  toBeat(number: number): void;
  /** To the instant at which the next leader is seated. */
  nextReign(): void;
  toStart(): void;
  /** To the end of what is known; from there to the end of the run, if it has one. */
  toEnd(): void;
  /** Seeks in the next frame; computes its way past the frontier. Pauses. */
  seekUs(us: Micros): void;
  seekEvent(event: number): void;
  setPace(pace: Pace): void;
  faster(): void;
  slower(): void;
  /**
   * Acts at the playhead. `then` moves on from there; without it a paused run stands after what follows
   * from the act at the same instant. In the task of a lesson it plays on.
   */
  act(deed: Deed, then?: () => void): Acted | null;
  intervene(what: Intervention, node: NodeId | null): Acted | null;
  /** Replaces all that a person did in this run; it stands at the same time in what comes of it. */
  amend(byPerson: readonly Command[]): void;
  /** Lets a person choose what comes next: what falls due waits from now on, everything or these kinds. */
  hold(kinds?: readonly HeldKind[]): void;
  /** Lets what is held go, in its order. */
  unhold(): void;
  /** A node was put somewhere by hand, or back: what stands in the view now can be undone. */
  nodeMoved(): void;
  /** Takes back whichever came last: a command, a change of the run, a move. */
  undo(): void;
  redo(): void;
  canUndo(): boolean;
  canRedo(): boolean;
  /** From the start, playing. */
  replay(): void;
  /** The same run with another seed. */
  newSeed(): void;
  /** The same run with something changed; commands of a person are dropped. */
  edit(change: Edit): void;
  /**
   * Says that the session was moved or changed from outside of these controls. `opened`: another run,
   * with an entry of its own in the history; `entered`: another run that the address already names.
   */
  changed(what: 'moved' | 'edited' | 'opened' | 'entered'): void;
}

export interface ControlsPorts {
  readonly session: Session;
  readonly stores: Stores;
  readonly frames: FrameLoop;
  readonly player: Player;
  readonly address: AddressSync;
  /** Opens the run with something changed; loads what that needs. */
  readonly edit: (change: Edit) => Promise<void>;
  /** A seed nobody chose. */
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
      // Far from the first change it gets there while the page answers.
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
