/**
 * Undo and redo over both kinds of change a person makes: those of the run, which the session keeps, and
 * the positions of nodes, which belong to the view. Each returns the playhead to just before it, paused.
 */
import type { Change, Session } from '../../../session/types';
import type { Stores } from '../stores/stores';
import type { Player } from './player';
import type { PositionChange, Positions, Turn } from './positionHistory';
import { PositionHistory } from './positionHistory';

export interface UndoPorts {
  readonly session: Session;
  readonly stores: Stores;
  readonly player: Player;
  /** Something was taken back, done again, or moved: the page looks anew. */
  readonly edited: () => void;
}

export interface Undoing {
  /** The run was acted upon. */
  acted(): void;
  /** Another run stands open. */
  opened(): void;
  nodeMoved(): void;
  undo(): void;
  redo(): void;
  canUndo(): boolean;
  canRedo(): boolean;
}

export function createUndoing({ session, stores, player, edited }: UndoPorts): Undoing {
  const history = new PositionHistory();
  const takePositions = (positions: Positions | null): void => {
    if (positions !== null) stores.view.setState({ positions });
  };
  /** Positions alone: the run returns to where it stood when the node was moved. */
  const unmove = (positions: Positions, { at }: PositionChange): void => {
    takePositions(positions);
    session.seekEvent(at.event);
    if (session.trace.countAt(at.us) === at.event) session.seekUs(at.us);
  };
  const unmake = (turn: Turn | null, by: -1 | 1): void => {
    if (turn === null) return;
    if (turn.of === 'move') unmove(by < 0 ? turn.change.before : turn.change.after, turn.change);
    else {
      const change: Change | null = by < 0 ? session.undo() : session.redo();
      if (change === null) return;
      takePositions(history.stepped(by));
      // Another run stands open again: whatever shows its set-up looks anew.
      if (change.kind === 'edit') stores.player.setState(({ opened }) => ({ opened: opened + 1 }));
    }
    player.stay();
    stores.player.setState({ playing: false });
    edited();
  };
  /** A scene of a lesson stands as it was opened: what was before it is the lesson's to bring back. */
  const isFresh = (): boolean =>
    stores.lesson.getState().standing !== null && history.hasJustOpened;
  const canUndo = (): boolean =>
    isFresh() ? history.hasJustMoved : session.canUndo || history.canUndo;
  return {
    acted: () => history.acted(),
    opened: () => history.opened(stores.view.getState().positions),
    nodeMoved: () => {
      history.moved(stores.view.getState().positions, session.playhead);
      edited();
    },
    undo: () => {
      if (canUndo()) unmake(history.undo(session.canUndo), -1);
    },
    redo: () => unmake(history.redo(session.canRedo), 1),
    canUndo,
    canRedo: () => history.canRedo(session.canRedo),
  };
}
