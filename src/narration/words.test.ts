/**
 * Tests phrase formatting, and that every key used by the narration code exists in its text
 * catalog.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fill, plainly } from './testing/plainly';
import { texts } from './texts';
import { list, phrase, say, time, word } from './words';

const here = import.meta.dirname;
const sources = readdirSync(here)
  .filter((name) => name.endsWith('.ts') && !name.endsWith('.test.ts') && !/texts/i.test(name))
  .map((name) => readFileSync(join(here, name), 'utf8'))
  .join('\n');

/** Returns the template keys that the source code passes as literals to matching calls. */
function named(call: RegExp): string[] {
  return [...sources.matchAll(call)].map(([, key = '']) => key);
}

describe("formatPhrase", () => {
  it("translates marked values and fills in the placeholders", () => {
    const t = plainly({ 'badge.term': 'term' });
    const said = phrase('attemptIn', { node: 'n3', word: word('badge.term'), attempt: 2 });
    expect(say(said, t)).toBe('n3 starts an election for term 2.');
  });

  it("leaves a missing value or an unknown key visible in the output", () => {
    expect(fill('{{a}} and {{ b }}', { b: 0 })).toBe('{{a}} and 0');
    expect(say({ key: 'no.such' }, plainly({}))).toBe('no.such');
    expect(say(phrase('no.such'), plainly({ 'no.such': 'wrong catalogue' }))).toBe(
      'narration:no.such',
    );
  });
});

describe("formatSimulationTime and formatNameList", () => {
  it("formats times and name lists for reading", () => {
    expect([0, 7_460, 9_999, 212_345, 999_499, 1_250_000].map(time)).toEqual([
      '0 ms',
      '7.5 ms',
      '10 ms',
      '212 ms',
      '999 ms',
      '1.250 s',
    ]);
    expect(list(['n1'])).toBe('n1');
    expect(list(['n1', 'n2', 'n3'])).toBe('n1, n2 and n3');
  });
});

describe("the narration text catalog", () => {
  it("has every key used in the source, with its attempt and lost-majority variants", () => {
    const plain = named(/(?<![\w])phrase\(\s*'(\w+)'/g).concat(named(/tell\(\s*'(\w+)'/g));
    const tried = named(/attemptPhrase\(\s*run,\s*'(\w+)'/g).concat(named(/tell\('(\w+)'/g));
    const robbed = ['crash', 'crashMany', 'wipe', 'wipeMany'];
    robbed.push('partition', 'cut', 'cutOneWay', 'cutSome');
    const grouped = named(/several\(\s*'(\w+)'/g);
    const wanted = [
      ...plain,
      ...tried.flatMap((key) => [key, `${key}In`]),
      ...robbed.map((key) => `${key}Robs`),
      ...grouped.flatMap((key) => [key, `${key}Many`]),
      ...named(
        /'(stateAgreed\w*|state(?:One|Some)\w+|takesLead\w*|dropped|drop[A-Z]\w+|arrive\w+|pace[A-Z]\w+)'/g,
      ),
    ];
    expect(plain.length).toBeGreaterThan(40);
    expect(tried.length).toBeGreaterThan(10);
    const isThere = (key: string): boolean =>
      texts[key] !== undefined || (`${key}_one` in texts && `${key}_other` in texts);
    expect(wanted.filter((key) => !isThere(key))).toEqual([]);
  });

  it("has a sentence for every reason that a run or a leadership can end", () => {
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
            linksLost: 'lostLinks',
            leaseLost: 'lostLease',
          })[why] ?? '',
      ),
    ];
    expect(wanted.filter((key) => texts[key] === undefined)).toEqual([]);
  });

  it("has only complete sentences with valid placeholders and no exclamation marks", () => {
    const all = Object.entries(texts);
    expect(all.filter(([, text]) => text.includes('!'))).toEqual([]);
    expect(all.filter(([, text]) => text.replaceAll(/\{\{\w+\}\}/g, '').match(/[{}]/))).toEqual([]);
    const sentences = all.filter(([key]) => !/^(node|pace|why)[A-Z]/.test(key));
    expect(sentences.filter(([, text]) => !/(\.|\}\})$/.test(text))).toEqual([]);
    const tries = all.filter(([key]) => key.endsWith('In') && key !== 'In');
    expect(tries.filter(([, text]) => !text.includes('{{word}} {{attempt}}'))).toEqual([]);
  });
});
