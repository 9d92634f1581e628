/**
 * Tests the ZooKeeper FLE presentation: vote and join decorations, message styles and Node panel
 * variables.
 */
import { describe, expect, it } from 'vitest';
import type { NodeId, Ornament } from '../../../engine/protocol';
import { algorithm } from '../index';
import type { Played } from './runs';
import { play } from './runs';
import { zxidOf } from '../protocol/zxid';

const { face } = algorithm;

function worn({ kernel }: Played, node: NodeId): readonly Ornament[] {
  return face.ornaments(kernel.view.node(node).state, kernel.view, node);
}

/** Formats a node's voter ring as `n1 yes, n2 no`, or returns an empty string if it has none. */
function ring(run: Played, node: NodeId): string {
  const found = worn(run, node).find(({ kind }) => kind === 'voters');
  if (found?.kind !== 'voters') return '';
  return found.voters.map((one) => `${one.node} ${one.vote}`).join(', ');
}

describe("the voter ring", () => {
  const logs = { n1: [1], n2: [1], n3: [1] };
  const run = play({ nodes: 3, initial: { logs } });

  it("shows matching votes, then the finalize wait, then the followers that have joined", () => {
    run.to(5);
    expect(ring(run, 'n3')).toBe('n1 pending, n2 pending, n3 yes');
    run.to(10);
    // n1 has adopted n3's vote and received n2's vote for itself.
    expect(ring(run, 'n1')).toBe('');
    expect(worn(run, 'n1').map(({ kind }) => kind)).toEqual(['window', 'log']);
    expect(ring(run, 'n3')).toBe('n1 no, n2 no, n3 yes');
    run.to(225);
    expect(run.state('n3').zab).toBe('DISCOVERY');
    expect(ring(run, 'n3')).toBe('n1 pending, n2 pending, n3 yes');
    run.to(235);
    expect(ring(run, 'n3')).toContain('n3 yes');
    run.to(400);
    expect(worn(run, 'n3')).toEqual([{ kind: 'log', first: 1, cells: [1], committed: 1 }]);
  });
});

describe("message styles", () => {
  const vote = { type: 'NOTIFICATION', zxid: zxidOf(1, 1), peerEpoch: 1, round: 1, leader: 'n2' };
  it("shows a vote’s candidate and uses a different shape for each sender state", () => {
    const looks = ['LOOKING', 'FOLLOWING', 'LEADING'].map((state) =>
      face.messages['NOTIFICATION']?.({ ...vote, state }),
    );
    expect(looks.map((look) => look?.carries)).toEqual(['n2', 'n2', 'n2']);
    expect(new Set(looks.map((look) => look?.shape)).size).toBe(3);
  });

  it("distinguishes an ACKEPOCH that counts toward the quorum from one that does not", () => {
    const shapes = [1, null].map(
      (currentEpoch) =>
        face.messages['ACKEPOCH']?.({ type: 'ACKEPOCH', currentEpoch, zxid: 0 }).shape,
    );
    expect(shapes).toEqual(['grant', 'answer']);
  });
});

describe('the Node panel', () => {
  it("marks persistent variables and formats zxids as epoch.counter", () => {
    const run = play({ nodes: 3, initial: { leader: 'n3', logs: { n1: [2], n2: [2], n3: [2] } } });
    run.to(50);
    const variables = face.variables(run.state('n3'));
    const durable = variables.filter((one) => one.durable).map(({ name }) => name);
    expect(durable).toEqual(['acceptedEpoch', 'currentEpoch', 'log']);
    expect(variables.find(({ name }) => name === 'committed')?.value).toBe('2.1');
    for (const { name, help } of variables) {
      expect(face.texts.en[help ?? ''], name).toBeTypeOf('string');
    }
  });
});
