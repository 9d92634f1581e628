/**
 * Undo and redo for changes to the run, which the session stores, and for node moves, which are
 * view state. Each step pauses playback and returns the playhead to just before the change.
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
  /** Called after an undo, a redo or a node move, so that the page can update. */
  readonly edited: () => void;
}

export interface Undoing {
  acted(): void;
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
  /** Restores the positions and returns the playhead to where it was when the node was moved. */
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
      // The scenario changed, so components that show its settings must update.
      if (change.kind === 'edit') stores.player.setState(({ opened }) => ({ opened: opened + 1 }));
    }
    player.stay();
    stores.player.setState({ playing: false });
    edited();
  };
  /**
   * Undo must not go back past the opening of a lesson scene. The lesson restores the earlier run
   * itself.
   */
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
