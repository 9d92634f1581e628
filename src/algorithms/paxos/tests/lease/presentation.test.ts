/** Tests the PaxosLease presentation: lease timers, the restart wait and replies to a proposer. */
import { describe, expect, it } from 'vitest';
import type { NodeDecoration } from '../../../../engine/protocol';
import { applyAlgorithmVariant } from '../../../../engine/algorithmVariants';
import { algorithm } from '../../index';
import { createLeaseRun, runLeasePreset } from './runScenario';
import type { LeaseTestRun } from './runScenario';

const { presentation } = applyAlgorithmVariant(algorithm, 'lease');

function getDecorations(run: LeaseTestRun, node: string): readonly NodeDecoration[] {
  const { view } = run.paxos.kernel;
  return presentation.decorations(run.state(node), view, node);
}

describe('decorations', () => {
  it('shows a proposer’s Prepare replies, then its acceptances', () => {
    const run = createLeaseRun({ params: { proposers: ['n1'] } }).to(5);
    const vote = (of: string) => ({
      kind: 'voters',
      notch: 2,
      voters: [{ node: 'n1', vote: 'yes' }, { vote: 'pending' }, { vote: 'pending' }],
      label: of,
    });
    expect(getDecorations(run, 'n1')).toMatchObject([vote('lease.open')]);
    expect(getDecorations(run.to(25), 'n1')).toMatchObject([vote('lease.accepts')]);
  });

  it('shows the holder’s timer as a bar, which ends before the acceptors’ timers', () => {
    const run = createLeaseRun({ params: { proposers: ['n1'] } }).to(45);
    const { view } = run.paxos.kernel;
    const holder = { timer: 'lease', of: 'n1', key: 'a' };
    expect(getDecorations(run, 'n1')).toMatchObject([
      { kind: 'belief', countdown: { until: holder, wholeUs: 7_000_000, isUngranted: false } },
    ]);
    // The lease blocks other proposers while two of the three acceptors honor it, so it ends
    // with the second-to-last acceptor timer.
    const service = { timer: 'accepted', of: 'n3' };
    expect(presentation.lease?.(view, 'n1')).toEqual({ holder, service });
    const due = (node: string, timer: string): number =>
      view.node(node).timers.find(({ name }) => name === timer)?.dueUs ?? 0;
    expect(due('n3', 'accepted') - due('n1', 'lease')).toBe(10_000);
  });

  it('hatches the bar when the acceptors have forgotten the lease', () => {
    const run = runLeasePreset('lease-amnesia').to(2300);
    expect(getDecorations(run, 'n1')).toMatchObject([{ countdown: { isUngranted: true } }]);
  });

  it('shows the restart wait on a restarted acceptor', () => {
    const run = runLeasePreset('lease-worst').to(2500);
    expect(getDecorations(run, 'n2')).toEqual([
      { kind: 'window', timer: 'silence', label: 'lease.silence' },
    ]);
  });

  it('shows the remaining lease time on acceptors after the holder crashes', () => {
    const commands = [{ atMs: 500, do: 'crash', node: 'n1' }] as const;
    const run = createLeaseRun({ leader: 'n1', commands });
    expect(getDecorations(run.to(600), 'n2')).toMatchObject([
      {
        kind: 'countdown',
        until: { timer: 'accepted', of: 'n2' },
        title: { values: { owner: 'n1' } },
      },
    ]);
  });
});

describe('message styles', () => {
  it('treats extension messages as routine, but not acquisition messages', () => {
    expect(presentation.routine({ type: 'Prepare', b: 640_001, extends: true })).toBe(true);
    expect(presentation.routine({ type: 'Prepare', b: 640_001, extends: false })).toBe(false);
    expect(presentation.routine({ type: 'Learn', b: 640_001, first: 640_001 })).toBe(false);
    expect(presentation.routine({ type: 'Learn', b: 1_280_001, first: 640_001 })).toBe(true);
  });

  it('labels a ballot with its run counter and proposer position', () => {
    const style = presentation.messages['Prepare']?.({
      type: 'Prepare',
      b: 640_002,
      extends: false,
    });
    expect(style?.carries).toBe('1.2');
  });
});
