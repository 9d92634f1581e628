/** Shows that pictures stand alone, are the same every time, and show the run that they are of. */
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
/** Without the letters inside. */
const drawn = (svg: string): string => svg.replace(/base64,[^)]*/, '');
const wordsOf = (svg: string): readonly string[] =>
  [...svg.matchAll(/<text[^>]*>([^<]*)</g)].map(([, words = '']) => words);

describe.each(SUBJECTS)('a picture of the %s', (subject) => {
  it('stands alone', async () => {
    const svg = pictureOf(await torn(), { ...PLAIN, subject });
    expect(svg).toContain('font-family:&apos;Atkinson Hyperlegible Next&apos;');
    expect(svg).toContain('src:url(data:font/woff2;base64,');
    expect(drawn(svg)).not.toMatch(/var\(|<script|class=|undefined|NaN|Infinity/);
    // The one address is the name of the language.
    expect(drawn(svg).match(/https?:[^"]*/g)).toEqual(['http://www.w3.org/2000/svg']);
    expect(svg).toContain('<title>A &lt;/title&gt;&lt;script&gt; &amp; &quot;x&quot;</title>');
  });

  it('has the same bytes every time', async () => {
    const wish = { ...PLAIN, subject, wide: true };
    expect(pictureOf(await torn(), wish)).toBe(pictureOf(await torn(), wish));
  });

  it('is 16:9 for a slide, and has no ground if it is to have none', async () => {
    const run = await torn();
    const svg = pictureOf(run, { ...PLAIN, subject, wide: true });
    expect(svg).toMatch(/^<svg [^>]*width="1280" height="720"/);
    const ground = /<rect width="[\d.]+" height="[\d.]+" fill="#faf7f2"\/>/;
    expect(svg).toMatch(ground);
    expect(pictureOf(run, { ...PLAIN, subject, transparent: true })).not.toMatch(ground);
  });
});

it('writes under the stage what the page says of this instant', async () => {
  const run = await torn();
  const words = wordsOf(pictureOf(run, PLAIN));
  for (const node of run.world.ids) expect(words).toContain(node);
  const [leader] = run.world.seats;
  expect(words.join(' ')).toContain(`${leader?.node} `);
  expect(words).toContain('network partition');
});

it('says on the strip who led, and what its marks mean', async () => {
  const words = wordsOf(pictureOf(await torn(), { ...PLAIN, subject: 'strip' }));
  expect(words.filter((one) => / was the leader$/.test(one)).length).toBeGreaterThan(0);
  expect(words).toEqual(expect.arrayContaining(['crash', 'network partition', 'no leader']));
});
