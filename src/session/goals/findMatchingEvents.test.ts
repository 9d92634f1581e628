/** Tests that each event condition matches the intended event and no earlier one. */
import { beforeAll, describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../../algorithms/registry';
import { loadProperties } from '../../properties/registry';
import { findScenarioLibraryEntry } from '../../scenario/library/scenarioLibrary';
import type { Scenario } from '../../scenario/types';
import type { EventCondition } from './findMatchingEvents';
import { findFirstMatchingEvent, canEventConditionMatch } from './findMatchingEvents';
import { createSession } from '../createSession';
import type { Session } from '../types';

const CRASH: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '7',
  commands: [
    { atMs: 1200, do: 'crash', node: 'leader' },
    { atMs: 2200, do: 'restart', node: 'crashed' },
  ],
  untilMs: 3000,
};

async function runScenario(scenario: Scenario): Promise<Session> {
  await loadProperties(scenario.algorithm);
  const session = createSession(scenario, (await loadAlgorithm(scenario.algorithm))!);
  session.seekUs((scenario.untilMs ?? 3000) * 1000);
  return session;
}

describe('raft', () => {
  let run: Session;
  beforeAll(async () => {
    run = await runScenario(CRASH);
  });
  const findMatch = (one: EventCondition, from = 0): number =>
    findFirstMatchingEvent(run, [one], from, run.trace.length)?.event ?? -1;

  it('matches each time a leader is established or loses leadership', () => {
    const [first, second] = run.leadershipPeriods;
    expect(findMatch({ when: 'seated' })).toBe(first?.fromEvent);
    expect(findMatch({ when: 'seated' }, first!.fromEvent + 1)).toBe(second?.fromEvent);
    expect(findMatch({ when: 'seated', node: second!.leader })).toBe(second?.fromEvent);
    expect(findMatch({ when: 'unseated' })).toBe(first?.toEvent);
  });

  it('matches the start of an election', () => {
    const { startEvent } = run.elections[1]!;
    expect(findMatch({ when: 'election' })).toBe(run.elections[0]?.startEvent);
    expect(findMatch({ when: 'election' }, run.elections[0]!.startEvent + 1)).toBe(startEvent);
    expect(findMatch({ when: 'election' }, startEvent + 1)).toBe(-1);
  });

  it('matches the event in which a node first grants a vote', () => {
    const byNode = new Map<string, number>();
    for (let sent = 0; sent < run.trace.sends; sent++) {
      const { from, type, sentBy } = run.trace.sent(sent);
      if (type !== 'RequestVoteReply' || byNode.has(from)) continue;
      if (run.algorithm.presentation.messages[type]!(run.message(sent)).shape !== 'grant') continue;
      byNode.set(from, sentBy);
    }
    expect(byNode.size).toBeGreaterThan(2);
    for (const [node, event] of byNode) expect(findMatch({ when: 'grants', node })).toBe(event);
    expect(findMatch({ when: 'grants' })).toBe(Math.min(...byNode.values()));
  });

  it('matches a crash, a candidacy, or any event on a node', () => {
    const crash = run.facts.find(({ fact }) => fact === 'crashed')!;
    const { leader } = run.leadershipPeriods[0]!;
    expect(findMatch({ when: 'crashes' })).toBe(crash.event);
    expect(findMatch({ when: 'crashes', node: leader })).toBe(crash.event);
    const other = run.world.ids.find((id) => id !== leader)!;
    expect(findMatch({ when: 'crashes', node: other })).toBe(-1);
    expect(findMatch({ when: 'stands', node: leader })).toBeLessThan(
      run.leadershipPeriods[0]!.fromEvent,
    );
    // A command that targets a node counts as an event at that node. The node has no other events
    // between its crash and its restart.
    expect(findMatch({ when: 'acts', node: leader }, crash.event)).toBe(crash.event);
    const restart = findMatch({ when: 'acts', node: leader }, crash.event + 1);
    expect(run.trace.kind(restart)).toBe('command');
    expect(run.trace.timeUs(restart)).toBe(2_200_000);
  });

  it('matches the delivery of a message type to any node or a specific node', () => {
    const first = findMatch({ when: 'delivered', type: 'AppendEntries' });
    const sent = run.trace.event(first).message!;
    expect(run.trace.kind(first)).toBe('deliver');
    expect(run.trace.sent(sent).type).toBe('AppendEntries');
    const { to } = run.trace.sent(sent);
    expect(findMatch({ when: 'delivered', node: to, type: 'AppendEntries' })).toBe(first);
    const others = run.world.ids.filter((id) => id !== to);
    for (const id of others) {
      expect(findMatch({ when: 'delivered', node: id, type: 'AppendEntries' })).not.toBe(first);
    }
  });

  it('matches a lost message and an applied rule', () => {
    const { leader } = run.leadershipPeriods[0]!;
    const crash = findMatch({ when: 'crashes' });
    const lost = findMatch({ when: 'lost', node: leader }, crash);
    expect(run.trace.kind(lost)).toBe('drop');
    expect(run.trace.sent(run.trace.messageOf(lost)).to).toBe(leader);
    const { type } = run.trace.sent(run.trace.messageOf(lost));
    expect(findMatch({ when: 'lost', node: leader, type }, crash)).toBe(lost);
    expect(findMatch({ when: 'lost', type: 'TimeoutNow' })).toBe(-1);
    // Rule E1 makes a node a candidate, and L1 makes it the leader.
    const becameCandidate = findMatch({ when: 'applies', rule: 'E1' });
    const won = findMatch({ when: 'applies', rule: 'L1' });
    expect([becameCandidate, won]).toEqual(
      ['E1', 'L1'].map((rule) =>
        Array.from({ length: run.trace.length }, (_, event) => event).find((event) =>
          run.step(event).effects.some((effect) => effect.do === 'rule' && effect.id === rule),
        ),
      ),
    );
    expect(
      findMatch({ when: 'applies', rule: 'L1', node: run.leadershipPeriods[1]!.leader }),
    ).toBeGreaterThan(crash);
  });

  it('ignores events before afterMs and counts from that time', () => {
    const [first, second] = run.leadershipPeriods;
    expect(findMatch({ when: 'seated', afterMs: 1200 })).toBe(second?.fromEvent);
    expect(findMatch({ when: 'seated', afterMs: 1200, nth: 1 })).toBe(second?.fromEvent);
    const firstMs = first!.fromUs / 1000;
    expect(findMatch({ when: 'seated', afterMs: firstMs })).toBe(first?.fromEvent);
    expect(findMatch({ when: 'seated', afterMs: firstMs + 0.001 })).toBe(second?.fromEvent);
  });

  it('returns the earliest match, and the first listed condition on a tie', () => {
    const crash = findMatch({ when: 'crashes' });
    const both: readonly EventCondition[] = [{ when: 'election' }, { when: 'crashes' }];
    expect(findFirstMatchingEvent(run, both, crash, run.trace.length)).toEqual({
      condition: both[0],
      event: crash,
    });
    expect(findFirstMatchingEvent(run, [...both].reverse(), crash, crash + 1)?.condition.when).toBe(
      'crashes',
    );
    expect(findFirstMatchingEvent(run, both, crash, crash)).toBeNull();
  });

  it('matches any of several nodes', () => {
    const [first, second] = run.leadershipPeriods;
    const others = run.world.ids.filter((id) => id !== first!.leader);
    expect(findMatch({ when: 'seated', node: others })).toBe(second?.fromEvent);
    expect(findMatch({ when: 'seated', node: run.world.ids })).toBe(first?.fromEvent);
    expect(findMatch({ when: 'acts', node: [first!.leader, 'n9'] })).toBe(
      findMatch({ when: 'acts', node: first!.leader }),
    );
  });

  it('counts nth from the given event, regardless of the search range', () => {
    const [first, second] = run.leadershipPeriods;
    const { length } = run.trace;
    const twice: EventCondition = { when: 'seated', nth: 2 };
    expect(findMatch(twice)).toBe(second?.fromEvent);
    for (let event = 0; event < length; event++) {
      const found = findFirstMatchingEvent(run, [twice], event, event + 1);
      expect(found?.event).toBe(event === second?.fromEvent ? event : undefined);
    }
    const after = first!.fromEvent + 1;
    expect(findFirstMatchingEvent(run, [twice], after, length, after)).toBeNull();
    expect(
      findFirstMatchingEvent(run, [{ when: 'seated', nth: 1 }], after, length, after)?.event,
    ).toBe(second?.fromEvent);
    expect(findMatch({ when: 'seated', nth: 3 })).toBe(-1);
    expect(findMatch({ when: 'seated', nth: 1 }, after)).toBe(-1);
  });

  it('checks that the run has the named nodes, message types, rules and votes', () => {
    expect(canEventConditionMatch(run, { when: 'grants' })).toBe(true);
    expect(canEventConditionMatch(run, { when: 'crashes', node: 'n9' })).toBe(false);
    expect(canEventConditionMatch(run, { when: 'delivered', type: 'ELECTION' })).toBe(false);
    expect(canEventConditionMatch(run, { when: 'applies', rule: 'L1' })).toBe(true);
    expect(canEventConditionMatch(run, { when: 'applies', rule: 'X1' })).toBe(false);
    expect(
      canEventConditionMatch(run, { when: 'delivered', node: 'n2', type: 'RequestVote' }),
    ).toBe(true);
  });
});

