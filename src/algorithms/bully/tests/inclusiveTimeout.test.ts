/**
 * Tests that a message arriving exactly at a deadline is accepted, for every timeout of both Bully
 * variants.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { loadProperties } from '../../../properties/registry';
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { runToEnd } from '../../../session/runToEnd';
import { buildRunSummary } from '../../../session/runSummary';
import type { Summary } from '../../../session/runSummary';
import { algorithm } from '../index';

beforeAll(() => loadProperties('bully'));

const FAILOVER: readonly Command[] = [
  { atMs: 100, do: 'crash', node: 'n6' },
  { atMs: 100, do: 'timeout', node: 'n1' },
];

/**
 * Runs a six-node cluster with n6 as the initial leader and a 10 ms message delay, and returns the
 * run's summary.
 */
function runAndSummarize(params: NonNullable<Scenario['params']>, commands = FAILOVER): Summary {
  const scenario: Scenario = {
    v: 2,
    algorithm: 'bully',
    nodes: 6,
    initial: { leader: 'n6' },
    network: { delayMs: 10 },
    params,
    commands,
    untilMs: 2500,
  };
  return buildRunSummary(runToEnd(scenario, algorithm));
}

const listLeaders = ({ reigns }: Summary): readonly string[] => reigns.map(({ leader }) => leader);

describe('the textbook variant', () => {
  it('elects one leader when okWait is exactly two delays', () => {
    const summary = runAndSummarize({ okWaitMs: 20 });
    expect(summary.messages.byType['COORDINATOR']).toBe(4);
    expect(summary.reigns.at(-1)).toMatchObject({ leader: 'n5', fromMs: 140 });
    expect(summary.twoActiveLeadersMs).toBe(0);
    expect(summary.properties.filter(({ assumed }) => !assumed)).toEqual([]);
    expect(summary.properties.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
  });

  it('has split brain when okWait is one microsecond shorter, and reports the reason', () => {
    const summary = runAndSummarize({ okWaitMs: 19.999 });
    expect(summary.twoActiveLeadersMs).toBeGreaterThan(0);
    expect(summary.properties.find(({ id }) => id === 'B1')?.why).toContain('19.999 ms');
  });

  it('accepts a PONG that arrives at the deadline', () => {
    expect(runAndSummarize({ pingWaitMs: 20 }, []).elections).toEqual([]);
    expect(runAndSummarize({ pingWaitMs: 19.999 }, []).elections).not.toEqual([]);
  });

  it('does not report a bug if a command fires the ping timeout early', () => {
    const summary = runAndSummarize({ shortcut: true }, [
      { atMs: 1015, do: 'timeout', node: 'n5' },
    ]);
    expect(summary.twoActiveLeadersMs).toBeGreaterThan(0);
    expect(summary.properties.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
  });

  it('holds a short ping timeout against a run only if a ping was sent', () => {
    const listUnassumed = (pingEveryMs: number) =>
      runAndSummarize({ pingWaitMs: 5, pingEveryMs }).properties.filter(({ assumed }) => !assumed);
    expect(JSON.stringify(listUnassumed(1000))).toContain('ping timeout');
    expect(JSON.stringify(listUnassumed(5000))).not.toContain('ping timeout');
  });

  it('accepts a COORDINATOR that arrives at the deadline', () => {
    // n1 gets its first OK at 120 ms and the announcement at 170 ms.
    expect(runAndSummarize({ coordinatorWaitMs: 50 }).messages.byType['ELECTION']).toBe(15);
    expect(
      runAndSummarize({ coordinatorWaitMs: 49.999 }).messages.byType['ELECTION'],
    ).toBeGreaterThan(15);
  });
});

describe('the Garcia-Molina variant', () => {
  const variant = 'garcia-molina';

  it('accepts a reply that arrives at the deadline of a call', () => {
    const summary = runAndSummarize({ variant, okWaitMs: 20, pingWaitMs: 20 });
    expect(listLeaders(summary)).toEqual(['n6', 'n5']);
    expect(summary.twoActiveLeadersMs).toBe(0);
    expect(summary.properties.filter(({ assumed }) => !assumed)).toEqual([]);
    expect(runAndSummarize({ variant, okWaitMs: 19.999 }).twoActiveLeadersMs).toBeGreaterThan(0);
  });

  it('accepts a NewCoordinator that arrives at the deadline of a halted node', () => {
    // Halting the four lower nodes takes 80 ms, so each of them waits that long.
    const commands = FAILOVER.with(1, { atMs: 100, do: 'timeout', node: 'n5' });
    const countRounds = (coordinatorWaitMs: number): number | undefined =>
      runAndSummarize({ variant, coordinatorWaitMs }, commands).elections[0]?.rounds;
    expect(countRounds(80)).toBe(1);
    expect(countRounds(79.999)).toBeGreaterThan(1);
  });
});
