/**
 * Tests that key events group related facts, are ordered, and do not depend on when the run was
 * queried.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../../algorithms/raft/index';
import { toyAlgorithm } from '../../engine/testing/toyAlgorithm';
import type { Command } from '../../engine/protocol';
import type { PropertyResult } from '../../properties/types';
import type { KeyEvent } from './keyEvent';
import { isEventSymbolAlwaysShown } from './keyEvent';
import { getKeyEvents } from './keyEventList';
import { RecordedRun, createTestScenario } from '../testing/recordedRun';
import { createTestTranslator } from '../testing/testTranslator';
import { formatPhrase } from '../phraseFormat';
import { listSeeds } from '../../lib/testing/testDepth';

const translate = createTestTranslator(raft.presentation.texts.en);
const formatKeyEvent = (keyEvent: KeyEvent | null): string =>
  keyEvent === null ? '' : formatPhrase(keyEvent.phrase, translate);

function createRun(commands: readonly Command[], seed = '1', untilMs = 3000): RecordedRun {
  return new RecordedRun(createTestScenario(raft, { seed, commands, untilMs }), raft);
}

const FAULT_COMMANDS: readonly Command[] = [
  { atMs: 600, do: 'crash', node: 'leader' },
  { atMs: 1200, do: 'partition', groups: [['leader', 'any'], ['rest']] },
  { atMs: 2000, do: 'heal' },
  { atMs: 2200, do: 'restart', node: 'crashed' },
  { atMs: 2500, do: 'pause', node: 'leader', forMs: 200 },
];

describe('key events', () => {
  it('combines a command and its immediate effects into one key event', () => {
    const run = createRun([{ atMs: 1000, do: 'crash', node: 'leader' }]).runUntil(1e6);
    const at = getKeyEvents(run).all.filter(({ us }) => us === 1e6);
    expect(at.map(({ kind, node }) => [kind, node])).toEqual([
      ['crash', run.leadershipPeriods[0]?.leader],
    ]);
    expect(formatKeyEvent(at[0] ?? null)).toBe(
      `${run.leadershipPeriods[0]?.leader}, the leader for term 1, crashes.`,
    );
    const facts = run.facts.filter(({ us }) => us === 1e6).map(({ fact }) => fact);
    expect(facts).toEqual(['crashed', 'command', 'unseated']);
  });

  it("combines a restart command with the node's restart step", () => {
    const run = createRun(FAULT_COMMANDS).runUntil(3e6);
    const keyEvent = getKeyEvents(run).all.find(({ kind }) => kind === 'restart');
    expect(keyEvent?.until).toBe((keyEvent?.event ?? 0) + 2);
    expect(run.trace.kind((keyEvent?.event ?? 0) + 1)).toBe('restart');
  });

  it('keeps two commands with the same timestamp separate', () => {
    const run = createRun([
      { atMs: 1000, do: 'crash', node: 'leader' },
      { atMs: 1000, do: 'crash', node: 'any' },
    ]).runUntil(1e6);
    const at = getKeyEvents(run).all.filter(({ us }) => us === 1e6);
    expect(at.map(({ kind }) => kind)).toEqual(['crash', 'crash']);
    expect(at.map(({ node }) => node)).toEqual(
      run.facts.filter(({ fact }) => fact === 'crashed').map((fact) => 'node' in fact && fact.node),
    );
  });

  it('names the sides of a partition and the leader that lost its majority', () => {
    const run = createRun([{ atMs: 1000, do: 'partition', groups: [['leader', 'any'], ['rest']] }]);
    const keyEvent = getKeyEvents(run.runUntil(1e6)).all.at(-1) ?? null;
    const leader = run.leadershipPeriods[0]?.leader ?? '';
    expect(keyEvent?.kind).toBe('partition');
    expect(formatKeyEvent(keyEvent)).toContain(`${leader} loses its majority.`);
    const [one, other] = run.world.groups.map((group) => group.join(', '));
    expect(formatKeyEvent(keyEvent)).toContain(`[${one}] and [${other}]`);
  });

  it('reports each stage of an election: opened, attempted, decided, accepted', () => {
    const run = createRun([{ atMs: 1000, do: 'crash', node: 'leader' }]).runUntil(1.6e6);
    const kinds = getKeyEvents(run).all.map(({ kind }) => kind);
    expect(kinds.slice(0, 4)).toEqual(['electionOpened', 'attempt', 'ballotDecided', 'accepted']);
    expect(kinds.slice(4)).toEqual(['crash', 'attempt', 'ballotDecided', 'accepted']);
    const last = getKeyEvents(run).all.at(-1);
    expect(last?.us).toBe(run.leadershipPeriods[1]?.fromUs);
    expect(formatKeyEvent(last ?? null)).toBe(
      `${run.leadershipPeriods[1]?.leader} is the leader for term 2 now that a majority has accepted it.`,
    );
  });

  it('does not say that the initial leader was accepted', () => {
    const scenario = createTestScenario(raft, { initial: { leader: 'n5' } });
    const { all } = getKeyEvents(new RecordedRun(scenario, raft).runUntil(1e5));
    expect(all.map(formatKeyEvent)).toEqual(['n5 is the initial leader.']);
  });

  it('reports two leaders, and mentions the stale one when the new one is accepted', () => {
    let seen = 0;
    for (const seed of listSeeds(5)) {
      const run = createRun(
        [{ atMs: 800, do: 'partition', groups: [['leader', 'any'], ['rest']] }],
        String(seed),
        2500,
      ).runUntil(2.5e6);
      const [old, fresh] = run.leadershipPeriods;
      if (old === undefined || fresh === undefined) continue;
      const two = getKeyEvents(run).all.find(({ kind }) => kind === 'twoLeaders') ?? null;
      expect(two?.nodes).toEqual([fresh.leader, old.leader]);
      const accepted = getKeyEvents(run).all.find(({ us }) => us === fresh.fromUs) ?? null;
      expect(formatKeyEvent(accepted)).toContain(
        `${old.leader} believes it is still the leader. ${old.leader} has not seen term ${fresh.attempt}`,
      );
      seen++;
    }
    expect(seen).toBeGreaterThan(2);
  });

  it("uses the presentation's reason for a leader stepping down", () => {
    const run = createRun([{ atMs: 1000, do: 'timeout', node: 'follower' }]).runUntil(1.1e6);
    const keyEvent = getKeyEvents(run).all.find(({ kind }) => kind === 'unseated') ?? null;
    expect(formatKeyEvent(keyEvent)).toBe(
      `${run.leadershipPeriods[0]?.leader} steps down as the leader for term 1 because it saw a higher term.`,
    );
  });

  it('reports a skipped command with the reason', () => {
    const run = createRun([{ atMs: 10, do: 'crash', node: 'leader' }]).runUntil(2e4);
    const keyEvent = getKeyEvents(run).all.at(-1) ?? null;
    expect(keyEvent?.kind).toBe('missed');
    expect(formatKeyEvent(keyEvent)).toBe(
      'The scenario’s “crash” command is skipped because there is no leader.',
    );
  });

  it('reports the end of a timed pause', () => {
    const run = createRun([{ atMs: 1000, do: 'pause', node: 'follower', forMs: 400 }]).runUntil(
      1.4e6,
    );
    const keyEvent = getKeyEvents(run).all.find(({ us }) => us === 1.4e6) ?? null;
    expect(keyEvent?.kind).toBe('resume');
    expect(formatKeyEvent(keyEvent)).toMatch(/^n\d resumes/);
  });

  it('orders key events without overlap', () => {
    const { all } = getKeyEvents(createRun(FAULT_COMMANDS).runUntil(3e6));
    expect(all.length).toBeGreaterThan(12);
    for (const [i, keyEvent] of all.entries()) {
      expect(keyEvent.until).toBeGreaterThanOrEqual(keyEvent.event);
      expect(keyEvent.event).toBeGreaterThanOrEqual(all[i - 1]?.until ?? 0);
    }
  });

  it('gives the same result whether queried after every event or once at the end', () => {
    for (const algorithm of [raft, toyAlgorithm]) {
      const scenario = createTestScenario(algorithm, { commands: FAULT_COMMANDS, untilMs: 3000 });
      const watched = new RecordedRun(scenario, algorithm, (_step, run) =>
        getKeyEvents(run),
      ).runUntil(3e6);
      const once = new RecordedRun(scenario, algorithm).runUntil(3e6);
      expect(getKeyEvents(watched).all).toEqual(getKeyEvents(once).all);
      expect(getKeyEvents(watched).all).toBe(getKeyEvents(watched).all);
    }
  });

  it('rebuilds the list after a fork', () => {
    const run = createRun(FAULT_COMMANDS).runUntil(1.3e6);
    const before = getKeyEvents(run);
    expect(before.all.some(({ kind }) => kind === 'partition')).toBe(true);
    const cut = run.facts.findIndex(({ us }) => us >= 1.2e6);
    run.facts.length = cut;
    run.trace.truncate(run.facts.at(-1)?.event ?? 0);
    run.revision++;
    expect(getKeyEvents(run)).not.toBe(before);
    expect(getKeyEvents(run).all.some(({ kind }) => kind === 'partition')).toBe(false);
    expect(getKeyEvents(run).all.some(({ kind }) => kind === 'crash')).toBe(true);
  });

  it('reports a property violation at its time, and removes it when the violation is withdrawn', () => {
    const run = createRun(FAULT_COMMANDS).runUntil(1e6);
    const event = run.trace.countAt(8e5);
    run.broken = [
      createPropertyResult('M1', 'bug', event, 8e5),
      createPropertyResult('M2', 'lesson', event, 8e5),
    ];
    run.runUntil(1.1e6);
    const broken = getKeyEvents(run).all.filter(({ kind }) => kind === 'broken');
    expect(broken.map(formatKeyEvent)).toEqual([
      'two leaders in term 3.',
      'Property M1 is violated: two leaders in term 3.',
    ]);
    expect(getKeyEvents(run).findMostImportant(7.9e5, 8.5e5)?.kind).toBe('broken');
    run.broken = [];
    run.runUntil(1.2e6);
    expect(getKeyEvents(run).all.some(({ kind }) => kind === 'broken')).toBe(false);
  });

  it('reports the end of the run last', () => {
    const run = createRun(FAULT_COMMANDS).runUntil(9e6);
    const last = getKeyEvents(run).all.at(-1);
    expect([last?.kind, last?.us, last?.until]).toEqual(['ended', 3e6, run.trace.length]);
  });
});

describe('navigating by key event', () => {
  const run = createRun(FAULT_COMMANDS).runUntil(3e6);
  const keyEvents = getKeyEvents(run);

  it('visits each key event once', () => {
    const stops: number[] = [];
    for (let at = 0; ;) {
      const next = keyEvents.next(at);
      if (next === null) break;
      at = next.until;
      stops.push(at);
    }
    expect(stops).toEqual([...new Set(keyEvents.all.map(({ until }) => until))]);
  });

  it('finds the next established leader', () => {
    for (const period of run.leadershipPeriods) {
      expect(keyEvents.nextLeaderEstablished(period.fromEvent)?.us).toBe(period.fromUs);
    }
    expect(keyEvents.nextLeaderEstablished(run.trace.length)).toBeNull();
  });
});

describe('key event symbols', () => {
  it('always shows faults and elections, but not individual attempts', () => {
    const { all } = getKeyEvents(createRun(FAULT_COMMANDS).runUntil(3e6));
    const always = all.filter(isEventSymbolAlwaysShown).map(({ kind }) => kind);
    expect(always).toEqual(
      expect.arrayContaining(['crash', 'partition', 'accepted', 'electionOpened']),
    );
    expect(always).not.toContain('attempt');
  });
});

function createPropertyResult(
  id: string,
  verdict: 'bug' | 'lesson',
  event: number,
  us: number,
): PropertyResult {
  const violation = { event, us, why: 'two leaders in term 3', nodes: ['n1', 'n2'] };
  const emptyTexts = { claim: '', assumes: '', unmet: '', why: '' };
  return { id, verdict, kind: 'MUST', assumed: true, breach: violation, ...emptyTexts };
}
