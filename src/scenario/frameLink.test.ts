/** Tests that embed URLs round-trip and that invalid options are reported. */
import { describe, expect, it } from 'vitest';
import { USUAL_LOOK, frameLink, readFrameLink } from './frameLink';
import { linkIn } from './pasted';
import { encodeLink } from './link';

const LINK = '#s=abc-_1';

function problemOf(fragment: string): string {
  const read = readFrameLink(fragment);
  return read.ok ? '' : read.problems.map(({ problem, hint }) => `${problem} ${hint}`).join(' ');
}

describe("an embed URL", () => {
  it("omits default options and round-trips", () => {
    expect(frameLink(LINK, USUAL_LOOK)).toBe(LINK);
    const look = {
      controls: false,
      fromMs: 1200.5,
      toMs: 3000,
      loop: true,
      theme: 'dark',
    } as const;
    const written = frameLink(LINK, look);
    expect(written).toBe(`${LINK}&controls=no&from=1200.5&to=3000&loop=yes&theme=dark`);
    expect(readFrameLink(written)).toEqual({ ok: true, value: { link: LINK, look } });
  });

  it("tolerates escaped separators and unknown parameters", () => {
    const look = { ...USUAL_LOOK, fromMs: 5, loop: true };
    const expected = { ok: true, value: { link: LINK, look } };
    for (const text of [
      '&amp;from=5&amp;loop=yes',
      '%26from%3D5&loop=yes',
      '&from=5&x=1&loop=yes',
    ]) {
      expect(readFrameLink(LINK + text)).toEqual(expected);
    }
  });

  it("also opens as a regular share link", () => {
    const made = { engine: 1, algorithm: 1 };
    const link = encodeLink({ scenario: { v: 2, algorithm: 'raft', nodes: 5, seed: '7' }, made });
    if (!link.ok) throw new Error('no link');
    const framed = frameLink(link.value, { ...USUAL_LOOK, toMs: 900 });
    expect(linkIn(`https://example.org/#${framed.slice(1)}`)?.fragment).toBe(link.value);
  });

  it("reports invalid options with a hint", () => {
    expect(problemOf('')).toContain('select Share');
    expect(problemOf(`${LINK}&theme=pink`)).toBe(
      '"pink" is not a valid value for "theme". Use theme=light, theme=dark or theme=auto.',
    );
    expect(problemOf(`${LINK}&from=soon`)).toContain('a time in ms');
    expect(problemOf(`${LINK}&from=9&to=5`)).toContain('later than the start time');
    expect(problemOf(`${LINK}&loop=maybe`)).toContain('loop=yes or loop=no');
  });
});
