/**
 * Scans the UI sources to check that every literal i18n key has a text, and that every dynamic key
 * prefix matches at least one text.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { INTERVENTIONS } from '../state/player/interventions';
import { SIGN_NAMES } from '../../narration/beat';
import { ACTS } from '../state/actions/all';
import { pageActTexts } from '../state/actions/pageActs';
import { actTexts } from '../../i18n/en/acts';
import { answerTexts } from '../../i18n/en/answers';
import { compareTexts } from '../../i18n/en/compare';
import { conditionTexts } from '../../i18n/en/conditions';
import { dialogTexts } from '../../i18n/en/dialogs';
import { doneTexts } from '../../i18n/en/done';
import { exportTexts } from '../../i18n/en/export';
import { frameTexts } from '../../i18n/en/frame';
import { glossaryTexts } from '../../i18n/en/glossary';
import { lessonTexts } from '../../i18n/en/lesson';
import { libraryTexts } from '../../i18n/en/library';
import { timelineTexts } from '../../i18n/en/timeline';
import { legendTexts } from '../../i18n/en/legend';
import { noticeTexts } from '../../i18n/en/notices';
import { offlineTexts } from '../../i18n/en/offline';
import { openedTexts } from '../../i18n/en/opened';
import { page } from '../../i18n/en/page';
import { panelTexts } from '../../i18n/en/panels';
import { manyTexts } from '../../i18n/en/many';
import { presentTexts } from '../../i18n/en/present';
import { printTexts } from '../../i18n/en/print';
import { twinTexts } from '../../i18n/en/twin';
import { choosingTexts } from '../../i18n/en/choosing';
import { setupTexts } from '../../i18n/en/setup';
import { shortWords } from '../../i18n/en/shortWords';
import { stage } from '../../i18n/en/stage';
import { timeTexts } from '../../i18n/en/time';
import { troubleTexts } from '../../i18n/en/trouble';
import { typedTexts } from '../../i18n/en/typed';
import { writingTexts } from '../../i18n/en/writing';

const catalogue: { readonly [key: string]: string } = {
  ...page,
  ...shortWords,
  ...stage,
  ...pageActTexts,
  ...panelTexts,
  ...timelineTexts,
  ...legendTexts,
  ...noticeTexts,
  ...offlineTexts,
  ...openedTexts,
  ...dialogTexts,
  ...frameTexts,
  ...libraryTexts,
  ...lessonTexts,
  ...answerTexts,
  ...glossaryTexts,
  ...actTexts,
  ...choosingTexts,
  ...compareTexts,
  ...conditionTexts,
  ...doneTexts,
  ...exportTexts,
  ...manyTexts,
  ...setupTexts,
  ...timeTexts,
  ...troubleTexts,
  ...presentTexts,
  ...printTexts,
  ...twinTexts,
  ...typedTexts,
  ...writingTexts,
};
const has = (key: string): boolean =>
  [key, `${key}_one`, `${key}_other`, `${key}_ordinal_other`].some((one) =>
    Object.hasOwn(catalogue, one),
  );

/** Reads all source files in a folder, excluding tests. */
function sources(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return sources(path);
    return /\.tsx?$/.test(entry.name) && !/\.test\./.test(entry.name)
      ? [readFileSync(path, 'utf8')]
      : [];
  });
}

const all = sources(join(import.meta.dirname, '..')).join('\n');
/** UI keys start with a lowercase word and a dot. */
const NAMED = /(?:\bt\(|\bkey: |Key: |, )'([a-z]+\.[\w.]+)'/g;
const MADE = /\bt\(\s*`([a-z]+\.[\w.]*)\$\{/g;

describe("the text catalog", () => {
  it("contains every literal key in the sources", () => {
    const asked = [...all.matchAll(NAMED)].map(([, key]) => key!);
    expect(asked.length).toBeGreaterThan(100);
    expect([...new Set(asked)].filter((key) => !has(key))).toEqual([]);
  });

  it("contains a key for every dynamic key prefix", () => {
    const families = [...all.matchAll(MADE)].map(([, prefix]) => prefix!);
    expect(families.length).toBeGreaterThan(8);
    const keys = Object.keys(catalogue);
    expect(families.filter((prefix) => !keys.some((key) => key.startsWith(prefix)))).toEqual([]);
  });

  it("has a label for every action and every marker", () => {
    const marks = SIGN_NAMES.map((kind) => `strip.${kind}`);
    const deeds = [...INTERVENTIONS, ...ACTS].map(({ labelKey }) => labelKey);
    expect([...marks, ...deeds].filter((key) => !has(key))).toEqual([]);
  });

  it("has no exclamation marks or duplicate keys", () => {
    expect(Object.values(catalogue).filter((text) => text.includes('!'))).toEqual([]);
    const all = [
      page,
      stage,
      pageActTexts,
      panelTexts,
      timelineTexts,
      dialogTexts,
      lessonTexts,
      openedTexts,
      glossaryTexts,
      actTexts,
      choosingTexts,
      conditionTexts,
      doneTexts,
      exportTexts,
      setupTexts,
      timeTexts,
      troubleTexts,
      presentTexts,
      twinTexts,
      typedTexts,
      writingTexts,
    ];
    const parts = all.flatMap((part) => Object.keys(part));
    expect(parts.length).toBe(new Set(parts).size);
  });
});
