/**
 * Tests the captions for two nodes that both believe they are the leader, including why the stale
 * one has not stepped down.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as bully } from '../algorithms/bully/index';
import { algorithm as raft } from '../algorithms/raft/index';
import type { Algorithm } from '../engine/protocol';
import type { Command, Scenario } from '../scenario/types';
import { beatsOf } from './beats';
import { captionAt } from './caption';
import { rivalsAfter, rivalsInBrief } from './rivals';
import { Recording, scenarioOf } from './testing/record';
import { plainly } from './testing/plainly';
import { say } from './words';
import { examplesOf } from '../scenario/examples';

function runOf(
  algorithm: Algorithm,
  commands: readonly Command[],
  more: Partial<Scenario> = {},
): Recording {
  return new Recording(scenarioOf(algorithm, { commands, ...more }), algorithm);
}

function saidOf(run: Recording, events = run.trace.length): string {
  const said = rivalsAfter(run, events);
  return said === null ? '' : say(said, plainly(run.algorithm.face.texts.en));
}

const SPLIT: Command = { atMs: 1000, do: 'partition', groups: [['leader'], ['rest']] };

describe("conflicting leaders in Raft", () => {
  const run = runOf(raft, [SPLIT, { atMs: 3000, do: 'heal' }], { seed: '2' }).goOn(2.9e6);
  const [old, fresh] = run.reigns;
  const term = String(fresh?.attempt);

  it("names the term that the stale leader has not seen because of the partition", () => {
    expect(saidOf(run)).toBe(
      `${fresh?.leader} is the leader for term ${term}, but ${old?.leader} believes it is still the leader. ${old?.leader} has not seen term ${term} because of the partition.`,
    );
  });

  it("reports the conflict during playback, as a key event and as the cluster state", () => {
    const us = fresh?.fromUs ?? 0;
    const beat = captionAt(run, us, 50).beat;
    expect(beat?.nodes).toEqual([fresh?.leader, old?.leader]);
    expect(beat?.gravity).toBeGreaterThanOrEqual(90);
    expect(captionAt(run, us + 400_000, 50).beat).toBeNull();
    const between = say(captionAt(run, us + 400_000, 50).phrase, plainly(raft.face.texts.en));
    expect(between).toBe(saidOf(run));
  });

  it("gives the same text live and afterward", () => {
    const live: string[] = [];
    const growing = runOf(raft, [SPLIT], { seed: '2' });
    for (let us = 0; us <= 2.9e6; us += 41_003) live.push(saidOf(growing.goOn(us)));
    const counts: number[] = [];
    for (let us = 0; us <= 2.9e6; us += 41_003) counts.push(run.trace.countAt(us));
    expect(counts.map((count) => saidOf(run, count))).toEqual(live);
    expect(live.filter((text) => text !== '').length).toBeGreaterThan(10);
  });

  it("reports no conflict once the stale leader has stepped down", () => {
    const healed = runOf(raft, [SPLIT, { atMs: 3000, do: 'heal' }], { seed: '2' }).goOn(4e6);
    expect(rivalsAfter(healed, healed.trace.length)).toBeNull();
    expect(rivalsInBrief(healed, healed.trace.length)).toBeNull();
    const [gaveWay] = beatsOf(healed).all.filter(({ us, kind }) => us > 3e6 && kind === 'unseated');
    expect(gaveWay?.node).toBe(old?.leader);
  });

  it("reports a paused stale leader, and no lasting conflict after a one-way cut", () => {
    const oneWay = runOf(raft, [{ atMs: 1000, do: 'pause', node: 'leader' }], { seed: '2' });
    expect(saidOf(oneWay.goOn(2e6))).toMatch(
      /believes it is still the leader\. n\d is paused and has not/,
    );
    const cut: Command = { atMs: 1000, do: 'cut', from: 'leader', to: 'rest', oneWay: true };
    const run = runOf(raft, [cut], { seed: '2' }).goOn(1e6);
    const gone = run.reigns[0]?.leader ?? '';
    const beat = beatsOf(run).all.at(-1);
    expect(beat?.kind).toBe('cut');
    // The old leader still receives messages, so the first vote request with a newer term makes it
    // step down.
    expect(saidOf(run.goOn(2e6))).toBe('');
    expect(run.world.node(gone).belief.leader).not.toBe(gone);
  });
});

describe("conflicting leaders in Bully", () => {
  const preset = examplesOf(bully).find(({ id }) => id === 'two-leaders');
  const scenario = preset?.scenario as unknown as Scenario;

  it("blames the partition, then the missing notification after it heals", () => {
    const run = new Recording(scenario, bully);
    const heal = scenario.commands?.find((command) => command.do === 'heal');
    const healUs = Number(heal?.atMs) * 1000;
    const torn = saidOf(run.goOn(healUs - 1000));
    expect(torn).toBe(
      'Split brain: n3 and n5 are both leaders because a network partition separates them.',
    );
    expect(saidOf(run.goOn(healUs + 500_000))).toBe(
      'Split brain: n3 and n5 are both leaders. They are connected, but n5 has not been notified about n3.',
    );
    const brief = rivalsInBrief(run, run.trace.length);
    expect(say(brief ?? { key: '' }, plainly({}))).toBe(
      'n5 and n3 both believe they are the leader.',
    );
  });
});
