/**
 * Keeps node moves and run changes in one undo order, so that undo reverts whichever came last. The
 * session stores the run changes, and this class only counts them.
 */
import type { Playhead } from '../../../session/types';
import type { ViewState } from '../stores/runViewSettingsStore';

export type NodePositions = ViewState['positions'];

/** One move: the positions before and after it, and the playhead at the time. */
type Opening = Omit<NodePositionChange, 'at'> & { readonly isRevision: boolean };

export interface NodePositionChange {
  readonly before: NodePositions;
  readonly after: NodePositions;
  readonly at: Playhead;
}

interface Entry extends NodePositionChange {
  /** The number of run changes in effect when the node was moved. */
  readonly depth: number;
}

/** The next step for undo or redo to perform. */
export type UndoStep =
  | { readonly of: 'move'; readonly change: NodePositionChange }
  | { readonly of: 'run' };

export class NodeMoveUndoHistory {
  private readonly done: Entry[] = [];
  private readonly undone: Entry[] = [];
  /**
   * The node positions before and after each run was opened, keyed by the length of the undo
   * history at that point.
   */
  private readonly openings = new Map<number, Opening>();
  private depth = 0;
  /**
   * The largest undo history length that redo can restore. Any new change resets it to the current
   * length.
   */
  private maxRedoDepth = 0;
  private current: NodePositions = {};

  recordMove(after: NodePositions, at: Playhead): void {
    this.done.push({ before: this.current, after, at, depth: this.depth });
    this.undone.length = 0;
    this.maxRedoDepth = this.depth;
    this.current = after;
  }

  recordRunChange(): void {
    this.undone.length = 0;
    this.depth += 1;
    this.openings.delete(this.depth);
    this.maxRedoDepth = this.depth;
  }

  /** Records that a different run was opened with the given positions. */
  recordOpen(after: NodePositions, isRevision = false): void {
    this.recordRunChange();
    this.openings.set(this.depth, { before: this.current, after, isRevision });
    this.current = after;
  }

  /** True if the run has no changes since it was opened, or if all of them were undone. */
  get hasJustOpened(): boolean {
    return this.openings.get(this.depth)?.isRevision === false;
  }

  get canUndo(): boolean {
    return this.done.length > 0;
  }

  /** True if a node was moved since the run last changed. */
  get hasJustMoved(): boolean {
    return this.done.at(-1)?.depth === this.depth;
  }

  /** True if a move or a change to the run can be redone. */
  canRedo(isRunChangeAvailable: boolean): boolean {
    return (
      this.nextMove() !== undefined || (isRunChangeAvailable && this.depth < this.maxRedoDepth)
    );
  }

  /**
   * Returns the latest step to undo, or null if there is none. `isRunChangeAvailable` is true if
   * the session has a change to undo.
   */
  undo(isRunChangeAvailable: boolean): UndoStep | null {
    const last = this.done[this.done.length - 1];
    if (last !== undefined && (last.depth === this.depth || !isRunChangeAvailable)) {
      this.done.pop();
      this.undone.push(last);
      this.current = last.before;
      return { of: 'move', change: last };
    }
    return isRunChangeAvailable ? { of: 'run' } : null;
  }

  redo(isRunChangeAvailable: boolean): UndoStep | null {
    const next = this.nextMove();
    if (next !== undefined) {
      this.undone.pop();
      this.done.push(next);
      this.current = next.after;
      return { of: 'move', change: next };
    }
    return isRunChangeAvailable && this.depth < this.maxRedoDepth ? { of: 'run' } : null;
  }

  /**
   * Records an undo (-1) or redo (1) of a run change. Returns the positions to restore, or null if
   * they are unaffected.
   */
  stepRunHistory(by: -1 | 1): NodePositions | null {
    const opening = this.openings.get(by < 0 ? this.depth : this.depth + 1);
    this.depth += by;
    if (opening === undefined) return null;
    this.current = by < 0 ? opening.before : opening.after;
    return this.current;
  }

  private nextMove(): Entry | undefined {
    const next = this.undone[this.undone.length - 1];
    return next?.depth === this.depth ? next : undefined;
  }
}
