/**
 * Interleaves manual node moves with changes to the run, so that undo reverts whichever came last.
 * The session stores the run's changes, and this class only counts them. It has no side effects.
 */
import type { Playhead } from '../../../session/types';
import type { ViewState } from '../stores/viewStore';

export type Positions = ViewState['positions'];

/** One move: the positions before and after it, and the playhead at the time. */
export interface PositionChange {
  readonly before: Positions;
  readonly after: Positions;
  readonly at: Playhead;
}

interface Entry extends PositionChange {
  /** The number of run changes in effect when the node was moved. */
  readonly depth: number;
}

/** The next step for undo or redo to perform. */
export type Turn =
  | { readonly of: 'move'; readonly change: PositionChange }
  | { readonly of: 'run' };

export class PositionHistory {
  private readonly done: Entry[] = [];
  private readonly undone: Entry[] = [];
  /** The positions before and after each run was opened, keyed by the resulting depth. */
  private readonly openings = new Map<number, Pick<PositionChange, 'before' | 'after'>>();
  private depth = 0;
  /** Any new change resets this to the current depth. */
  private top = 0;
  private now: Positions = {};

  moved(after: Positions, at: Playhead): void {
    this.done.push({ before: this.now, after, at, depth: this.depth });
    this.undone.length = 0;
    this.top = this.depth;
    this.now = after;
  }

  acted(): void {
    this.undone.length = 0;
    this.depth += 1;
    this.openings.delete(this.depth);
    this.top = this.depth;
  }

  /** Records that a different run was opened with the given positions. */
  opened(after: Positions): void {
    this.acted();
    this.openings.set(this.depth, { before: this.now, after });
    this.now = after;
  }

  /** True if no change to the run is in effect since it was opened. */
  get hasJustOpened(): boolean {
    return this.openings.has(this.depth);
  }

  get canUndo(): boolean {
    return this.done.length > 0;
  }

  /** True if a node was moved since the run last changed. */
  get hasJustMoved(): boolean {
    return this.done.at(-1)?.depth === this.depth;
  }

  /** True if a move or a change to the run can be redone. */
  canRedo(ofRun: boolean): boolean {
    return this.nextMove() !== undefined || (ofRun && this.depth < this.top);
  }

  /**
   * Returns the latest step. `isRunChangeAvailable` says whether the session has a change to undo.
   */
  undo(ofRun: boolean): Turn | null {
    const last = this.done[this.done.length - 1];
    if (last !== undefined && (last.depth === this.depth || !ofRun)) {
      this.done.pop();
      this.undone.push(last);
      this.now = last.before;
      return { of: 'move', change: last };
    }
    return ofRun ? { of: 'run' } : null;
  }

  redo(ofRun: boolean): Turn | null {
    const next = this.nextMove();
    if (next !== undefined) {
      this.undone.pop();
      this.done.push(next);
      this.now = next.after;
      return { of: 'move', change: next };
    }
    return ofRun && this.depth < this.top ? { of: 'run' } : null;
  }

  /**
   * Records an undo (-1) or redo (1) of a run change. Returns the positions to restore, or null if
   * they are unaffected.
   */
  stepped(by: -1 | 1): Positions | null {
    const opening = this.openings.get(by < 0 ? this.depth : this.depth + 1);
    this.depth += by;
    if (opening === undefined) return null;
    this.now = by < 0 ? opening.before : opening.after;
    return this.now;
  }

  private nextMove(): Entry | undefined {
    const next = this.undone[this.undone.length - 1];
    return next?.depth === this.depth ? next : undefined;
  }
}
