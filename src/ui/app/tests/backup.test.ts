/** Tests the backup's file, its merging, and that a failed restore changes nothing. Browser tests cover IndexedDB. */
import { beforeAll, describe, expect, it } from 'vitest';
import { installFakeBrowser } from '../../lib/testing/fakeBrowser';
import { offerBackupFile } from '../../state/persistence/offerBackupFile';
import { scenarioStorage } from '../../state/drafts/scenarioStorage';
import { resultsStore } from '../../state/review/questionResults';
import { initPageTranslations } from '../startup/i18nSetup';
import type { Items } from '../backup/backupFile';
import { formatBackup, readBackup } from '../backup/backupFile';
import { nameItem, planRestore } from '../backup/planRestore';
import { readLocalItems, writeItems } from '../backup/storedItems';

const browser = installFakeBrowser();
beforeAll(() => initPageTranslations({}));

const toItems = (values: Record<string, unknown>): Items =>
  new Map(
    Object.entries(values).map(([key, one]) => [
      key,
      typeof one === 'string' ? one : JSON.stringify(one),
    ]),
  );

const draft = (seen: object, comment: string): string =>
  `${JSON.stringify({ form: 1, title: 'Demo', atMs: Date.UTC(2026, 4, 15, 12), seen })}\n${JSON.stringify({ name: 'Demo', comment })}`;

it('names a program, a demo or marks that cannot be read', () => {
  const version = { id: 'homework x', releasedId: 'homework x', isUnique: true, parts: [] };
  const items = toItems({
    'program.1': '{"name":"ring.js","sour',
    'scenario.1': '{"form":1,"title":"Demo","at',
    'marks.homework x': '[{"name":"Ada',
    gradedVersions: [{ ...version, title: 'Sheet 2' }],
  });
  expect(nameItem('program.1', items)).toBe('ring.js');
  expect(nameItem('scenario.1', items)).toBe('Demo');
  expect(nameItem('marks.homework x', items)).toBe('Sheet 2');
});

