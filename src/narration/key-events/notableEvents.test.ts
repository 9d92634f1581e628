/** Tests which messages and events count as notable, using only what is known at the playhead. */
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../../algorithms/raft/index';
import { getRunHistory } from '../runHistoryIndex';
import type { Command } from '../../engine/protocol';
import { isRoutineMessage } from '../../measure/markNotableEvent';
import { isNotableEvent, isNotableMessage, hasNotableMessageInFlight } from './notableEvents';
import { runScenarioDocument } from '../../session/testing/runScenarioDocument';
import { findStepEvent } from '../steps/stepEvents';
import { describeEvent } from '../captions/stepCaptions';
import { RecordedRun, createTestScenario } from '../testing/recordedRun';

function createRun(commands: readonly Command[] = [], seed = '1'): RecordedRun {
  return new RecordedRun(createTestScenario(raft, { seed, commands, untilMs: 3000 }), raft);
}

function getSendIndexes(run: RecordedRun): readonly number[] {
  return Array.from({ length: run.trace.sends }, (_, index) => index);
}

describe('isNotableMessage', () => {
  it("counts every vote message, but only a new leader's first heartbeats", () => {
    const run = createRun();
    const notableCounts = new Map<string, number>();
    for (let us = 0; us <= 9e5; us += 1500) {
      run.runUntil(us).setPlayhead(us);
      for (const flight of run.flights()) {
        const { type } = flight.message;
        if (isNotableMessage(run, flight))
          notableCounts.set(type, (notableCounts.get(type) ?? 0) + 1);
        const isVote = type.startsWith('RequestVote');
        if (isVote) expect(isNotableMessage(run, flight)).toBe(true);
        const period = run.leadershipPeriods[0];
        const isLate = period !== undefined && flight.sentUs > period.fromUs + 30_000;
        if (isLate) expect(isNotableMessage(run, flight)).toBe(false);
      }
    }
    expect(notableCounts.get('AppendEntries')).toBeGreaterThan(0);
    expect(notableCounts.get('AppendEntriesReply') ?? 0).toBe(0);
    expect(run.replays).toBe(0);
  });

  it('counts a lost routine message only after the loss has happened', () => {
    const network = { delayMs: [5, 15] as const, loss: 0.05 };
    const run = new RecordedRun(createTestScenario(raft, { network }), raft).runUntil(1e6);
    const { agreed } = getRunHistory(run);
    const routine = getSendIndexes(run).filter((index) => {
      const { fate, endedUs } = run.trace.sent(index);
      const message = run.messages.get(index);
      const isHeartbeat = message !== undefined && isRoutineMessage(run.algorithm, message);
      return fate === 'lost' && isHeartbeat && agreed.at(endedUs);
    });
    expect(routine.length).toBeGreaterThan(2);
    for (const index of routine) {
      const sent = run.trace.sent(index);
      run.setPlayhead(sent.endedUs - 1);
      expect(isNotableMessage(run, sent)).toBe(false);
      run.setPlayhead(sent.endedUs);
      expect(isNotableMessage(run, sent)).toBe(true);
    }
  });

  it('does not count heartbeats to a node that was down when they were sent', () => {
    const run = createRun([{ atMs: 1000, do: 'crash', node: 'follower' }]).runUntil(2e6);
    const ended = getSendIndexes(run).map((index) => run.trace.sent(index));
    const wasted = ended.filter(({ fate }) => fate === 'crashed');
    const notable = wasted.filter((sent) => isNotableMessage(run, sent));
    expect(wasted.length).toBeGreaterThan(10);
    expect(notable.every(({ sentUs }) => sentUs < 1e6)).toBe(true);
  });
});

