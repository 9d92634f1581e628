/** Tests that exported images are standalone, deterministic and match their run. */
import { describe, expect, it } from 'vitest';
import { CRASH_AND_PARTITION_SCENARIO, createTestSession } from '../drawing/testing/fixtures';
import type { Session } from '../session/types';
import type { ImageExportOptions } from './renderRunSvg';
import { EXPORTABLE_VIEWS, renderRunSvg } from './renderRunSvg';

async function createPartitionedSession(): Promise<Session> {
  const run = await createTestSession({
    ...CRASH_AND_PARTITION_SCENARIO,
    name: 'A </title><script> & "x"',
  });
  run.seekUs(3_500_000);
  run.seekUs(2_600_000);
  return run;
}

const DEFAULT_OPTIONS: ImageExportOptions = {
  subject: 'stage',
  look: 'paper',
  transparent: false,
  wide: false,
};
/** Removes the embedded font data. */
const stripFont = (svg: string): string => svg.replace(/base64,[^)]*/g, '');
const extractTexts = (svg: string): readonly string[] =>
  [...svg.matchAll(/<text[^>]*>([^<]*)</g)].map(([, texts = '']) => texts);

describe.each(EXPORTABLE_VIEWS)('an image of the %s', (subject) => {
  it('is a standalone SVG', async () => {
    const svg = renderRunSvg(await createPartitionedSession(), { ...DEFAULT_OPTIONS, subject });
    expect(svg).toContain('font-family:&apos;Atkinson Hyperlegible Next&apos;');
    expect(svg).toContain('unicode-range:U+30-39');
    expect(svg).toContain('src:url(data:font/woff2;base64,');
    expect(stripFont(svg)).not.toMatch(/var\(|<script|class=|undefined|NaN|Infinity/);
    // The only URL is the SVG namespace.
    expect(stripFont(svg).match(/https?:[^"]*/g)).toEqual(['http://www.w3.org/2000/svg']);
    expect(svg).toContain('<title>A &lt;/title&gt;&lt;script&gt; &amp; &quot;x&quot;</title>');
  });

  it('is byte-identical every time', async () => {
    const options = { ...DEFAULT_OPTIONS, subject, wide: true };
    expect(renderRunSvg(await createPartitionedSession(), options)).toBe(
      renderRunSvg(await createPartitionedSession(), options),
    );
  });

  it('is 16:9 when wide, and has no background when transparent', async () => {
    const run = await createPartitionedSession();
    const svg = renderRunSvg(run, { ...DEFAULT_OPTIONS, subject, wide: true });
    expect(svg).toMatch(/^<svg [^>]*width="1280" height="720"/);
    const background = /<rect width="[\d.]+" height="[\d.]+" fill="#faf7f2"\/>/;
    expect(svg).toMatch(background);
    expect(renderRunSvg(run, { ...DEFAULT_OPTIONS, subject, transparent: true })).not.toMatch(
      background,
    );
  });
});

it('shows the current caption and legend under the cluster view', async () => {
  const run = await createPartitionedSession();
  const texts = extractTexts(renderRunSvg(run, DEFAULT_OPTIONS));
  for (const node of run.world.ids) expect(texts).toContain(node);
  const [leader] = run.world.leaderships;
  expect(texts.join(' ')).toContain(`${leader?.node} `);
  expect(texts).toContain('network partition');
});

it('clips a zoomed store above the legend', async () => {
  const run = await createTestSession({ algorithm: 'zookeeper' });
  const stage = { messages: 'focus', positions: {}, zoom: { scale: 3, x: 0, y: 0 } } as const;
  const [, clipped = ''] =
    /.<svg [^>]*height="\d+"(.*?)<\/svg>/s.exec(renderRunSvg(run, { ...DEFAULT_OPTIONS, stage })) ??
    [];
  expect(extractTexts(clipped)).toContain('/election');
});

it('labels the leaders on the leader bar and explains its symbols', async () => {
  const texts = extractTexts(
    renderRunSvg(await createPartitionedSession(), { ...DEFAULT_OPTIONS, subject: 'strip' }),
  );
  expect(texts.filter((one) => /^Leader: n\d$/.test(one)).length).toBeGreaterThan(0);
  expect(texts).toEqual(
    expect.arrayContaining(['crash', 'network partition', 'no working leader']),
  );
});

it('draws the whole log of every server', async () => {
  const logs = { n1: [1, 6, 6, 6, 6], n2: [1, 6, 6, 6, 6, 6], n3: [1] };
  const run = await createTestSession({
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    seed: '1',
    initial: { logs },
  });
  run.seekUs(50_000);
  const texts = extractTexts(renderRunSvg(run, DEFAULT_OPTIONS));
  const cells = Object.values(logs).flat().join(' ');
  expect(texts.filter((text) => /^[16]$/.test(text)).join(' ')).toContain(cells);
});