describe('the file', () => {
  const items = toItems({ 'scenario.a': draft({ x: 1 }, 'Zoë'), 'passed.bully': 'true' });
  const edit = async (change: (text: string) => BlobPart): Promise<Blob> =>
    new Blob([change(await formatBackup(items).text())]);

  it.each<[string, (text: string) => BlobPart]>([
    ['as saved', (text) => text],
    ['with Windows line breaks', (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`],
    ['as UTF-16', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
    [
      'in another order',
      (text) =>
        JSON.stringify(JSON.parse(text), [
          'items',
          'passed.bully',
          'scenario.a',
          'checksum',
          'checksums',
          'conclaveBackup',
        ]),
    ],
  ])('is read %s', async (_, change) => {
    const file = await edit(change);
    expect(await offerBackupFile(file)).toBe(true);
    expect(await readBackup(file)).toEqual({
      ok: true,
      value: { items, damaged: new Map(), missing: 0, isVerified: true },
    });
  });

  it.each<[string, (text: string) => BlobPart]>([
    ['none of its items is intact', (text) => text.slice(0, text.indexOf('Zoë'))],
    ['has version 2', () => '{"conclaveBackup":2}'],
    ['larger than 100 MiB', (text) => text.padEnd(100 * 1024 * 1024 + 1)],
  ])('is refused with "%s"', async (message, change) => {
    const file = await edit(change);
    expect(await offerBackupFile(file)).toBe(true);
    expect(await readBackup(file)).toMatchObject({
      ok: false,
      problems: [{ problem: expect.stringContaining(message) }],
    });
  });

  const read = async (file: Blob) => {
    const result = await readBackup(file);
    if (!result.ok) throw new Error(result.problems[0]!.problem);
    return result.value;
  };

  it('keeps the other items if any one byte of an item is damaged', async () => {
    const bytes = Buffer.from(await formatBackup(items).arrayBuffer());
    const start = bytes.indexOf('"scenario.a"');
    for (let at = start; at < bytes.indexOf(',\n', start); at++)
      for (const byte of [0x22, 0x5c, 0x7d, 0x0a, 0x51, 0xff].filter((one) => one !== bytes[at])) {
        const backup = await read(new Blob([Buffer.from(bytes).fill(byte, at, at + 1)]));
        const where = `${byte} at ${at}`;
        expect(backup.items.get('passed.bully'), where).toBe('true');
        // Some damage, such as a brace in place of a space, leaves the item whole.
        if (backup.items.has('scenario.a')) expect(backup.items, where).toEqual(items);
        else expect(backup.damaged.size + backup.missing, where).toBeGreaterThan(0);
      }
  });

  it.each(['Zoe', 'Zo"'])('names the item in which Zoë became %s', async (changed) => {
    const { damaged } = await read(await edit((text) => text.replace('Zoë', changed)));
    expect([...damaged.keys()].map((key) => nameItem(key, damaged))).toEqual(['Demo']);
  });

  it.each(['"items"', '"conclaveBackup"', '"checksum"'])(
    'keeps all items if %s is damaged',
    async (key) => {
      const file = await edit((text) => text.replace(key, `"x${key.slice(2)}`));
      expect(await offerBackupFile(file)).toBe(true);
      expect(await read(file)).toMatchObject({ items, missing: 0 });
    },
  );

  it('keeps the whole items of a file that is on one line and cut off', async () => {
    const backup = await read(await edit((text) => JSON.stringify(JSON.parse(text)).slice(0, -5)));
    expect([...backup.items.keys(), ...backup.damaged.keys()]).toEqual([...items.keys()]);
    expect(backup.damaged.size).toBe(1);
  });

  it('counts the items that a file which is cut off lacks', async () => {
    const backup = await read(await edit((text) => text.slice(0, text.indexOf('"passed'))));
    expect([[...backup.items.keys()], backup.missing]).toEqual([['scenario.a'], 1]);
  });

  it('offers a damaged file that has only one checksum, and says that it is unverified', async () => {
    const change = (text: string) => text.replace(/.*"checksums".*\n/, '');
    expect(await read(await edit(change))).toMatchObject({ items, isVerified: true });
    const backup = await read(await edit((text) => change(text).replace('Zoë', 'Zo"')));
    expect([...backup.items.keys(), ...backup.damaged.keys(), backup.isVerified]).toEqual([
      'passed.bully',
      'scenario.a',
      false,
    ]);
  });

  it('is not mistaken for a scenario that mentions it', async () => {
    const file = new Blob([JSON.stringify({ name: '"conclaveBackup": 1' })]);
    expect(await offerBackupFile(file)).toBe(false);
    expect(await readBackup(file)).toMatchObject({
      problems: [{ problem: 'This file is not a backup.' }],
    });
  });
});

describe('restoring', () => {
  const restore = (own: Record<string, unknown>, offered: Record<string, unknown>) => {
    const [stored, backup] = [toItems(own), toItems(offered)];
    const plan = planRestore(stored, backup);
    const after = new Map([...stored, ...plan.writes]);
    expect(planRestore(after, backup).writes.size, 'a second time').toBe(0);
    return { ...plan, after };
  };

  it.each<[string, unknown, unknown, string | undefined, unknown]>([
    [
      'scenario.a',
      draft({ x: 1 }, 'old'),
      draft({ x: 2 }, 'new'),
      'updated',
      draft({ x: 2 }, 'new'),
    ],
    [
      'scenario.a',
      draft({ x: 2 }, 'same'),
      draft({ y: 1 }, 'same'),
      undefined,
      draft({ x: 2 }, 'same'),
    ],
    [
      'scenario.a',
      draft({ x: 1 }, 'old'),
      `${draft({ x: 2 }, 'new')}}`,
      'unreadable',
      draft({ x: 1 }, 'old'),
    ],
    ['homework.a\ns1', { x: {} }, { y: {} }, 'updated', { x: {}, y: {} }],
    [
      'homework.a\ns1\nprofile',
      { name: 'A', at: 1 },
      { name: 'B', at: 3 },
      'updated',
      { name: 'A', at: 3 },
    ],
    ['homework.a\ns1', '{"x":', { y: {} }, undefined, { y: {} }],
    ['homework.a\ns1', { x: {} }, [null], 'unreadable', { x: {} }],
    [
      'results',
      { a: [true, 5], b: [true, 5] },
      { a: [false, 4], b: [false, 6] },
      'updated',
      { a: [true, 5], b: [false, 6] },
    ],
    ['ownHomework', 'a', 'b', 'updated', 'a\nb'],
    ['courseSite', 'own', 'other', 'unreadable', 'own'],
  ])('merges %j: %j and %j', (key, own, offered, outcome, expected) => {
    const { outcomes, after } = restore({ [key]: own }, { [key]: offered });
    expect(outcomes.get(key)).toBe(outcome);
    expect(after).toEqual(toItems({ [key]: expected }));
  });

  it.each([
    ['older', draft({ x: 2 }, 'own'), draft({ x: 1 }, 'other')],
    ['edited elsewhere', draft({ x: 2 }, 'own'), draft({ x: 1, y: 1 }, 'other')],
    ['intact', 'damaged', draft({ x: 1 }, 'other')],
  ])('offers a demo that is %s as a copy, under a name of its own', (_, own, offered) => {
    const { copies, after } = restore({ 'scenario.a': own }, { 'scenario.a': offered });
    const [key, copy] = [...copies][0]!;
    expect([...after.values()]).toEqual([own, copy]);
    expect(nameItem(key, copies)).toMatch(/^Demo \(version of May 1\d, 2026, /);
    expect(JSON.parse(copy.split('\n')[1]!)).toEqual({
      name: nameItem(key, copies),
      comment: 'other',
    });
    const [stored, backup] = [own, offered].map((text) => toItems({ 'scenario.a': text }));
    expect(planRestore(stored!, backup!, new Map([[key, 'own']])).writes.size).toBe(0);
  });

  it('shows both answers of each conflict, suggests the later one, and keeps what the user picks', () => {
    const answer = (value: number, changedAtMs: number) => ({
      response: { type: 'number', value },
      changedAtMs,
    });
    const key = 'homework.seed\ns1';
    const profile = { [`${key}\nprofile`]: { name: 'Zoë', title: 'Week 2' } };
    const stored = toItems({
      [key]: { 'h Count': answer(4, 1), 'h Rounds': answer(2, 9), 'h Same': answer(7, 1) },
    });
    const backup = toItems({
      [key]: { 'h Count': answer(5, 2), 'h Rounds': answer(3, 8), 'h Same': answer(7, 1) },
      ...profile,
    });
    const { conflicts } = planRestore(stored, backup);
    expect(nameItem(key, backup)).toBe('Zoë (s1), Week 2');
    expect(conflicts.map((one) => [one.label, one.own[0], one.offered[0], one.suggested])).toEqual([
      ['Count', '4', '5', 'offered'],
      ['Rounds', '2', '3', 'own'],
    ]);
    const { writes } = planRestore(stored, backup, new Map([[conflicts[1]!.id, 'offered']]));
    expect(writes.get(key)).toBe(backup.get(key));
  });

  it('suggests a solved task and a given answer, even if they are older', () => {
    const attempt = (isSolved: boolean) => ({
      commands: [{ do: isSolved ? 'crash' : 'heal' }],
      isSolved,
    });
    const better = {
      'h Task': { attempt: attempt(true), changedAtMs: 1 },
      'h Pick': { response: { type: 'choice', value: 2 }, changedAtMs: 1 },
    };
    const later = {
      'h Task': { attempt: attempt(false), changedAtMs: 2 },
      'h Pick': { changedAtMs: 2 },
    };
    const key = 'homework.seed\ns1';
    for (const [own, offered] of [
      [better, later],
      [later, better],
    ])
      expect(restore({ [key]: own }, { [key]: offered }).after).toEqual(toItems({ [key]: better }));
    expect(restore({ [key]: better }, { [key]: later }).conflicts[1]!.own).toMatch(/^option C /);
  });

  it.each([
    ['local storage is full', { 'scenario.a': 'much too long' }],
    // Node.js has no IndexedDB.
    ['grading cannot be stored', { 'text.a': '""' }],
  ])('changes nothing if %s', async (_, last) => {
    browser.local.setItem('conclave.lessons', '[]');
    browser.local.capacity = 5;
    await expect(
      writeItems(toItems({ lessons: '[1]', 'passed.a': 'true', ...last })),
    ).rejects.toThrow(/storage (is full|has no room)/);
    expect(Object.entries(browser.local)).toEqual([['conclave.lessons', '[]']]);
  });
});

it('includes the work that full storage refused, and no settings', () => {
  browser.local.setItem('conclave.theme', 'night');
  resultsStore.save(new Map([['a', [true, 1]]]));
  scenarioStorage.set('a', draft({ x: 1 }, 'old'), true);
  browser.local.capacity = 0;
  resultsStore.save(new Map([['b', [true, 2]]]));
  scenarioStorage.set('a', draft({ x: 2 }, 'new'), true);
  expect(readLocalItems()).toEqual(
    toItems({ results: { b: [true, 2], a: [true, 1] }, 'scenario.a': draft({ x: 2 }, 'new') }),
  );
});
