/**
 * Tests the ZooKeeper FLE presentation: vote and join decorations, message styles and Node panel
 * variables.
 */
import { describe, expect, it } from 'vitest';
import type { NodeId, NodeDecoration } from '../../../engine/protocol';
import { algorithm } from '../index';
import type { TestRun } from './runScenario';
import { startRun } from './runScenario';
import { createZxid } from '../protocol/zxid';

const { presentation } = algorithm;

function getDecorations({ kernel }: TestRun, node: NodeId): readonly NodeDecoration[] {
  return presentation.decorations(kernel.view.node(node).state, kernel.view, node);
}

/**
 * Formats the votes drawn around a node as text, such as `n1 yes, n2 no`. Returns an empty string
 * if none are drawn.
 */
function formatVoterRing(run: TestRun, node: NodeId): string {
  const found = getDecorations(run, node).find(({ kind }) => kind === 'voters');
  if (found?.kind !== 'voters') return '';
  return found.voters.map((one) => `${one.node} ${one.vote}`).join(', ');
}

describe('the voter ring', () => {
  const logs = { n1: [1], n2: [1], n3: [1] };
  const run = startRun({ nodes: 3, initial: { logs } });

  it('shows matching votes, then the finalize wait, then the followers that have joined', () => {
    run.to(5);
    expect(formatVoterRing(run, 'n3')).toBe('n1 pending, n2 pending, n3 yes');
    run.to(10);
    // n1 now votes for n3, and has also received the vote that n2 cast for n2.
    expect(formatVoterRing(run, 'n1')).toBe('');
    expect(getDecorations(run, 'n1').map(({ kind }) => kind)).toEqual(['window', 'log']);
    expect(formatVoterRing(run, 'n3')).toBe('n1 no, n2 no, n3 yes');
    run.to(225);
    expect(run.state('n3').zab).toBe('DISCOVERY');
    expect(formatVoterRing(run, 'n3')).toBe('n1 pending, n2 pending, n3 yes');
    run.to(235);
    expect(formatVoterRing(run, 'n3')).toContain('n3 yes');
    run.to(400);
    expect(getDecorations(run, 'n3')).toEqual([
      { kind: 'log', first: 1, cells: [1], committed: 1 },
    ]);
  });
});

describe('message styles', () => {
  const vote = {
    type: 'NOTIFICATION',
    zxid: createZxid(1, 1),
    peerEpoch: 1,
    round: 1,
    leader: 'n2',
  };
  it('shows a vote’s candidate and uses a different shape for each sender state', () => {
    const styles = ['LOOKING', 'FOLLOWING', 'LEADING'].map((state) =>
      presentation.messages['NOTIFICATION']?.({ ...vote, state }),
    );
    expect(styles.map((style) => style?.carries)).toEqual(['n2', 'n2', 'n2']);
    expect(new Set(styles.map((style) => style?.shape)).size).toBe(3);
  });

  it('distinguishes an ACKEPOCH that counts toward the quorum from one that does not', () => {
    const shapes = [1, null].map(
      (currentEpoch) =>
        presentation.messages['ACKEPOCH']?.({ type: 'ACKEPOCH', currentEpoch, zxid: 0 }).shape,
    );
    expect(shapes).toEqual(['grant', 'answer']);
  });
});

describe('the Node panel', () => {
  it('marks persistent variables and formats zxids as epoch.counter', () => {
    const run = startRun({
      nodes: 3,
      initial: { leader: 'n3', logs: { n1: [2], n2: [2], n3: [2] } },
    });
    run.to(50);
    const variables = presentation.variables(run.state('n3'));
    const durable = variables.filter((one) => one.durable).map(({ name }) => name);
    expect(durable).toEqual(['acceptedEpoch', 'currentEpoch', 'log']);
    expect(variables.find(({ name }) => name === 'committed')?.value).toBe('2.1');
    for (const { name, help } of variables) {
      expect(presentation.texts.en[help ?? ''], name).toBeTypeOf('string');
    }
  });
});
