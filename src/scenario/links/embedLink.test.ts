/** Tests that embed URLs round-trip and that invalid options are reported. */
import { describe, expect, it } from 'vitest';
import { DEFAULT_EMBED_OPTIONS, formatEmbedLink, parseEmbedLink } from './embedLink';
import { findFirstPastedLink } from './findPastedLinks';
import { encodeShareLink } from './shareLink';

const LINK = '#s=abc-_1';

function getProblemText(fragment: string): string {
  const read = parseEmbedLink(fragment);
  return read.ok ? '' : read.problems.map(({ problem, hint }) => `${problem} ${hint}`).join(' ');
}

describe('an embed URL', () => {
  it('omits default options and round-trips', () => {
    expect(formatEmbedLink(LINK, DEFAULT_EMBED_OPTIONS)).toBe(LINK);
    const look = {
      controls: false,
      fromMs: 1200.5,
      toMs: 3000,
      loop: true,
      theme: 'dark',
    } as const;
    const written = formatEmbedLink(LINK, look);
    expect(written).toBe(`${LINK}&controls=no&from=1200.5&to=3000&loop=yes&theme=dark`);
    expect(parseEmbedLink(written)).toEqual({ ok: true, value: { link: LINK, options: look } });
  });

  it('tolerates escaped separators and unknown parameters', () => {
    const look = { ...DEFAULT_EMBED_OPTIONS, fromMs: 5, loop: true };
    const expected = { ok: true, value: { link: LINK, options: look } };
    for (const text of [
      '&amp;from=5&amp;loop=yes',
      '%26from%3D5&loop=yes',
      '&from=5&x=1&loop=yes',
    ]) {
      expect(parseEmbedLink(LINK + text)).toEqual(expected);
    }
  });

  it('also opens as a regular share link', () => {
    const made = { engine: 1, algorithm: 1 };
    const link = encodeShareLink({
      scenario: { v: 2, algorithm: 'raft', nodes: 5, seed: '7' },
      made,
    });
    if (!link.ok) throw new Error('Failed to encode the link');
    const framed = formatEmbedLink(link.value, { ...DEFAULT_EMBED_OPTIONS, toMs: 900 });
    expect(findFirstPastedLink(`https://example.org/#${framed.slice(1)}`)?.fragment).toBe(
      link.value,
    );
  });

  it('reports invalid options with a hint', () => {
    expect(getProblemText('')).toContain('select Share');
    expect(getProblemText(`${LINK}&theme=pink`)).toBe(
      '"pink" is not a valid value for "theme". Use theme=light, theme=dark or theme=auto.',
    );
    expect(getProblemText(`${LINK}&from=soon`)).toContain('a time in ms');
    expect(getProblemText(`${LINK}&from=9&to=5`)).toContain('later than the start time');
    expect(getProblemText(`${LINK}&loop=maybe`)).toContain('loop=yes or loop=no');
  });
});
