/**
 * The controls during a comparison. Every command and seek applies to all clusters. Each stage
 * still has its own controls, because node IDs refer to that stage's cluster.
 */
import i18next from 'i18next';
import type { Micros } from '../../../engine/protocol';
import { NAMESPACE } from '../../../narration/words';
import type { Deed } from '../../../scenario/types';
import type { Acted, Session } from '../../../session/types';
import { notify } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/app';
import { playsOnAfter } from '../../state/stores/lessonStore';
import type { AddressSync } from '../../state/player/addressSync';
import { showConsequences } from '../../state/player/consequences';
import type { Controls } from '../../state/player/controls';
import type { Player } from '../../state/player/player';
import { timeControls } from '../../state/player/timeControls';
import type { Stores } from '../../state/stores/stores';
import { stepsOf } from './steps';
import type { Together } from './together';

export interface ConductorPorts {
  /** The page's own app, whose run the URL tracks. */
  readonly own: App;
  readonly together: Together;
  /** Cluster names, in display order. */
  readonly names: readonly string[];
  /** The time by which every cluster has had a leader. Commands are rejected before it. */
  readonly ledUs: Micros;
  readonly player: Player;
  /** The first stage's stores, including the shared player store. */
  readonly stores: Stores;
  readonly leave: () => void;
  readonly edit: Controls['edit'];
  readonly drawSeed: () => string;
}

type Shared = Omit<Controls, 'act' | 'intervene' | 'seekEvent'>;

/** The URL contains all runs, and is updated through the first run's controls. */
function addressOf({ controls }: App): AddressSync {
  return {
    edited: () => controls.changed('edited'),
    settled: () => controls.changed('moved'),
    opened: () => controls.changed('opened'),
    moving: () => undefined,
    cancel: () => undefined,
  };
}

/** Returns a factory that creates the controls for one run's stage. */
export function conduct(ports: ConductorPorts): (run: Session) => Controls {
  const { own, together, ledUs, player, stores, leave, edit, drawSeed } = ports;
  const address = addressOf(own);
  const time = timeControls({ session: together, stores, frames: own.frames, player, address });
  const moving = (move: () => void): void => {
    player.stay();
    stores.player.setState({ playing: false });
    move();
    time.changed('moved');
  };
  const turn = (change: () => unknown): void => {
    if (change() === null) return;
    player.stay();
    stores.player.setState({ playing: false });
    time.changed('edited');
  };
  const act = (run: Session, deed: Deed, then?: () => void): Acted | null => {
    if (together.playhead.us < ledUs) {
      const way = { key: 'compare.toLed', go: () => time.seekUs(ledUs) };
      notify({ key: 'compare.notLed', values: {}, tone: 'info', way });
      return null;
    }
    const acted = together.doTo(run, deed);
    if (acted === null) {
      notify({ key: 'compare.unlike', values: {}, tone: 'info', way: null });
      return null;
    }
    if (then !== undefined) then();
    else if (!stores.player.getState().playing) {
      for (const [index, one] of together.runs.entries()) {
        showConsequences(one, acted[index]?.index ?? -1);
      }
    }
    player.stay();
    tellMissed(ports, acted);
    time.changed('edited');
    if (then === undefined && playsOnAfter(stores.lesson.getState(), deed)) time.play();
    return acted[together.runs.indexOf(run)] ?? null;
  };
  const alone = (): void => {
    const way = { key: 'compare.leave', go: leave };
    notify({ key: 'compare.alone', values: {}, tone: 'info', way });
  };
  const shared: Shared = {
    ...time,
    ...stepsOf(together, moving, () => stores.view.getState().messages === 'all'),
    amend: alone,
    hold: alone,
    unhold: alone,
    nodeMoved: () => time.changed('moved'),
    undo: () => turn(() => together.undo()),
    redo: () => turn(() => together.redo()),
    canUndo: () => together.canUndo,
    canRedo: () => together.canRedo,
    newSeed: () => edit({ seed: drawSeed() }),
    edit,
  };
  return (run) => ({
    ...shared,
    act: (deed, then) => act(run, deed, then),
    intervene: (what, node) => act(run, what.deed(run, node)),
    seekEvent: (event) => moving(() => together.seekIn(run, event)),
  });
}

/** Reports the clusters in which a command had no effect, and why. */
function tellMissed({ together, names }: ConductorPorts, acted: readonly Acted[]): void {
  for (const [index, run] of together.runs.entries()) {
    const outcome = run.commands[acted[index]?.index ?? -1]?.outcome;
    if (outcome?.effect !== 'missed') continue;
    const reason = `missed.${outcome.why}`;
    const why = i18next.t(reason, { ns: NAMESPACE });
    const values = { name: names[index] ?? '', why };
    notify({ key: 'compare.missed', values, tone: 'info', way: null });
  }
}
