/** Tests that undo and redo handle node moves and run changes in the order they happened. */
import { describe, expect, it } from 'vitest';
import type { Positions, Turn } from './positionHistory';
import { PositionHistory } from './positionHistory';

const HERE = { event: 3, us: 1000 };
const A: Positions = { n1: [0.1, 0.1] };
const B: Positions = { n1: [0.1, 0.1], n2: [0.9, 0.9] };

/** Describes a step, such as `move n1,n2` for the nodes that have custom positions after it. */
function told(turn: Turn | null, by: -1 | 1): string {
  if (turn === null) return 'nothing';
  if (turn.of === 'run') return 'run';
  return `move ${Object.keys(by < 0 ? turn.change.before : turn.change.after).join()}`;
}

describe('PositionHistory', () => {
  it("undoes moves and actions in reverse order, and redoes them", () => {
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

  it("clears the redo history after a new change", () => {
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

  it("reports a just-opened run correctly when an earlier run was opened at the same depth", () => {
    const history = new PositionHistory();
    history.opened({});
    expect(history.hasJustOpened).toBe(true);
    history.stepped(-1);
    history.acted();
    expect(history.hasJustOpened).toBe(false);
    expect(history.stepped(-1)).toBeNull();
  });

  it("restores the previous run's positions when opening a run is undone", () => {
    const history = new PositionHistory();
    history.moved(A, HERE);
    history.opened({});
    expect(history.undo(true)).toEqual({ of: 'run' });
    expect(history.stepped(-1)).toEqual(A);
    expect(history.redo(true)).toEqual({ of: 'run' });
    expect(history.stepped(1)).toEqual({});
  });
});
