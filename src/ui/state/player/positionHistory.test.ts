/** Undo takes back whichever came last, a position or a change of the run, and redo mirrors it. */
import { describe, expect, it } from 'vitest';
import type { Positions, Turn } from './positionHistory';
import { PositionHistory } from './positionHistory';

const HERE = { event: 3, us: 1000 };
const A: Positions = { n1: [0.1, 0.1] };
const B: Positions = { n1: [0.1, 0.1], n2: [0.9, 0.9] };

/** `move n1,n2`: the positions that hold after the turn. */
function told(turn: Turn | null, by: -1 | 1): string {
  if (turn === null) return 'nothing';
  if (turn.of === 'run') return 'run';
  return `move ${Object.keys(by < 0 ? turn.change.before : turn.change.after).join()}`;
}

describe('PositionHistory', () => {
  it('takes moves and acts back in the order in which they came, and does them again', () => {
    const history = new PositionHistory();
    history.moved(A, HERE);
    history.acted();
    history.moved(B, HERE);
    const undone: string[] = [];
    for (let i = 0; i < 4; i++) {
      const turn = history.undo(i < 2);
      undone.push(told(turn, -1));
      if (turn?.of === 'run') history.stepped(-1);
    }
    expect(undone).toEqual(['move n1', 'run', 'move ', 'nothing']);
    const redone: string[] = [];
    for (let i = 0; i < 4; i++) {
      const turn = history.redo(true);
      redone.push(told(turn, 1));
      if (turn?.of === 'run') history.stepped(1);
    }
    expect(redone).toEqual(['move n1', 'run', 'move n1,n2', 'nothing']);
  });

  it('forgets what was undone once something new is done', () => {
    const history = new PositionHistory();
    history.acted();
    history.undo(true);
    history.stepped(-1);
    history.moved(A, HERE);
    expect(history.canRedo(true)).toBe(false);
    expect(history.redo(true)).toBeNull();
    expect(told(history.undo(false), -1)).toBe('move ');
    history.acted();
    expect(history.canRedo(false)).toBe(false);
  });

  it('knows whether the run stands as it was opened, whatever was opened before at that depth', () => {
    const history = new PositionHistory();
    history.opened({});
    expect(history.hasJustOpened).toBe(true);
    history.stepped(-1);
    history.acted();
    expect(history.hasJustOpened).toBe(false);
    expect(history.stepped(-1)).toBeNull();
  });

  it('gives the positions of the run before another one was opened', () => {
    const history = new PositionHistory();
    history.moved(A, HERE);
    history.opened({});
    expect(history.undo(true)).toEqual({ of: 'run' });
    expect(history.stepped(-1)).toEqual(A);
    expect(history.redo(true)).toEqual({ of: 'run' });
    expect(history.stepped(1)).toEqual({});
  });
});
