/** Checks that each ring preset behaves as its description (`watch` text) says. */
import { describe, expect, it } from 'vitest';
import { algorithm } from '../index';
import type { Played } from './runs';
import { playDocument } from './runs';
import { examplesOf } from '../../../scenario/examples';

function playPreset(id: string): Played {
  return playDocument(examplesOf(algorithm).find((one) => one.id === id)?.scenario);
}

function leaders(run: Played): readonly string[] {
  const { view } = run.kernel;
  return view.candidates.filter((id) => view.node(id).up && view.node(id).belief.leader === id);
}

function firstRound(run: Played): Readonly<Record<string, number>> {
  return run.to(190).counts();
}

describe("ring presets", () => {
  it("typical: only ID 5 returns to its sender", () => {
    const run = playPreset('typical');
    expect(firstRound(run)['ELECTED']).toBe(5);
    expect(leaders(run)).toEqual(['n5']);
  });

  it("best and worst: 9 and 15 ELECTION messages, plus 5 ELECTED", () => {
    expect(firstRound(playPreset('best'))).toEqual({ ELECTION: 9, ELECTED: 5 });
    expect(firstRound(playPreset('worst'))).toEqual({ ELECTION: 15, ELECTED: 5 });
  });

  it("lost-token: no node ever becomes the leader again", () => {
    const run = playPreset('lost-token').to(20_000);
    expect(leaders(run)).toEqual([]);
    expect(run.kernel.view.seats).toEqual([]);
    expect(run.kernel.view.candidates.filter((id) => run.state(id)?.leader === 'n5')).toEqual([]);
  });

  it("orphan: no node wins until n1 retries", () => {
    const run = playPreset('orphan').to(1900);
    expect(leaders(run)).toEqual([]);
    run.to(4000);
    expect(leaders(run)).toEqual(['n4']);
    expect(new Set(run.beliefs())).toEqual(new Set(['n4']));
  });

  it("passive: the higher of the two initiators wins", () => {
    const run = playPreset('passive').to(400);
    expect(new Set(run.beliefs())).toEqual(new Set(['n4']));
  });

  it("list: n3 skips n4 and n5 and becomes the leader of the three live nodes", () => {
    const run = playPreset('list').to(1000);
    expect(run.beliefs()).toEqual(['n3', 'n3', 'n3']);
    const skipped = run.steps.filter(({ effects }) =>
      effects.some((effect) => effect.do === 'rule' && effect.id === 'PA3'),
    );
    expect(skipped.map(({ node }) => node)).toEqual(['n3', 'n3', 'n3', 'n3']);
  });

  it("two-lists: concurrent elections double the messages but elect one leader", () => {
    const run = playPreset('two-lists').to(900);
    // There are two lists. Each lap sends to the four live nodes and once to the crashed n5.
    expect(run.counts()).toEqual({ ELECTION: 10, COORDINATOR: 10 });
    expect(new Set(run.beliefs())).toEqual(new Set(['n4']));
  });

  it("two-rings: each side elects its highest node", () => {
    const run = playPreset('two-rings').to(4000);
    expect(leaders(run)).toEqual(['n3', 'n5']);
  });

  it("hirschberg-sinclair: the highest of eight nodes wins as the probe distance doubles", () => {
    const run = playPreset('hirschberg-sinclair').to(900);
    expect(new Set(run.beliefs())).toEqual(new Set(['n2']));
    const ways = run.steps.flatMap(({ effects }) =>
      effects.flatMap((effect) =>
        effect.do === 'send' && effect.message.type === 'PROBE' ? [effect.message['hopsLeft']] : [],
      ),
    );
    expect(new Set(ways)).toEqual(new Set([1, 2, 3, 4, 5, 6, 7, 8]));
  });

  it("peterson: a node other than the winner announces the result", () => {
    const run = playPreset('peterson').to(900);
    expect(new Set(run.beliefs())).toEqual(new Set(['n2']));
    const told = run.steps.find(({ effects }) =>
      effects.some((effect) => effect.do === 'send' && effect.message.type === 'ELECTED'),
    );
    expect(told?.node).not.toBe('n2');
  });
});
