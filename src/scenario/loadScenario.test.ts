/**
 * Tests that share links, files and every built-in scenario load with the real algorithms. Never
 * change the saved test links, because links that users have shared must keep working.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Command } from '../engine/protocol';
import type { ShareLinkContent, Scenario } from './types';
import { algorithmRegistry } from '../algorithms/registry';
import { buildRunSpec } from './buildRunSpec';
import { loadScenarioLibrary } from './library/scenarioLibrary';
import { encodeShareLink } from './links/shareLink';
import {
  loadScenarioDocument,
  loadScenarioFile,
  loadScenarioLink,
  loadScenarioText,
  looksLikeScenarioLink,
} from './loadScenario';
import { SCHEMA_VERSION } from './versions/migrations';
import { hasDifferentVersions, getCurrentVersions } from './versions/simulatorVersions';

interface GoldenLink {
  /** The format version in which the link was created. */
  readonly v: number;
  readonly link: string;
  readonly content: ShareLinkContent;
}

const GOLDEN_LINKS = JSON.parse(
  readFileSync(new URL('./testing/golden-links.json', import.meta.url), 'utf8'),
) as readonly GoldenLink[];

describe('golden links', () => {
  it.each(GOLDEN_LINKS)('opens version $v: $content.scenario.name', async ({ link, content }) => {
    const loaded = await loadScenarioLink(`https://example.org/conclave/${link}`);
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    const { scenario, at, made, algorithm } = loaded.value;
    expect({ scenario, ...(at && { at }), made }).toEqual(content);
    expect(algorithm.id).toBe('raft');
    expect(() => buildRunSpec(scenario, algorithm)).not.toThrow();
  });

  it('still encodes current-format content to the same links', () => {
    const currentFormat = GOLDEN_LINKS.filter(({ v }) => v === SCHEMA_VERSION);
    expect(currentFormat).not.toHaveLength(0);
    for (const { link, content } of currentFormat) {
      expect(encodeShareLink(content)).toMatchObject({ ok: true, value: link });
    }
  });
});

describe('comparison links', () => {
  const made = { engine: 1, algorithm: 1 };
  const crash: Command = { atMs: 1000, do: 'crash', node: 'leader' };
  const scenario = (algorithm: string): Scenario => ({
    v: 2,
    algorithm,
    nodes: 5,
    seed: '7',
    commands: [crash],
  });
  const at = { event: 3, hash: '0'.repeat(32) };
  const content = (...others: readonly Scenario[]): ShareLinkContent => ({
    scenario: scenario('raft'),
    at,
    made,
    beside: others.map((one) => ({ scenario: one, at, made })),
  });
  const encodeOrThrow = (given: ShareLinkContent): string => {
    const link = encodeShareLink(given);
    if (!link.ok) throw new Error(JSON.stringify(link.problems));
    return link.value;
  };

  it('load every run with its algorithm', async () => {
    const given = content(scenario('bully'), scenario('zookeeper'));
    const loaded = await loadScenarioLink(encodeOrThrow(given));
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    const { beside = [], ...first } = loaded.value;
    expect([first, ...beside].map(({ algorithm }) => algorithm.id)).toEqual([
      'raft',
      'bully',
      'zookeeper',
    ]);
    const runs = [first, ...beside].map(({ algorithm: _, ...run }) => run);
    expect(runs).toEqual([{ scenario: given.scenario, at, made }, ...(given.beside ?? [])]);
  });

  it('identify the run that has a problem', async () => {
    const incompatible = { ...scenario('bully'), params: { heartbeatMs: 50 } };
    expect(await loadScenarioLink(encodeOrThrow(content(incompatible)))).toMatchObject({
      ok: false,
      problems: [{ path: 'beside[0].params.heartbeatMs' }],
    });
    expect(
      await loadScenarioLink(encodeOrThrow(content(scenario('bully'), scenario('raaft')))),
    ).toMatchObject({
      ok: false,
      problems: [{ path: 'beside[1].algorithm' }],
    });
  });

  it('reject too many clusters', () => {
    const others = ['bully', 'ring', 'paxos', 'raft', 'etcd', 'omega'].map(scenario);
    expect(encodeShareLink(content(...others))).toMatchObject({
      ok: false,
      problems: [{ path: 'beside', hint: 'Use at most 5.' }],
    });
  });
});

