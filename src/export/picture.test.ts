/** Tests that exported images are standalone, deterministic and match their run. */
import { describe, expect, it } from 'vitest';
import { EVENTFUL, sessionOf } from '../scene/testing/runs';
import type { Session } from '../session/types';
import type { Wish } from './picture';
import { SUBJECTS, pictureOf } from './picture';

async function torn(): Promise<Session> {
  const run = await sessionOf({ ...EVENTFUL, name: 'A </title><script> & "x"' });
  run.seekUs(3_500_000);
  run.seekUs(2_600_000);
  return run;
}

const PLAIN: Wish = { subject: 'stage', look: 'paper', transparent: false, wide: false };
/** Removes the embedded font data. */
const drawn = (svg: string): string => svg.replace(/base64,[^)]*/, '');
const wordsOf = (svg: string): readonly string[] =>
  [...svg.matchAll(/<text[^>]*>([^<]*)</g)].map(([, words = '']) => words);

describe.each(SUBJECTS)("an image of the %s", (subject) => {
  it("is a standalone SVG", async () => {
    const svg = pictureOf(await torn(), { ...PLAIN, subject });
    expect(svg).toContain('font-family:&apos;Atkinson Hyperlegible Next&apos;');
    expect(svg).toContain('src:url(data:font/woff2;base64,');
    expect(drawn(svg)).not.toMatch(/var\(|<script|class=|undefined|NaN|Infinity/);
    // The only URL is the SVG namespace.
    expect(drawn(svg).match(/https?:[^"]*/g)).toEqual(['http://www.w3.org/2000/svg']);
    expect(svg).toContain('<title>A &lt;/title&gt;&lt;script&gt; &amp; &quot;x&quot;</title>');
  });

  it("is byte-identical every time", async () => {
    const wish = { ...PLAIN, subject, wide: true };
    expect(pictureOf(await torn(), wish)).toBe(pictureOf(await torn(), wish));
  });

  it("is 16:9 when wide, and has no background when transparent", async () => {
    const run = await torn();
    const svg = pictureOf(run, { ...PLAIN, subject, wide: true });
    expect(svg).toMatch(/^<svg [^>]*width="1280" height="720"/);
    const ground = /<rect width="[\d.]+" height="[\d.]+" fill="#faf7f2"\/>/;
    expect(svg).toMatch(ground);
    expect(pictureOf(run, { ...PLAIN, subject, transparent: true })).not.toMatch(ground);
  });
});

it("shows the current caption and legend under the cluster view", async () => {
  const run = await torn();
  const words = wordsOf(pictureOf(run, PLAIN));
  for (const node of run.world.ids) expect(words).toContain(node);
  const [leader] = run.world.seats;
  expect(words.join(' ')).toContain(`${leader?.node} `);
  expect(words).toContain('network partition');
});

it("labels the leaders on the leader bar and explains its symbols", async () => {
  const words = wordsOf(pictureOf(await torn(), { ...PLAIN, subject: 'strip' }));
  expect(words.filter((one) => / was the leader$/.test(one)).length).toBeGreaterThan(0);
  expect(words).toEqual(expect.arrayContaining(['crash', 'network partition', 'no leader']));
});
