/**
 * Tests that each term is matched once by its word forms, and that every glossary entry is
 * complete.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as bully } from '../../../algorithms/bully/index';
import { algorithm as raft } from '../../../algorithms/raft/index';
import { narrationTexts } from '../../../narration/narrationTexts';
import { glossaryTexts } from '../../../i18n/en/glossary';
import { glossaryExceptions, glossaryPhrases } from '../../../i18n/en/glossaryPhrases';
import { parseGlossaryTermForms, createGlossaryTermFinder } from './findGlossaryTerms';

const catalog: { readonly [key: string]: string } = glossaryTexts;
const forms = parseGlossaryTermForms(glossaryPhrases);
const find = createGlossaryTermFinder(forms, glossaryExceptions);
const ids = (text: string): readonly string[] => find(text).flatMap(({ id }) => id ?? []);

describe('terms in running text', () => {
  it('are found as whole words, the longer form first, in any case', () => {
    expect(ids('The election timer of n3 ends.')).toEqual(['electionTimeout']);
    expect(ids('An election is open.')).toEqual(['election']);
    expect(ids('Terms end, and determined nodes go on.')).toEqual(['term']);
    expect(ids('It is terminal, and the voter is remote.')).toEqual([]);
  });

  it('are not found where the word means something else', () => {
    expect(ids('It takes Ω(n log n) messages, log₂ n phases and a round trip.')).toEqual([]);
    expect(ids('Its own log never shrinks in a round.')).toEqual(['log', 'round']);
  });

  it('are marked at their first use only', () => {
    const segments = find('n3 leads in term 2. n1 has not heard of term 2, of term 2.');
    expect(segments.filter(({ id }) => id === 'term')).toHaveLength(1);
    expect(segments[1]).toEqual({ text: 'term', id: 'term' });
  });

  it('leave the text unchanged', () => {
    for (const text of Object.values(narrationTexts)) {
      expect(
        find(text)
          .map((segment) => segment.text)
          .join(''),
      ).toBe(text);
    }
  });

  it('treat word forms as literal text, not as patterns', () => {
    const odd = createGlossaryTermFinder(new Map([['a', ['a.b (c)?']]]));
    expect(odd('x a.b (c)? y')).toHaveLength(3);
    expect(odd('x aXb c y')).toHaveLength(1);
    expect(createGlossaryTermFinder(new Map())('a term')).toEqual([{ text: 'a term', id: null }]);
  });
});

describe('the glossary', () => {
  it('has a name and one to three plain sentences for every entry', () => {
    expect(forms.size).toBeGreaterThan(40);
    for (const id of forms.keys()) {
      expect(catalog[`term.${id}.name`], id).toBeTruthy();
      const text = catalog[`term.${id}.text`] ?? '';
      expect(text, id).toMatch(/^[A-Z].*\.$/);
      expect(text.match(/\.(?: |$)/g)?.length, id).toBeLessThanOrEqual(3);
      expect(text.length, id).toBeLessThan(230);
    }
  });

  it('has no word form shared by two entries', () => {
    const all = [...forms.values()].flat();
    expect(all.length).toBe(new Set(all.map((form) => form.toLowerCase())).size);
  });

  it('covers the technical terms used in captions', () => {
    const sentences = [
      narrationTexts,
      raft.presentation.texts.en,
      bully.presentation.texts.en,
    ].flatMap((each) => Object.values(each));
    const used = new Set(sentences.flatMap((text) => ids(text)));
    for (const id of [
      'term',
      'majority',
      'leader',
      'follower',
      'vote',
      'log',
      'election',
      'commit',
    ]) {
      expect([...used]).toContain(id);
    }
    for (const id of ['rank', 'failureDetector', 'partition', 'lost', 'claim', 'disk']) {
      expect([...used], id).toContain(id);
    }
  });
});

it('says that a stale leader needs fencing', () => {
  expect(glossaryTexts['term.staleLeader.text']).toContain('fencing');
});
