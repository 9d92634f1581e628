/**
 * Verifies every caption of many random runs with faults against an independent record: names,
 * terms, counts, timeouts, leaders and who has heard from whom. Covers half of the algorithms, and
 * a second test file covers the rest.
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

/** Removes the presentation's own sentences, so that the generic ones are used. */
function mute(algorithm: Algorithm): Algorithm {
  return { ...algorithm, face: { ...algorithm.face, sentences: {} } };
}

/** Applies the wording that a coordination service uses for the election among its servers. */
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

describe("captions match what happened in the run", async () => {
  await eachTellsTheTruth(registry.filter((_, place) => place % 2 === 0));
  itTellsTheTruth('raft without sentences of its own', 12, mute(raft));
  itTellsTheTruth('raft among the servers of a store', 12, amongServers(raft), asOfLeaders);
  itTellsTheTruth('bully without sentences of its own', 12, mute(bully));
});

describe("the caption verifier", () => {
  /** Returns the errors found in Raft runs when `transform` falsifies their captions. */
  const spoiled = (spoil: Spoil, runs = 8): readonly string[] => tellAll(raft, runs, spoil).wrong;

  it("detects a wrong vote count", () => {
    const counted = spoiled(({ key, values }, text) =>
      key === 'say.RVR3.other'
        ? text.replace(/with \d+ of/, `with ${String(values?.['no'] ?? 0)} of`)
        : text,
    );
    expect(counted.length).toBeGreaterThan(5);
  });

  it("detects a wrong timeout duration and a wrong term", () => {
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

  it("detects a false leader, a wrong reason and an unknown node", () => {
    const other = spoiled((_said, text) =>
      text.replace(/^There is no leader.*? (n\d+)/, '$1 is the leader. $1'),
    );
    expect(other.length).toBeGreaterThan(5);
    // Few runs have a stale leader that simply has not been notified yet. The 34th seed is the
    // first, so start there.
    const runs = [...seeds(60).slice(33), ...seeds(33)];
    const tear: Spoil = (_said, text) => text.replace('yet.', 'because of the partition.');
    const isFound = runs.some((seed) => tellTrial(raft, seed, tear).wrong.length > 0);
    expect(isFound).toBe(true);
    const stranger = spoiled((_said, text) => text.replace(/^n1\b/, 'n77'));
    expect(stranger.length).toBeGreaterThan(50);
  });

  it("reports a sentence that matches no claim", () => {
    const { unchecked } = tellAll(raft, 1, () => 'Things go on.');
    expect(unchecked.size).toBeGreaterThan(20);
  });
});
