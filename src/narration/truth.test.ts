/**
 * Tells hundreds of random runs, faults and all, and holds every sentence against what was written down
 * beside the run: names, terms, counts, waits, who leads, who has not heard of whom. Every second algorithm
 * is told in `truthOfOthers.test.ts`.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as bully } from '../algorithms/bully/index';
import { algorithm as raft } from '../algorithms/raft/index';
import { registry } from '../algorithms/registry';
import { ofServers } from '../algorithms/shared/headOfServers';
import type { Algorithm } from '../engine/protocol';
import { eachTellsTheTruth, itTellsTheTruth, seeds, tellAll } from './testing/tellAll';
import type { Spoil } from './testing/trial';
import { tellTrial } from './testing/trial';

/** Without sentences of its own, so that the general ones are spoken. */
function mute(algorithm: Algorithm): Algorithm {
  return { ...algorithm, face: { ...algorithm.face, sentences: {} } };
}

/** In the words that a store has for the election among its servers. */
function amongServers(algorithm: Algorithm): Algorithm {
  const { face } = algorithm;
  const said = Object.entries(face.texts.en).map(([key, text]) => [key, ofServers(key, text)]);
  const en = Object.fromEntries(said) as Algorithm['face']['texts']['en'];
  return { ...algorithm, face: { ...face, texts: { en } } };
}

/** Checks that a service always says "Raft leader", then restores the wording that Raft's claims match. */
const asOfLeaders: Spoil = ({ key }, text) => {
  if (key.startsWith('say.')) expect(text).not.toMatch(/\bleads\b|(?<!Raft )\bleader/);
  return text.replaceAll('Raft leader', 'leader');
};

describe('no sentence claims what did not happen', async () => {
  await eachTellsTheTruth(registry.filter((_, place) => place % 2 === 0));
  itTellsTheTruth('raft without sentences of its own', 12, mute(raft));
  itTellsTheTruth('raft among the servers of a store', 12, amongServers(raft), asOfLeaders);
  itTellsTheTruth('bully without sentences of its own', 12, mute(bully));
});

describe('the check', () => {
  /** What comes of raft's runs if every sentence that fits is told otherwise. */
  const spoiled = (spoil: Spoil, runs = 8): readonly string[] => tellAll(raft, runs, spoil).wrong;

  it('finds a majority that was none', () => {
    const counted = spoiled(({ key, values }, text) =>
      key === 'say.RVR3.other'
        ? text.replace(/with \d+ of/, `with ${String(values?.['no'] ?? 0)} of`)
        : text,
    );
    expect(counted.length).toBeGreaterThan(5);
  });

  it('finds a wait that was longer, and a wrong term', () => {
    const longer = spoiled((_said, text) =>
      text.replace(/a leader for (\d+) ms/, (_, ms: string) => `a leader for ${Number(ms) + 2} ms`),
    );
    expect(longer.length).toBeGreaterThan(5);
    const later = spoiled((_said, text) =>
      text.replace(
        /is the leader for term (\d+)/,
        (_, term: string) => `is the leader for term ${Number(term) + 1}`,
      ),
    );
    expect(later.length).toBeGreaterThan(5);
  });

  it('finds a leader that nobody is, a wrong reason, and a name that is not there', () => {
    const other = spoiled((_said, text) =>
      text.replace(/^There is no leader.*? (n\d+)/, '$1 is the leader. $1'),
    );
    expect(other.length).toBeGreaterThan(5);
    // Two that believe and one that has only not heard: few runs have that, the 34th is the first.
    const runs = [...seeds(60).slice(33), ...seeds(33)];
    const tear: Spoil = (_said, text) => text.replace('yet.', 'because of the partition.');
    const isFound = runs.some((seed) => tellTrial(raft, seed, tear).wrong.length > 0);
    expect(isFound).toBe(true);
    const stranger = spoiled((_said, text) => text.replace(/^n1\b/, 'n77'));
    expect(stranger.length).toBeGreaterThan(50);
  });

  it('finds a sentence in which there is nothing to check', () => {
    const { unchecked } = tellAll(raft, 1, () => 'Things go on.');
    expect(unchecked.size).toBeGreaterThan(20);
  });
});
