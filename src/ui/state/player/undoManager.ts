/**
 * Undo and redo for changes to the run, which the session stores, and for node moves, which are
 * view state. Each step pauses playback and returns the playhead to just before the change.
 */
import type { UndoableChange, Session } from '../../../session/types';
import type { RunStores } from '../stores/createRunStores';
import type { PlaybackDriver } from './playbackDriver';
import type { NodePositionChange, NodePositions, UndoStep } from './nodeMoveUndoHistory';
import { NodeMoveUndoHistory } from './nodeMoveUndoHistory';
import type { GuideReader } from '../stores/guideTypes';

export interface UndoDependencies {
  readonly session: Session;
  readonly stores: RunStores;
  readonly guide: GuideReader;
  readonly player: PlaybackDriver;
  /** Called after an undo, a redo or a node move, so that the page can update. */
  readonly onChange: () => void;
  readonly onRunRestored: () => void;
}

export interface UndoManager {
  recordRunChange(): void;
  recordOpen(isRevision?: boolean): void;
  nodeMoved(): void;
  undo(): void;
  redo(): void;
  canUndo(): boolean;
  canRedo(): boolean;
  bookmark(): () => void;
}

/** Nothing changes a saved scenario while it is presented. */
export const isPresentingSaved = ({
  guide,
  session,
}: Pick<UndoDependencies, 'guide' | 'session'>): boolean =>
  guide.getState().isProjected && session.savedAs !== null;

export function createUndoManager({
  session,
  stores,
  guide,
  player,
  onChange,
  onRunRestored,
}: UndoDependencies): UndoManager {
  const history = new NodeMoveUndoHistory();
  const applyPositions = (positions: NodePositions | null): void => {
    if (positions !== null) stores.view.setState({ positions });
  };
  /** Restores the positions and returns the playhead to where it was when the node was moved. */
  const restoreMove = (positions: NodePositions, { at }: NodePositionChange): void => {
    applyPositions(positions);
    session.seekEvent(at.event);
    if (session.trace.countAt(at.us) === at.event) session.seekUs(at.us);
  };
  const applyStep = (step: UndoStep | null, direction: -1 | 1): void => {
    if (step === null) return;
    if (step.of === 'move')
      restoreMove(direction < 0 ? step.change.before : step.change.after, step.change);
    else {
      const change: UndoableChange | null = direction < 0 ? session.undo() : session.redo();
      if (change === null) return;
      applyPositions(history.stepRunHistory(direction));
      if (change.kind === 'edit') onRunRestored();
    }
    player.cancelSeek();
    stores.player.setState({ playing: false });
    onChange();
  };
  /** Undo stops at the start of a lesson scene, a presented run, a branch or a reopened scenario. */
  const isAtStart = (): boolean => {
    const { ownsRun, isProjected } = guide.getState();
    const isReopened = session.savedAs?.firstRunId === session.runId;
    return (
      (ownsRun || isProjected || isReopened || stores.branch.getState() !== null) &&
      history.hasJustOpened
    );
  };
  const isLocked = (): boolean => isPresentingSaved({ guide, session });
  const canUndo = (): boolean =>
    isAtStart() || isLocked() ? history.hasJustMoved : session.canUndo || history.canUndo;
  const canRedoRunChange = (): boolean => session.canRedo && !isLocked();
  return {
    recordRunChange: () => history.recordRunChange(),
    recordOpen: (isRevision) => history.recordOpen(stores.view.getState().positions, isRevision),
    nodeMoved: () => {
      history.recordMove(stores.view.getState().positions, session.playhead);
      onChange();
    },
    undo: () => {
      if (canUndo()) applyStep(history.undo(session.canUndo), -1);
    },
    redo: () => applyStep(history.redo(canRedoRunChange()), 1),
    bookmark: () => {
      const [restoreRun, moves] = [session.bookmark(), structuredClone(history)];
      return () => {
        restoreRun();
        Object.assign(history, structuredClone(moves));
      };
    },
    canUndo,
    canRedo: () => history.canRedo(canRedoRunChange()),
  };
}
