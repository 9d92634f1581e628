/**
 * Tests that captions stay consistent when playing forward, seeking backward, changing the past and
 * undoing that change.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as bully } from '../algorithms/bully/index';
import { algorithm as raft } from '../algorithms/raft/index';
import { algorithm as ring } from '../algorithms/ring/index';
import type { Algorithm, Command } from '../engine/protocol';
import { createSession } from '../session/createSession';
import type { Session } from '../session/types';
import { getKeyEvents } from './key-events/keyEventList';
import { getPlaybackCaption } from './captions/playbackCaption';
import { findWhyRunIsStuck } from './cluster-status/stuckClusterDetection';
import { computeAutoPlaybackSpeed } from './pacing/autoPlaybackSpeed';
import { findStepAfter, findStepAt } from './steps/stepList';
import { describeEvent } from './captions/stepCaptions';
import { createTestTranslator } from './testing/testTranslator';
import { formatPhrase } from './phraseFormat';

const CRASH: Command = { atMs: 1000, do: 'crash', node: 'leader' };

function openSession(algorithm: Algorithm, commands: readonly Command[], seed = '1'): Session {
  const scenario = { v: 2 as const, algorithm: algorithm.id, nodes: 5, seed, commands };
  return createSession(scenario, algorithm, 0, () => []);
}

const formatText = (run: Session, phrase: { key: string }): string =>
  formatPhrase(phrase, createTestTranslator(run.algorithm.presentation.texts.en));

/**
 * Returns the caption, the Auto playback speed and the reason why the cluster is stuck, if any, at
 * time `us`.
 */
function getNarrationAt(run: Session, us: number): unknown {
  return [
    getPlaybackCaption(run, us, 'auto').phrase,
    computeAutoPlaybackSpeed(run, us),
    findWhyRunIsStuck(run),
  ];
}

describe('narration of a session', () => {
  it('is the same whether a time is reached by playing forward or seeking backward', () => {
    for (const algorithm of [raft, bully, ring]) {
      const run = openSession(algorithm, [CRASH, { atMs: 1600, do: 'restart', node: 'crashed' }]);
      const forward: unknown[] = [];
      const instants = Array.from({ length: 220 }, (_, i) => 1 + i * 9973);
      for (const us of instants) {
        run.advanceTo(us, 1e6);
        forward.push(getNarrationAt(run, us));
      }
      const backward = instants.toReversed().map((us) => {
        run.seekUs(us);
        return getNarrationAt(run, us);
      });
      expect(backward.toReversed()).toEqual(forward);
    }
  });

  it('treats a manual fork like a scripted run, and reverts on undo', () => {
    const run = openSession(raft, [CRASH]);
    run.advanceTo(2e6, 1e6);
    const before = getKeyEvents(run).all;
    run.seekUs(1.5e6);
    run.act({ do: 'partition', groups: [['n1', 'n2'], ['rest']] });
    run.advanceTo(3e6, 1e6);
    const forked = getKeyEvents(run).all;
    const recordedCommands = run.toScenario().commands ?? [];
    expect(recordedCommands.length).toBe(2);
    const written = openSession(raft, recordedCommands);
    written.advanceTo(3e6, 1e6);
    expect(forked).toEqual(getKeyEvents(written).all);
    expect(forked.some(({ kind, us }) => kind === 'partition' && us === 1.5e6)).toBe(true);
    run.undo();
    run.seekUs(2e6);
    const undone = getKeyEvents(run).all.filter(({ us }) => us <= 2e6);
    expect(undone).toEqual(before);
  });

  it('gives every event the same sentence on replay as it had live', () => {
    for (const algorithm of [raft, bully]) {
      const run = openSession(algorithm, [CRASH]);
      const live: string[] = [];
      while (run.playhead.us < 1.4e6 && run.stepForward()) {
        live.push(formatText(run, describeEvent(run, run.playhead.event - 1)));
      }
      const again = live.map((_, event) => formatText(run, describeEvent(run, event)));
      expect(again).toEqual(live);
      expect(live.filter((text) => !text.endsWith('.'))).toEqual([]);
    }
  });

  it('finds the steps of a run that has not been narrated yet', () => {
    const run = openSession(raft, [CRASH]);
    run.seekUs(2e6);
    const first = findStepAfter(run, run.trace.countAt(1e6 - 1))!.until;
    expect(run.trace.kind(first - 1)).toBe('command');
    const vote = findStepAfter(run, first)!.until;
    expect(formatText(run, describeEvent(run, vote - 1))).toMatch(
      /starts an election for term 2\.$/,
    );
    expect(findStepAt(run, vote - 1)?.until).toBe(first);
  });

  it('extends a step that was found before all of its events were simulated', () => {
    const run = openSession(raft, [CRASH]);
    run.seekEvent(2);
    expect(findStepAt(run, 2)?.until).toBe(2);
    run.seekUs(1e6);
    expect(findStepAt(run, 2)?.until).toBeGreaterThan(2);
  });
});