describe('files and documents', () => {
  const text = '{"v": 2, "algorithm": "raft", "nodes": 5, "colour": "red"}';

  it('loads a file with its algorithm and notes the dropped keys', async () => {
    const loaded = await loadScenarioFile(text);
    expect(loaded).toMatchObject({
      ok: true,
      value: { scenario: { nodes: 5 }, algorithm: { id: 'raft' }, made: null },
      notes: [{ path: 'colour' }],
    });
  });

  it('rejects unknown keys in link mode', async () => {
    const loaded = await loadScenarioDocument(JSON.parse(text), 'link');
    expect(loaded).toMatchObject({ ok: false, problems: [{ path: 'colour' }] });
  });

  it('reports the problems of each loading stage', async () => {
    expect(await loadScenarioFile('{')).toMatchObject({ ok: false, problems: [{ path: '' }] });
    expect(await loadScenarioFile('{"v": 2}')).toMatchObject({ problems: [{ path: 'algorithm' }] });
    expect(await loadScenarioFile(text.replace('5', '0'))).toMatchObject({
      problems: [{ path: 'nodes' }],
    });
    expect(await loadScenarioLink('#s=')).toMatchObject({
      ok: false,
      problems: [{ path: 'link' }],
    });
  });

  it('distinguishes links from file names', () => {
    for (const link of ['#s=abc', ' #s=abc', 'http://127.0.0.1:4173/#s=abc', 'https://a.b/c#s=d']) {
      expect(looksLikeScenarioLink(link), link).toBe(true);
    }
    for (const file of ['a.json', './x#s=.json', '-', '{"v": 2}', 'C:\\scenarios\\a.json']) {
      expect(looksLikeScenarioLink(file), file).toBe(false);
    }
  });
});

describe('versions', () => {
  it('detects whether a link was created with the current versions', async () => {
    const { algorithm } = await (algorithmRegistry[0]?.load() ??
      Promise.reject(new Error('empty')));
    const now = getCurrentVersions(algorithm);
    expect(hasDifferentVersions(now, algorithm)).toBe(false);
    expect(hasDifferentVersions({ ...now, engine: now.engine + 1 }, algorithm)).toBe(true);
    expect(hasDifferentVersions({ ...now, algorithm: now.algorithm + 1 }, algorithm)).toBe(true);
  });
});

describe('the library', () => {
  it('has at least eight scenarios, each with an ID, a title and a description', async () => {
    const entries = await loadScenarioLibrary();
    expect(entries.length).toBeGreaterThanOrEqual(8);
    expect(new Set(entries.map((entry) => entry.id)).size).toBe(entries.length);
    for (const entry of entries) {
      const opened = entry.load();
      if (!opened.ok) throw new Error(`${entry.id}: ${JSON.stringify(opened.problems)}`);
      const { scenario, algorithm } = opened.value;
      expect(scenario.algorithm).toBe(entry.algorithm);
      // A missing text would fall back to its key, which is a single word.
      for (const label of [entry.title, entry.watch]) expect(label, entry.id).toMatch(/^\S+ \S/);
      // Every library scenario fits in a link short enough to need no warning.
      const link = encodeShareLink({ scenario, made: getCurrentVersions(algorithm) });
      expect(link.ok && link.notes, entry.id).toBeUndefined();
    }
  });
});

describe('file or clipboard text', () => {
  const [{ link } = { link: '' }] = GOLDEN_LINKS;
  const scenario = { v: 2, algorithm: 'raft', nodes: 3 };
  const opened = async (text: string): Promise<unknown> => {
    const loaded = await loadScenarioText(text);
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    return loaded.value.scenario;
  };

  it('is loaded as a document if it starts like one, even if it contains links', async () => {
    const document = { ...scenario, notes: `Compare with https://example.org/${link}` };
    expect(await opened(`\n${JSON.stringify(document)}`)).toEqual(document);
  });

  it('is otherwise loaded from its first link, with a note if there are others', async () => {
    const linked = await opened(link);
    expect(await opened(`Hello Ada,\n> see <https://example.org/${link}>.\n`)).toEqual(linked);
    expect(await opened(JSON.stringify({ link }))).toEqual(linked);
    const other = encodeShareLink({
      scenario: { ...scenario, v: 2 },
      made: { engine: 1, algorithm: 1 },
    });
    const two = await loadScenarioText(`${link}\n${other.ok && other.value}`);
    expect(two).toMatchObject({
      ok: true,
      notes: [{ problem: expect.stringMatching(/several links/) }],
    });
    expect(await loadScenarioText(`${link} ${link}`)).not.toHaveProperty('notes');
  });

  it('reports the line of a corrupted link', async () => {
    const damaged = await loadScenarioText(
      `Hello,\nhere it is: https://example.org/${link.slice(0, 90)}.`,
    );
    expect(damaged).toMatchObject({
      ok: false,
      problems: [{ path: 'line 2, link', problem: 'The link is corrupted or truncated.' }],
    });
  });
});
