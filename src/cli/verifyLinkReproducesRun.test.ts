/**
 * Tests what `open` and `run` report when they replay a share link. The replay may match, differ
 * because of another simulator version, or differ unexpectedly.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../algorithms/raft/index';
import { Kernel } from '../engine/kernel';
import { buildRunSpec } from '../scenario/buildRunSpec';
import { encodeShareLink } from '../scenario/links/shareLink';
import { getCurrentVersions } from '../scenario/versions/simulatorVersions';
import type { ShareLinkContent, Scenario } from '../scenario/types';
import { runCommandLine } from './commandLineProgram';

const SCENARIO: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '7',
  commands: [{ atMs: 1000, do: 'crash', node: 'leader' }],
  untilMs: 2000,
};
const EVENT = 150;
const WRONG_HASH = '0'.repeat(32);
const OTHER_VERSIONS = { engine: 99, algorithm: 1 };

function hashAt(events: number): string {
  const kernel = new Kernel(buildRunSpec(SCENARIO, raft));
  while (kernel.events < events) kernel.step();
  return kernel.hash();
}

/** Runs a subcommand on a share link to the scenario, and returns its output and exit code. */
async function runOnLink(
  subcommand: 'open' | 'run',
  content: Partial<ShareLinkContent>,
  ...options: readonly string[]
): Promise<{ readonly code: number; readonly said: string; readonly out: string }> {
  const link = encodeShareLink({ scenario: SCENARIO, made: getCurrentVersions(raft), ...content });
  if (!link.ok) throw new Error('Failed to encode the link');
  const said: string[] = [];
  const out: string[] = [];
  const nothing = () => Promise.reject(new Error('no files here'));
  const code = await runCommandLine([subcommand, link.value, ...options], {
    out: (text) => out.push(text),
    log: (line) => said.push(line),
    read: nothing,
    lines: nothing,
  });
  return { code, said: said.join('\n'), out: out.join('') };
}

describe.each(['open', 'run'] as const)('%s', (subcommand) => {
  it("reports that the link's run is reproduced", async () => {
    const { code, said } = await runOnLink(subcommand, {
      at: { event: EVENT, hash: hashAt(EVENT) },
    });
    expect({ code, said }).toEqual({
      code: 0,
      said: 'The shared run was reproduced up to event 150.',
    });
  });

  it('reports nothing for a link without an event position', async () => {
    const { code, said } = await runOnLink(subcommand, {});
    expect({ code, said }).toEqual({ code: 0, said: '' });
  });

  it('exits 13 if the hash differs although the versions match', async () => {
    const { code, said, out } = await runOnLink(subcommand, {
      at: { event: EVENT, hash: WRONG_HASH },
    });
    expect(code).toBe(13);
    expect(said).toMatch(
      /diverges from the shared run before event 150, although the versions match/,
    );
    expect(said).toMatch(/Two local runs gave identical results/);
    // The normal output is still printed.
    expect(JSON.parse(out)).toBeTypeOf('object');
  });

  it('exits 13 if the run ends before the linked event', async () => {
    const { code, said } = await runOnLink(subcommand, { at: { event: 99_999, hash: WRONG_HASH } });
    expect(code).toBe(13);
    expect(said).toMatch(/points to event 99999, but the run ends before/);
  });

  it('reports a divergence but succeeds if the versions differ', async () => {
    const { code, said } = await runOnLink(subcommand, {
      made: OTHER_VERSIONS,
      at: { event: EVENT, hash: WRONG_HASH },
    });
    expect(code).toBe(0);
    expect(said).toMatch(
      /^The link was created with engine 99, algorithm 1\. This version of Conclave has engine \d+, algorithm \d+\.$/m,
    );
    expect(said).toMatch(/^The run diverges from the shared run before event 150\.$/m);
  });

  it('reports that a link from other versions is reproduced', async () => {
    const at = { event: EVENT, hash: hashAt(EVENT) };
    const { code, said } = await runOnLink(subcommand, { made: OTHER_VERSIONS, at });
    expect(code).toBe(0);
    expect(said).toMatch(
      /created with engine 99.*\nThe shared run was reproduced up to event 150\.$/,
    );
  });
});

describe('run', () => {
  it("verifies the link's run regardless of --until", async () => {
    const at = { event: EVENT, hash: hashAt(EVENT) };
    const { code, said } = await runOnLink('run', { at }, '--until', '50');
    expect({ code, said }).toEqual({
      code: 0,
      said: 'The shared run was reproduced up to event 150.',
    });
  });

  it('skips the verification if --seed is given', async () => {
    const { code, said } = await runOnLink(
      'run',
      { at: { event: EVENT, hash: WRONG_HASH } },
      '--seed',
      '8',
    );
    expect({ code, said }).toEqual({ code: 0, said: '' });
  });
});