describe('key events of Bully', () => {
  it('reports that the highest node takes over on restart while another still leads', () => {
    const run = openSession(bully, [CRASH, { atMs: 3000, do: 'restart', node: 'crashed' }]);
    run.seekUs(4e6);
    const texts = getKeyEvents(run).all.map(({ phrase }) => formatText(run, phrase));
    expect(texts).toContain('n5, the leader, crashes.');
    expect(texts).toContain(
      'n5 restarts and becomes the leader, but n4 believes it is still the leader. n4 has not learned of the change yet.',
    );
  });

  it('does not say “still” of a node whose claim crosses the winner’s', () => {
    const run = openSession(bully, [
      CRASH,
      { atMs: 1001, do: 'block', types: ['OK'] },
      { atMs: 1002, do: 'timeout', node: 'n3' },
    ]);
    run.seekUs(2e6);
    const texts = getKeyEvents(run).all.map(({ phrase }) => formatText(run, phrase));
    expect(texts).toContain('n3 believes it is the leader, and now so does n4.');
    expect(texts.join()).not.toContain('still');
  });

  it.each([
    ['splitBrain.established', [['n4', 'n5'], ['rest']]],
    ['splitBrain.many', [['n1'], ['n2', 'n5'], ['rest']]],
  ])('offers an election that ends %s only after the network heals', (key, groups) => {
    const run = openSession(bully, [{ atMs: 1000, do: 'partition', groups }]);
    run.seekUs(5e6);
    expect(findWhyRunIsStuck(run)).toBeNull();
    run.act({ do: 'heal' });
    run.seekUs(10e6);
    expect(findWhyRunIsStuck(run)).toMatchObject({
      phrase: { key },
      remedy: 'timeout',
      node: 'n5',
    });
    run.act({ do: 'timeout', node: 'n5' });
    run.seekUs(11e6);
    for (const id of run.world.ids) expect(run.world.node(id).belief.leader).toBe('n5');
    expect(findWhyRunIsStuck(run)).toBeNull();
  });

  it('reports two leaders during a partition and after it heals', () => {
    const groups = [['n4', 'n5'], ['rest']];
    const run = openSession(bully, [
      { atMs: 1000, do: 'partition', groups },
      { atMs: 3000, do: 'heal' },
    ]);
    run.seekUs(5e6);
    const texts = getKeyEvents(run).all.map(({ phrase }) => formatText(run, phrase));
    expect(texts).toContain(
      'n3 becomes the leader, but n5 believes it is still the leader. n5 has not learned of the change because of the partition.',
    );
    expect(formatText(run, getPlaybackCaption(run, 5e6, 50).phrase)).toBe(
      'Split brain: n3 and n5 are both leaders. They are connected, but neither has stepped down.',
    );
  });
});
