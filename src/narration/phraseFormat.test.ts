/**
 * Tests phrase formatting, and that every key used by the narration code exists in its text
 * catalog.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createTestTranslator } from './testing/testTranslator';
import { narrationTexts } from './narrationTexts';
import {
  formatNameList,
  createNarrationPhrase,
  formatPhrase,
  markAsTranslationKey,
} from './phraseFormat';
import { PLACEHOLDER, fillTemplate } from '../lib/textFormats';

const here = import.meta.dirname;
const sources = readdirSync(here, { recursive: true, encoding: 'utf8' })
  .filter(
    (name) => name.endsWith('.ts') && !name.endsWith('.test.ts') && !/texts|^testing/i.test(name),
  )
  .map((name) => readFileSync(join(here, name), 'utf8'))
  .join('\n');

/** Returns the template keys that the source code passes as literals to matching calls. */
function findKeysInSource(call: RegExp): string[] {
  return [...sources.matchAll(call)].map(([, key = '']) => key);
}

describe('formatPhrase', () => {
  it('translates marked values and fills in the placeholders', () => {
    const t = createTestTranslator({ 'badge.term': 'term' });
    const sentence = createNarrationPhrase('attemptIn', {
      node: 'n3',
      word: markAsTranslationKey('badge.term'),
      attempt: 2,
    });
    expect(formatPhrase(sentence, t)).toBe('n3 starts an election for term 2.');
  });

  it('leaves a missing value or an unknown key visible in the output', () => {
    expect(fillTemplate('{{a}} and {{ b }}', { b: 0 })).toBe('{{a}} and 0');
    expect(formatPhrase({ key: 'no.such' }, createTestTranslator({}))).toBe('no.such');
    expect(
      formatPhrase(
        createNarrationPhrase('no.such'),
        createTestTranslator({ 'no.such': 'wrong catalogue' }),
      ),
    ).toBe('narration:no.such');
  });
});

describe('formatNameList', () => {
  it('formats name lists for reading', () => {
    expect(formatNameList(['n1'])).toBe('n1');
    expect(formatNameList(['n1', 'n2', 'n3'])).toBe('n1, n2 and n3');
  });
});

describe('the narration text catalog', () => {
  it('has every key used in the source, with its attempt and lost-majority variants', () => {
    const plain = findKeysInSource(/(?<![\w])createNarrationPhrase\(\s*'(\w+)'/g).concat(
      findKeysInSource(/describeLeader\(\s*'(\w+)'/g),
    );
    const attemptKeys = findKeysInSource(/createPhraseWithTerm\(\s*run,\s*'(\w+)'/g).concat(
      findKeysInSource(/describeLeader\('(\w+)'/g),
    );
    const lostMajorityKeys = ['crash', 'crashMany', 'wipe', 'wipeMany'];
    lostMajorityKeys.push('partition', 'cut', 'cutOneWay', 'cutSome');
    const grouped = findKeysInSource(/createPhraseForNodes\(\s*'(\w+)'/g);
    const wanted = [
      ...plain,
      ...attemptKeys.flatMap((key) => [key, `${key}In`]),
      ...lostMajorityKeys.map((key) => `${key}Robs`),
      ...grouped.flatMap((key) => [key, `${key}Many`]),
      ...findKeysInSource(
        /'(stateAgreed\w*|state(?:One|Some)\w+|takesLead\w*|dropped|drop[A-Z]\w+|arrive\w+|pace[A-Z]\w+)'/g,
      ),
    ];
    expect(plain.length).toBeGreaterThan(40);
    expect(attemptKeys.length).toBeGreaterThan(10);
    const hasTemplate = (key: string): boolean =>
      narrationTexts[key] !== undefined ||
      (`${key}_one` in narrationTexts && `${key}_other` in narrationTexts);
    expect(wanted.filter((key) => !hasTemplate(key))).toEqual([]);
  });

  it('has a sentence for every reason that a run or a leadership can end', () => {
    const upper = (text: string): string => text[0]?.toUpperCase() + text.slice(1);
    const ends = [
      'until',
      'quiet',
      'held',
      'guardInstant',
      'guardEvents',
      'guardMessages',
      'error',
    ];
    const wanted = [
      ...ends.flatMap((why) => [`ended${upper(why)}`, `end${upper(why)}`]),
      ...['crashed', 'steppedDown', 'linksLost', 'leaseLost'].map(
        (why) =>
          ({
            crashed: 'lostByCrash',
            steppedDown: 'stepsDown',
            linksLost: 'stateMinority',
            leaseLost: 'lostLease',
          })[why] ?? '',
      ),
    ];
    expect(wanted.filter((key) => narrationTexts[key] === undefined)).toEqual([]);
  });

  it('takes the word for the leader as a value', () => {
    expect(Object.values(narrationTexts).filter((text) => / leaders?\b/.test(text))).toEqual([]);
  });

  it('has only complete sentences with valid placeholders and no exclamation marks', () => {
    const all = Object.entries(narrationTexts);
    expect(all.filter(([, text]) => text.includes('!'))).toEqual([]);
    expect(all.filter(([, text]) => text.replaceAll(PLACEHOLDER, '').match(/[{}]/))).toEqual([]);
    // Keys with these prefixes are labels, or clauses from which sentences are built.
    const sentences = all.filter(([key]) => !/^(node|pace|why|round)[A-Z]/.test(key));
    expect(sentences.filter(([, text]) => !/(\.|\}\})$/.test(text))).toEqual([]);
    const attemptTemplates = all.filter(([key]) => key.endsWith('In') && key !== 'In');
    expect(attemptTemplates.filter(([, text]) => !text.includes('{{word}} {{attempt}}'))).toEqual(
      [],
    );
  });
});