describe('hasNotableMessageInFlight', () => {
  const run = createRun([{ atMs: 1000, do: 'crash', node: 'leader' }]).runUntil(2e6);

  it('agrees with a scan of all messages', () => {
    let slow = 0;
    for (let us = 0; us <= 2e6; us += 2503) {
      const votes = getSendIndexes(run)
        .map((index) => run.trace.sent(index))
        .some(
          ({ sentUs, endedUs, type }) =>
            type.startsWith('RequestVote') && sentUs <= us && endedUs > us,
        );
      const now = hasNotableMessageInFlight(run, us, 30_000);
      if (votes) expect(now).toBe(true);
      if (now) slow++;
      const [period] = run.leadershipPeriods;
      if (us > (period?.fromUs ?? 0) + 20_000 && us < 1e6) expect(now).toBe(false);
    }
    expect(slow).toBeGreaterThan(10);
  });

  it('ignores a message that has been in flight for too long', () => {
    const vote =
      getSendIndexes(run).find((index) => run.trace.sent(index).type === 'RequestVote') ?? -1;
    const { sentUs, endedUs } = run.trace.sent(vote);
    expect(endedUs - sentUs).toBeGreaterThan(4000);
    expect(hasNotableMessageInFlight(run, sentUs + 3000, 30_000)).toBe(true);
    expect(hasNotableMessageInFlight(run, sentUs + 3000, 2000)).toBe(false);
  });
});

describe('stepping between notable events', () => {
  const run = createRun([
    { atMs: 1000, do: 'crash', node: 'leader' },
    { atMs: 2000, do: 'restart', node: 'crashed' },
  ]).runUntil(3e6);

  it('stops at commands, votes and state changes, and skips heartbeats', () => {
    const kinds = new Map<string, number>();
    for (let at = findStepEvent(run, 0, 1); at >= 0; at = findStepEvent(run, at + 1, 1)) {
      const type = run.step(at).message?.type ?? run.trace.kind(at);
      kinds.set(type, (kinds.get(type) ?? 0) + 1);
    }
    expect(kinds.get('command')).toBe(2);
    expect(kinds.get('RequestVote')).toBeGreaterThan(5);
    expect(kinds.get('AppendEntriesReply') ?? 0).toBe(0);
    expect(kinds.get('AppendEntries') ?? 0).toBeLessThan(12);
    expect(run.facts.every(({ event }) => isNotableEvent(run, event))).toBe(true);
  });
});

describe('stepping over replies', () => {
  const bully = { algorithm: 'bully' };
  const voting = { algorithm: 'chubby', params: { clients: 0 } };
  const crash = { commands: [{ atMs: 15, do: 'crash', node: 'n1' }] };
  const cut = { commands: [{ atMs: 15, do: 'cut', from: 'n2', to: 'n1' }] };
  const leaderless = { ...bully, commands: [{ atMs: 100, do: 'crash', node: 'n5' }] };

  it.each([
    ['OK say.OK2.follower', false, bully],
    ['OK say.OK2.again', false, leaderless],
    ['OK narration:dropCrashed', false, { ...bully, ...crash }],
    ['OK narration:dropCut', false, { ...bully, ...cut }],
    ['OK say.OK1', true, leaderless],
    ['OK say.OK2.late', true, { ...leaderless, params: { okWaitMs: 15 } }],
    ['ELECTION narration:dropCrashed', false, leaderless],
    ['VOTE say.VO1.true', true, voting],
    ['VOTE quiet.word.VOTE.yes', false, voting],
  ])('%s is part of a step: %s', async (name, isStop, setup) => {
    const run = await runScenarioDocument({
      nodes: 5,
      network: { delayMs: 10 },
      untilMs: 3000,
      ...setup,
    });
    const stops = Array.from({ length: run.trace.length }, (_, event) => event)
      .filter((event) =>
        `${run.step(event).message?.type} ${describeEvent(run, event).key}`.startsWith(name),
      )
      .map((event) => findStepEvent(run, event, 1) === event);
    expect(new Set(stops)).toEqual(new Set([isStop]));
  });
});
