/** Checks what the types in `textKeys.ts` cannot: keys that are computed or stored as data, and the texts themselves. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { TranslationTable } from '../../../i18n/initTranslations';
import { fillTemplate, PLACEHOLDER } from '../../../lib/textFormats';
import { EVENT_SYMBOLS_BY_SEVERITY } from '../../../narration/key-events/keyEvent';
import { CLUSTER_ACTIONS } from '../../state/actions/clusterActions';
import { pageActionTexts } from '../../state/actions/pageActions';
import { QUICK_ACTIONS } from '../../state/player/quickNodeActions';

const modules = import.meta.glob<Record<string, TranslationTable>>('/src/i18n/en/**/*.ts', {
  eager: true,
});
const entries = [...Object.values(modules), { pageActionTexts }]
  .flatMap((exports) => Object.entries(exports))
  .flatMap(([name, texts]) => (name.endsWith('Texts') ? Object.entries(texts) : []));
const keys = entries.map(([key]) => key);
const hasKey = (key: string): boolean =>
  [key, `${key}_one`, `${key}_other`, `${key}_ordinal_other`].some((one) => keys.includes(one));

const UI_FOLDER = join(import.meta.dirname, '../..');
/** UI keys start with a lowercase word and a dot. */
const STORED_KEY = /(?:\bkey: |Key: |, )'([a-z]+\.[\w.]+)'/g;
const KEY_PREFIX = /\bt\(\s*`([a-z]+\.[\w.]*)\$\{/g;

const sources = readdirSync(UI_FOLDER, { recursive: true, encoding: 'utf8' })
  .filter((path) => /(?<!\.test)\.tsx?$/.test(path))
  .map((path) => readFileSync(join(UI_FOLDER, path), 'utf8'))
  .join('\n');

describe('the text catalog', () => {
  it('contains every key that the sources store', () => {
    const stored = [...sources.matchAll(STORED_KEY)].map(([, key]) => key!);
    expect(stored.length).toBeGreaterThan(100);
    expect(stored.filter((key) => !hasKey(key))).toEqual([]);
  });

  it('contains a key for every prefix of a computed key', () => {
    const prefixes = [...sources.matchAll(KEY_PREFIX)].map(([, prefix]) => prefix!);
    expect(prefixes.length).toBeGreaterThan(8);
    expect(prefixes.filter((prefix) => !keys.some((key) => key.startsWith(prefix)))).toEqual([]);
  });

  it('has a label for every action and every marker', () => {
    const marks = EVENT_SYMBOLS_BY_SEVERITY.map((kind) => `strip.${kind}`);
    const actionLabels = [...QUICK_ACTIONS, ...CLUSTER_ACTIONS].map(({ labelKey }) => labelKey);
    expect([...marks, ...actionLabels].filter((key) => !hasKey(key))).toEqual([]);
  });

  it('has no exclamation marks or duplicate keys', () => {
    expect(entries.filter(([, text]) => text.includes('!'))).toEqual([]);
    expect(keys.filter((key, at) => keys.indexOf(key) !== at)).toEqual([]);
  });

  it('uses only known formats', () => {
    const unknown = entries
      .flatMap(([, text]) => [...text.matchAll(PLACEHOLDER)])
      .filter(
        ([all, name = '', format]) => format !== 'list' && fillTemplate(all, { [name]: 1 }) === all,
      );
    expect(unknown).toEqual([]);
  });
});
