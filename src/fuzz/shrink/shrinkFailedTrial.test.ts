/**
 * Tests that failed trials of the swarm fuzzer shrink to scenarios that still fail.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { runToEnd } from '../../session/runToEnd';
import { generateFuzzTrial } from '../generateTrial';
import { runFuzzTrial } from '../runTrial';
import { loadSearchTarget } from '../search/searchTarget';
import { shrinkFailedTrial } from './shrinkFailedTrial';

async function shrinkFirstFailure(id: string, bug: string, checksProperties: boolean) {
  const target = await loadSearchTarget({ v: 2, algorithm: id, nodes: 3, bug });
  const { algorithm } = target;
  const properties = checksProperties ? target.properties : [];
  const correct = target.bug?.correct ?? algorithm;
  for (let seed = 1; seed <= 100; seed++) {
    const trial = generateFuzzTrial(correct, String(seed), { nodes: 4 });
    if (trial.scenario.params?.['variant'] === 'garcia-molina') continue;
    const shrunk = shrinkFailedTrial(trial, algorithm, properties);
    if (shrunk !== null) return { trial, shrunk, algorithm, correct };
  }
  throw new Error('No trial failed');
}

describe('shrinkFailedTrial', () => {
  it('shrinks a safety violation to a few commands that replay it', async () => {
    const { shrunk, algorithm } = await shrinkFirstFailure('raft', 'votes-twice', true);
    expect(shrunk.before.commands).toBeGreaterThan(10);
    expect(shrunk.after.commands).toBeLessThanOrEqual(3);
    expect(shrunk.link).toMatch(/^#s=/);
    const findings = runToEnd(shrunk.scenario, algorithm).findings();
    expect(findings.find(({ id }) => id === shrunk.property)?.verdict).toBe('bug');
  });

  it('shrinks a failure to recover to a run that the correct algorithm passes', async () => {
    const { trial, shrunk, correct, algorithm } = await shrinkFirstFailure(
      'bully',
      'coordinator-not-announced',
      false,
    );
    expect(shrunk.property).toBe('liveness');
    expect(shrunk.after.commands).toBeLessThan(shrunk.before.commands);
    const smaller = { ...trial, scenario: shrunk.scenario };
    expect(runFuzzTrial(smaller, algorithm, []).verdict).toBe('liveness');
    expect(runFuzzTrial(smaller, correct, []).verdict).toBe('fine');
  });
});
