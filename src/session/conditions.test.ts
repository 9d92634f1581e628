/** Tests that each event condition matches the intended event and no earlier one. */
import { beforeAll, describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../algorithms/registry';
import { loadProperties } from '../properties/registry';
import { findEntry } from '../scenario/library';
import type { Scenario } from '../scenario/types';
import type { Condition } from './conditions';
import { firstMet, fits } from './conditions';
import { createSession } from './createSession';
import type { Session } from './types';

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

async function runOf(scenario: Scenario): Promise<Session> {
  await loadProperties(scenario.algorithm);
  const session = createSession(scenario, (await loadAlgorithm(scenario.algorithm))!);
  session.seekUs((scenario.untilMs ?? 3000) * 1000);
  return session;
}

describe('raft', () => {
  let run: Session;
  beforeAll(async () => {
    run = await runOf(CRASH);
  });
  const met = (one: Condition, from = 0): number =>
    firstMet(run, [one], from, run.trace.length)?.event ?? -1;

  it("matches each time a leader is established or loses leadership", () => {
    const [first, second] = run.reigns;
    expect(met({ when: 'seated' })).toBe(first?.fromEvent);
    expect(met({ when: 'seated' }, first!.fromEvent + 1)).toBe(second?.fromEvent);
    expect(met({ when: 'seated', node: second!.leader })).toBe(second?.fromEvent);
    expect(met({ when: 'unseated' })).toBe(first?.toEvent);
  });

  it("matches the start of an election", () => {
    const { startEvent } = run.elections[1]!;
    expect(met({ when: 'election' })).toBe(run.elections[0]?.startEvent);
    expect(met({ when: 'election' }, run.elections[0]!.startEvent + 1)).toBe(startEvent);
    expect(met({ when: 'election' }, startEvent + 1)).toBe(-1);
  });

  it("matches the event in which a node first grants a vote", () => {
    const byNode = new Map<string, number>();
    for (let sent = 0; sent < run.trace.sends; sent++) {
      const { from, type, sentBy } = run.trace.sent(sent);
      if (type !== 'RequestVoteReply' || byNode.has(from)) continue;
      if (run.algorithm.face.messages[type]!(run.message(sent)).shape !== 'grant') continue;
      byNode.set(from, sentBy);
    }
    expect(byNode.size).toBeGreaterThan(2);
    for (const [node, event] of byNode) expect(met({ when: 'grants', node })).toBe(event);
    expect(met({ when: 'grants' })).toBe(Math.min(...byNode.values()));
  });

  it("matches a crash, a candidacy, or any event on a node", () => {
    const crash = run.facts.find(({ fact }) => fact === 'crashed')!;
    const { leader } = run.reigns[0]!;
    expect(met({ when: 'crashes' })).toBe(crash.event);
    expect(met({ when: 'crashes', node: leader })).toBe(crash.event);
    const other = run.world.ids.find((id) => id !== leader)!;
    expect(met({ when: 'crashes', node: other })).toBe(-1);
    expect(met({ when: 'stands', node: leader })).toBeLessThan(run.reigns[0]!.fromEvent);
    // Commands on a node count as its events, and nothing else happens on it between its crash and
    // restart.
    expect(met({ when: 'acts', node: leader }, crash.event)).toBe(crash.event);
    const restart = met({ when: 'acts', node: leader }, crash.event + 1);
    expect(run.trace.kind(restart)).toBe('command');
    expect(run.trace.timeUs(restart)).toBe(2_200_000);
  });

  it("matches the delivery of a message type to any node or a specific node", () => {
    const first = met({ when: 'delivered', type: 'AppendEntries' });
    const sent = run.trace.event(first).message!;
    expect(run.trace.kind(first)).toBe('deliver');
    expect(run.trace.sent(sent).type).toBe('AppendEntries');
    const { to } = run.trace.sent(sent);
    expect(met({ when: 'delivered', node: to, type: 'AppendEntries' })).toBe(first);
    const others = run.world.ids.filter((id) => id !== to);
    for (const id of others) {
      expect(met({ when: 'delivered', node: id, type: 'AppendEntries' })).not.toBe(first);
    }
  });

  it("matches a lost message and an applied rule", () => {
    const { leader } = run.reigns[0]!;
    const crash = met({ when: 'crashes' });
    const lost = met({ when: 'lost', node: leader }, crash);
    expect(run.trace.kind(lost)).toBe('drop');
    expect(run.trace.sent(run.trace.messageOf(lost)).to).toBe(leader);
    const { type } = run.trace.sent(run.trace.messageOf(lost));
    expect(met({ when: 'lost', node: leader, type }, crash)).toBe(lost);
    expect(met({ when: 'lost', type: 'TimeoutNow' })).toBe(-1);
    // Rule E1 makes a node a candidate, and L1 makes it the leader.
    const stood = met({ when: 'applies', rule: 'E1' });
    const won = met({ when: 'applies', rule: 'L1' });
    expect([stood, won]).toEqual(
      ['E1', 'L1'].map((rule) =>
        Array.from({ length: run.trace.length }, (_, event) => event).find((event) =>
          run.step(event).effects.some((effect) => effect.do === 'rule' && effect.id === rule),
        ),
      ),
    );
    expect(met({ when: 'applies', rule: 'L1', node: run.reigns[1]!.leader })).toBeGreaterThan(
      crash,
    );
  });

  it("ignores events before afterMs and counts from that time", () => {
    const [first, second] = run.reigns;
    expect(met({ when: 'seated', afterMs: 1200 })).toBe(second?.fromEvent);
    expect(met({ when: 'seated', afterMs: 1200, nth: 1 })).toBe(second?.fromEvent);
    const firstMs = first!.fromUs / 1000;
    expect(met({ when: 'seated', afterMs: firstMs })).toBe(first?.fromEvent);
    expect(met({ when: 'seated', afterMs: firstMs + 0.001 })).toBe(second?.fromEvent);
  });

  it("returns the earliest match, and the first listed condition on a tie", () => {
    const crash = met({ when: 'crashes' });
    const both: readonly Condition[] = [{ when: 'election' }, { when: 'crashes' }];
    expect(firstMet(run, both, crash, run.trace.length)).toEqual({
      condition: both[0],
      event: crash,
    });
    expect(firstMet(run, [...both].reverse(), crash, crash + 1)?.condition.when).toBe('crashes');
    expect(firstMet(run, both, crash, crash)).toBeNull();
  });

  it("matches any of several nodes", () => {
    const [first, second] = run.reigns;
    const others = run.world.ids.filter((id) => id !== first!.leader);
    expect(met({ when: 'seated', node: others })).toBe(second?.fromEvent);
    expect(met({ when: 'seated', node: run.world.ids })).toBe(first?.fromEvent);
    expect(met({ when: 'acts', node: [first!.leader, 'n9'] })).toBe(
      met({ when: 'acts', node: first!.leader }),
    );
  });

  it("counts nth from the given event, regardless of the search range", () => {
    const [first, second] = run.reigns;
    const { length } = run.trace;
    const twice: Condition = { when: 'seated', nth: 2 };
    expect(met(twice)).toBe(second?.fromEvent);
    for (let event = 0; event < length; event++) {
      const found = firstMet(run, [twice], event, event + 1);
      expect(found?.event).toBe(event === second?.fromEvent ? event : undefined);
    }
    const after = first!.fromEvent + 1;
    expect(firstMet(run, [twice], after, length, after)).toBeNull();
    expect(firstMet(run, [{ when: 'seated', nth: 1 }], after, length, after)?.event).toBe(
      second?.fromEvent,
    );
    expect(met({ when: 'seated', nth: 3 })).toBe(-1);
    expect(met({ when: 'seated', nth: 1 }, after)).toBe(-1);
  });

  it("checks that the run has the named nodes, message types, rules and votes", () => {
    expect(fits(run, { when: 'grants' })).toBe(true);
    expect(fits(run, { when: 'crashes', node: 'n9' })).toBe(false);
    expect(fits(run, { when: 'delivered', type: 'ELECTION' })).toBe(false);
    expect(fits(run, { when: 'applies', rule: 'L1' })).toBe(true);
    expect(fits(run, { when: 'applies', rule: 'X1' })).toBe(false);
    expect(fits(run, { when: 'delivered', node: 'n2', type: 'RequestVote' })).toBe(true);
  });
});

it("does not treat a bank's reply as a vote", async () => {
  const loaded = (await findEntry('payments/no-election'))!.load();
  if (!loaded.ok) throw new Error('The scenario is refused');
  const { scenario, algorithm } = loaded.value;
  await loadProperties(algorithm.id, algorithm.workload?.id);
  const run = createSession(scenario, algorithm);
  run.seekUs(2_000_000);
  const charged = firstMet(run, [{ when: 'delivered', type: 'ChargeReply' }], 0, run.trace.length);
  expect(charged).not.toBeNull();
  expect(firstMet(run, [{ when: 'grants' }], 0, run.trace.length)).toBeNull();
});

describe('bully', () => {
  it("matches split brain and has no vote condition", async () => {
    const run = await runOf({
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
    expect(fits(run, { when: 'grants' })).toBe(false);
    const event = firstMet(run, [{ when: 'rivals' }], 0, run.trace.length)!.event;
    const { us } = run.trace.event(event);
    const claim = (at: number) =>
      run.selfBeliefs.filter(({ fromUs, toUs }) => fromUs <= at && (toUs ?? Infinity) > at);
    expect(claim(us).length).toBeGreaterThan(1);
    expect(run.facts.some((fact) => fact.event === event && fact.fact === 'belief')).toBe(true);
    for (const { fromUs } of run.selfBeliefs) {
      if (fromUs < us) expect(claim(fromUs).length).toBe(1);
    }
  });

  it("matches a property violation", async () => {
    const run = await runOf({
      v: 2,
      algorithm: 'bully',
      nodes: 5,
      seed: '3',
      commands: [{ atMs: 1500, do: 'partition', groups: [['n4', 'n5'], ['rest']] }],
      untilMs: 5000,
    });
    const events = run.findings().flatMap(({ breach }) => (breach === null ? [] : [breach.event]));
    expect(events.length).toBeGreaterThan(0);
    const first = Math.min(...events);
    expect(firstMet(run, [{ when: 'broken' }], 0, run.trace.length)?.event).toBe(first);
    expect(firstMet(run, [{ when: 'broken' }], 0, first)).toBeNull();
  });
});