it("does not treat a bank's reply as a vote", async () => {
  const loaded = (await findScenarioLibraryEntry('payments/no-election'))!.load();
  if (!loaded.ok) throw new Error('Invalid scenario');
  const { scenario, algorithm } = loaded.value;
  await loadProperties(algorithm.id, algorithm.workload?.id);
  const run = createSession(scenario, algorithm);
  run.seekUs(2_000_000);
  const charged = findFirstMatchingEvent(
    run,
    [{ when: 'delivered', type: 'ChargeReply' }],
    0,
    run.trace.length,
  );
  expect(charged).not.toBeNull();
  expect(findFirstMatchingEvent(run, [{ when: 'grants' }], 0, run.trace.length)).toBeNull();
});

describe('bully', () => {
  it('matches split brain and has no vote condition', async () => {
    const run = await runScenario({
      v: 2,
      algorithm: 'bully',
      nodes: 5,
      seed: '3',
      commands: [
        { atMs: 1500, do: 'partition', groups: [['n4', 'n5'], ['rest']] },
        { atMs: 4000, do: 'heal' },
      ],
      untilMs: 6000,
    });
    expect(canEventConditionMatch(run, { when: 'grants' })).toBe(false);
    const event = findFirstMatchingEvent(run, [{ when: 'rivals' }], 0, run.trace.length)!.event;
    const { us } = run.trace.event(event);
    const getClaimsAt = (at: number) =>
      run.selfBeliefs.filter(({ fromUs, toUs }) => fromUs <= at && (toUs ?? Infinity) > at);
    expect(getClaimsAt(us).length).toBeGreaterThan(1);
    expect(run.facts.some((fact) => fact.event === event && fact.fact === 'belief')).toBe(true);
    for (const { fromUs } of run.selfBeliefs) {
      if (fromUs < us) expect(getClaimsAt(fromUs).length).toBe(1);
    }
  });

  it('matches a property violation', async () => {
    const run = await runScenario({
      v: 2,
      algorithm: 'bully',
      nodes: 5,
      seed: '3',
      commands: [{ atMs: 1500, do: 'partition', groups: [['n4', 'n5'], ['rest']] }],
      untilMs: 5000,
    });
    const events = run
      .findings()
      .flatMap(({ breach: violation }) => (violation === null ? [] : [violation.event]));
    expect(events.length).toBeGreaterThan(0);
    const first = Math.min(...events);
    expect(findFirstMatchingEvent(run, [{ when: 'broken' }], 0, run.trace.length)?.event).toBe(
      first,
    );
    expect(findFirstMatchingEvent(run, [{ when: 'broken' }], 0, first)).toBeNull();
  });
});
