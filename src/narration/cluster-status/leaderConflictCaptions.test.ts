/**
 * Tests the captions for two nodes that both believe they are the leader, including why the stale
 * one has not stepped down.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as bully } from '../../algorithms/bully/index';
import { algorithm as raft } from '../../algorithms/raft/index';
import type { Algorithm, Command } from '../../engine/protocol';
import type { Scenario } from '../../scenario/types';
import { getKeyEvents } from '../key-events/keyEventList';
import { getPlaybackCaption } from '../captions/playbackCaption';
import { describeLeaderConflict, describeLeaderConflictBriefly } from './leaderConflictCaptions';
import { RecordedRun, createTestScenario } from '../testing/recordedRun';
import { createTestTranslator } from '../testing/testTranslator';
import { formatPhrase } from '../phraseFormat';
import { getAlgorithmPresets } from '../../scenario/library/loadAlgorithmPresets';

function createRun(
  algorithm: Algorithm,
  commands: readonly Command[],
  more: Partial<Scenario> = {},
): RecordedRun {
  return new RecordedRun(createTestScenario(algorithm, { commands, ...more }), algorithm);
}

function formatConflict(run: RecordedRun, events = run.trace.length): string {
  const sentence = describeLeaderConflict(run, events);
  return sentence === null
    ? ''
    : formatPhrase(sentence, createTestTranslator(run.algorithm.presentation.texts.en));
}

const SPLIT: Command = { atMs: 1000, do: 'partition', groups: [['leader'], ['rest']] };

describe('conflicting leaders in Raft', () => {
  const run = createRun(raft, [SPLIT, { atMs: 3000, do: 'heal' }], { seed: '2' }).runUntil(2.9e6);
  const [old, fresh] = run.leadershipPeriods;
  const term = String(fresh?.attempt);

  it('names the term that the stale leader has not seen because of the partition', () => {
    expect(formatConflict(run)).toBe(
      `${fresh?.leader} is the leader for term ${term}, but ${old?.leader} believes it is still the leader. ${old?.leader} has not seen term ${term} because of the partition.`,
    );
  });

  it('reports the conflict during playback, as a key event and as the cluster state', () => {
    const us = fresh?.fromUs ?? 0;
    const keyEvent = getPlaybackCaption(run, us, 50).keyEvent;
    expect(keyEvent?.nodes).toEqual([fresh?.leader, old?.leader]);
    expect(keyEvent?.priority).toBeGreaterThanOrEqual(90);
    expect(getPlaybackCaption(run, us + 400_000, 50).keyEvent).toBeNull();
    const between = formatPhrase(
      getPlaybackCaption(run, us + 400_000, 50).phrase,
      createTestTranslator(raft.presentation.texts.en),
    );
    expect(between).toBe(formatConflict(run));
  });

  it('gives the same text live and afterward', () => {
    const live: string[] = [];
    const growing = createRun(raft, [SPLIT], { seed: '2' });
    for (let us = 0; us <= 2.9e6; us += 41_003) live.push(formatConflict(growing.runUntil(us)));
    const counts: number[] = [];
    for (let us = 0; us <= 2.9e6; us += 41_003) counts.push(run.trace.countAt(us));
    expect(counts.map((count) => formatConflict(run, count))).toEqual(live);
    expect(live.filter((text) => text !== '').length).toBeGreaterThan(10);
  });

  it('reports no conflict once the stale leader has stepped down', () => {
    const healed = createRun(raft, [SPLIT, { atMs: 3000, do: 'heal' }], { seed: '2' }).runUntil(
      4e6,
    );
    expect(describeLeaderConflict(healed, healed.trace.length)).toBeNull();
    expect(describeLeaderConflictBriefly(healed, healed.trace.length)).toBeNull();
    const [stepDown] = getKeyEvents(healed).all.filter(
      ({ us, kind }) => us > 3e6 && kind === 'unseated',
    );
    expect(stepDown?.node).toBe(old?.leader);
  });

  it('reports a paused stale leader, and no lasting conflict after a one-way cut', () => {
    const oneWay = createRun(raft, [{ atMs: 1000, do: 'pause', node: 'leader' }], { seed: '2' });
    expect(formatConflict(oneWay.runUntil(2e6))).toMatch(
      /believes it is still the leader\. n\d is paused and has not/,
    );
    const cut: Command = { atMs: 1000, do: 'cut', from: 'leader', to: 'rest', oneWay: true };
    const run = createRun(raft, [cut], { seed: '2' }).runUntil(1e6);
    const oldLeader = run.leadershipPeriods[0]?.leader ?? '';
    const keyEvent = getKeyEvents(run).all.at(-1);
    expect(keyEvent?.kind).toBe('cut');
    // The old leader still receives messages, so the first vote request with a newer term makes it
    // step down.
    expect(formatConflict(run.runUntil(2e6))).toBe('');
    expect(run.world.node(oldLeader).belief.leader).not.toBe(oldLeader);
  });
});

describe('conflicting leaders in Bully', () => {
  const preset = getAlgorithmPresets(bully).find(({ id }) => id === 'two-leaders');
  const scenario = preset?.scenario as unknown as Scenario;

  it('blames the partition, and neither leader after it heals', () => {
    const run = new RecordedRun(scenario, bully);
    const heal = scenario.commands?.find((command) => command.do === 'heal');
    const healUs = Number(heal?.atMs) * 1000;
    const partitioned = formatConflict(run.runUntil(healUs - 1000));
    expect(partitioned).toBe(
      'Split brain: n3 and n5 are both leaders because a network partition separates them.',
    );
    expect(formatConflict(run.runUntil(healUs + 500_000))).toBe(
      'Split brain: n3 and n5 are both leaders. They are connected, but neither has stepped down.',
    );
    const brief = describeLeaderConflictBriefly(run, run.trace.length);
    expect(formatPhrase(brief ?? { key: '' }, createTestTranslator({}))).toBe(
      'n5 and n3 both believe they are the leader.',
    );
  });
});
