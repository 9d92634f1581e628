/**
 * Tests that property B4 detects a violation of each of its rules, using a buggy implementation for
 * each.
 */
import { describe, expect, it } from 'vitest';
import { layer } from '../singleNodeHarness';
import { startScenarioRun } from '../runScenario';
import type { Context, MessageContext, State } from '../../protocol/types';
import type { Command } from '../../../../engine/protocol';
import {
  BASE_SCENARIO,
  listViolations,
  LEADER_CRASH_SCENARIO,
  createMutantWithHandlers,
  createMutantWithTimers,
} from './mutantBuilders';

describe('violations of each B4 rule', () => {
  it('B4: detects a node that declares itself coordinator after receiving an OK', () => {
    const ignoresOk = createMutantWithHandlers({ OK: () => undefined });
    const run = startScenarioRun(LEADER_CRASH_SCENARIO, ignoresOk).to(3000);

    expect(listViolations(run)).toContain('B4 bug');
    expect(run.finding('B4')?.why).toMatch(
      /declared itself coordinator even though n\d, which has a higher ID, had replied OK/,
    );
  });

  it('B4: detects a node that accepts a lower coordinator', () => {
    const acceptsAnyLeader = createMutantWithHandlers({
      COORDINATOR: (s: State, m: { leader: string }, ctx: MessageContext) => {
        s.status = 'normal';
        s.leader = m.leader;
        ctx.believes(m.leader, 1);
      },
    });
    const run = startScenarioRun(
      {
        ...BASE_SCENARIO,
        params: { announceTo: 'all' },
        network: { delayMs: 30 },
        initial: { leader: 'n5' },
        commands: [{ atMs: 100, do: 'timeout', node: 'n3' }],
      },
      acceptsAnyLeader,
    ).to(3000);

    expect(run.finding('B4')).toMatchObject({
      verdict: 'bug',
      why: expect.stringMatching(
        /accepted n\d as coordinator even though n\d has a lower ID/,
      ) as unknown,
    });
  });

  it('B4: detects a node that declares itself coordinator before the OK timeout', () => {
    const shortTimeout = createMutantWithTimers((name, us) => (name === 'okWait' ? us / 2 : us));
    const run = startScenarioRun(LEADER_CRASH_SCENARIO, shortTimeout).to(3000);

    expect(run.finding('B4')?.why).toMatch(
      /n\d declared itself coordinator after waiting only 25 ms instead of 50 ms/,
    );
  });

  it('B4: detects a node that waits for COORDINATOR with no timeout', () => {
    const noCoordinatorTimeout = createMutantWithTimers((name, us) =>
      name === 'coordWait' ? null : us,
    );
    const run = startScenarioRun(LEADER_CRASH_SCENARIO, noCoordinatorTimeout).to(3000);

    expect(run.finding('B4')?.why).toMatch(/is waiting for a COORDINATOR message with no timeout/);
  });

  it('B4: detects a node that replies OK without starting an election', () => {
    const repliesOnly = createMutantWithHandlers({
      ELECTION: (_s: State, _m: object, ctx: MessageContext) => ctx.reply({ type: 'OK' }),
    });
    const commands: readonly Command[] = [{ atMs: 300, do: 'timeout', node: 'n3' }];
    const run = startScenarioRun(
      { ...BASE_SCENARIO, initial: { leader: 'n5' }, commands },
      repliesOnly,
    ).to(3000);

    expect(run.finding('B4')?.why).toMatch(/n\d replied OK to n3 but did not take over/);
  });

  it('B4: detects a node that waits for a PONG with no timeout', () => {
    const noPingTimeout = createMutantWithHandlers(
      {},
      {
        ping: (s: State, ctx: Context) => {
          s.awaitingPong = true;
          ctx.send('n5', { type: 'PING' });
        },
      },
    );
    const run = startScenarioRun({ ...BASE_SCENARIO, initial: { leader: 'n5' } }, noPingTimeout).to(
      3000,
    );

    expect(run.finding('B4')?.why).toMatch(/is waiting for a PONG with no timeout/);
  });

  it('B4: detects a node that sends ELECTION to lower nodes', () => {
    const broadcastsElection = createMutantWithHandlers(
      {},
      {
        pingWait: (s: State, ctx: Context) => {
          s.status = 'electing';
          ctx.setTimer('okWait', 50_000);
          ctx.broadcast({ type: 'ELECTION' });
        },
      },
    );
    const run = startScenarioRun(LEADER_CRASH_SCENARIO, broadcastsElection).to(3000);

    expect(run.finding('B4')?.why).toMatch(/sent ELECTION to n\d, which has a lower ID/);
  });

  it('B4: detects a node that ignores COORDINATOR from a lower node', () => {
    const ignoresLowerLeader = createMutantWithHandlers({
      COORDINATOR: (s: State, m: { leader: string }, ctx: MessageContext) => {
        if (ctx.rank(m.leader) > ctx.rank(ctx.self)) layer.on.COORDINATOR(s, m, ctx);
      },
    });
    const run = startScenarioRun(
      {
        ...BASE_SCENARIO,
        params: { announceTo: 'all' },
        network: { delayMs: 10, links: { 'n5>n3': { delayMs: 90 }, 'n4>n3': { delayMs: 90 } } },
        initial: { leader: 'n5' },
        commands: [{ atMs: 100, do: 'timeout', node: 'n3' }],
      },
      ignoresLowerLeader,
    ).to(170);

    expect(run.finding('B4')?.why).toMatch(
      /received COORDINATOR from n3, which has a lower ID, but did not start/,
    );
  });
});
