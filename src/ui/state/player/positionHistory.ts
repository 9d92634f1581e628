/**
 * Positions given by hand among the changes of the run, so that undo takes back whichever came last. The
 * run's own changes stay in the session; here they are only counted. Pure: it moves nothing itself.
 */
import type { Playhead } from '../../../session/types';
import type { ViewState } from '../stores/viewStore';

export type Positions = ViewState['positions'];

/** One change of positions: what it was, what it became, and where the run stood. */
export interface PositionChange {
  readonly before: Positions;
  readonly after: Positions;
  readonly at: Playhead;
}

interface Entry extends PositionChange {
  /** Changes of the run in effect when the node was moved. */
  readonly depth: number;
}

/** What undo or redo has to do next. */
export type Turn =
  | { readonly of: 'move'; readonly change: PositionChange }
  | { readonly of: 'run' };

export class PositionHistory {
  private readonly done: Entry[] = [];
  private readonly undone: Entry[] = [];
  /** Positions on both sides of an opening, by the depth it led to. */
  private readonly openings = new Map<number, Pick<PositionChange, 'before' | 'after'>>();
  private depth = 0;
  /** The depth that redo reaches; anything new ends it there. */
  private top = 0;
  private now: Positions = {};

  /** A node was moved: the positions are now these. */
  moved(after: Positions, at: Playhead): void {
    this.done.push({ before: this.now, after, at, depth: this.depth });
    this.undone.length = 0;
    this.top = this.depth;
    this.now = after;
  }

  /** The run was acted upon. */
  acted(): void {
    this.undone.length = 0;
    this.depth += 1;
    this.openings.delete(this.depth);
    this.top = this.depth;
  }

  /** Another run stands open, with these positions. */
  opened(after: Positions): void {
    this.acted();
    this.openings.set(this.depth, { before: this.now, after });
    this.now = after;
  }

  /** True if the run stands as it was opened, or is as it was then. */
  get hasJustOpened(): boolean {
    return this.openings.has(this.depth);
  }

  get canUndo(): boolean {
    return this.done.length > 0;
  }

  /** True if a node was moved since the run was last changed. */
  get hasJustMoved(): boolean {
    return this.done.at(-1)?.depth === this.depth;
  }

  /** True if a move can be made again, or a change of the run may be. */
  canRedo(ofRun: boolean): boolean {
    return this.nextMove() !== undefined || (ofRun && this.depth < this.top);
  }

  /** What came last; `ofRun`: the run has something to take back. */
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

  /** The run took a change back (-1) or did it again (1): the positions that go with it, if they differ. */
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
