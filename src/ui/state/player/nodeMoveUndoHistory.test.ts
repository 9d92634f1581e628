/** Tests that undo and redo handle node moves and run changes in the order they happened. */
import { describe, expect, it } from 'vitest';
import type { NodePositions, UndoStep } from './nodeMoveUndoHistory';
import { NodeMoveUndoHistory } from './nodeMoveUndoHistory';

const HERE = { event: 3, us: 1000 };
const A: NodePositions = { n1: [0.1, 0.1] };
const B: NodePositions = { n1: [0.1, 0.1], n2: [0.9, 0.9] };

/** Describes a step, such as `move n1,n2` for the nodes that have custom positions after it. */
function describeStep(step: UndoStep | null, by: -1 | 1): string {
  if (step === null) return 'nothing';
  if (step.of === 'run') return 'run';
  return `move ${Object.keys(by < 0 ? step.change.before : step.change.after).join()}`;
}

describe('PositionHistory', () => {
  it('undoes moves and actions in reverse order, and redoes them', () => {
    const history = new NodeMoveUndoHistory();
    history.recordMove(A, HERE);
    history.recordRunChange();
    history.recordMove(B, HERE);
    const undone: string[] = [];
    for (let i = 0; i < 4; i++) {
      const step = history.undo(i < 2);
      undone.push(describeStep(step, -1));
      if (step?.of === 'run') history.stepRunHistory(-1);
    }
    expect(undone).toEqual(['move n1', 'run', 'move ', 'nothing']);
    const redone: string[] = [];
    for (let i = 0; i < 4; i++) {
      const step = history.redo(true);
      redone.push(describeStep(step, 1));
      if (step?.of === 'run') history.stepRunHistory(1);
    }
    expect(redone).toEqual(['move n1', 'run', 'move n1,n2', 'nothing']);
  });

  it('clears the redo history after a new change', () => {
    const history = new NodeMoveUndoHistory();
    history.recordRunChange();
    history.undo(true);
    history.stepRunHistory(-1);
    history.recordMove(A, HERE);
    expect(history.canRedo(true)).toBe(false);
    expect(history.redo(true)).toBeNull();
    expect(describeStep(history.undo(false), -1)).toBe('move ');
    history.recordRunChange();
    expect(history.canRedo(false)).toBe(false);
  });

  it('reports a just-opened run correctly when an earlier run was opened at the same depth', () => {
    const history = new NodeMoveUndoHistory();
    history.recordOpen({});
    expect(history.hasJustOpened).toBe(true);
    history.stepRunHistory(-1);
    history.recordRunChange();
    expect(history.hasJustOpened).toBe(false);
    expect(history.stepRunHistory(-1)).toBeNull();
  });

  it("restores the previous run's positions when opening a run is undone", () => {
    const history = new NodeMoveUndoHistory();
    history.recordMove(A, HERE);
    history.recordOpen({});
    expect(history.undo(true)).toEqual({ of: 'run' });
    expect(history.stepRunHistory(-1)).toEqual(A);
    expect(history.redo(true)).toEqual({ of: 'run' });
    expect(history.stepRunHistory(1)).toEqual({});
  });
});
