/**
 * Converts figures of every library scenario, so that a painter cannot start to draw something that
 * PowerPoint would lose or show only as a picture.
 *
 * @module-tag full
 */
import type { Element } from 'domhandler';
import { findAll, textContent } from 'domutils';
import { beforeAll, expect, it } from 'vitest';
import { initialPageTexts } from '../../../i18n/en/initialPage';
import { initTranslations } from '../../../i18n/initTranslations';
import { unwrap } from '../../../lessons/testing/loadTestLesson';
import { narrationTexts } from '../../../narration/narrationTexts';
import { loadProperties } from '../../../properties/registry';
import { loadScenarioFile } from '../../../scenario/loadScenario';
import { loadScenarioLibrary } from '../../../scenario/library/scenarioLibrary';
import { createSession } from '../../../session/createSession';
import { createExportTextFormatter } from '../../exportTextFormatter';
import { drawPanels } from '../../storyboard/drawStoryboard';
import { planRunStoryboards } from '../../storyboard/storyboardImage';
import { drawStepPictures, toPicture } from '../slidePictures';
import type { SlidePicture } from '../slideTypes';
import { readSvgShapes } from './readSvgShapes';
import { writeGroup } from './writeShapes';
import { findTags, parseXml } from './xmlTree';

beforeAll(() => initTranslations(initialPageTexts, narrationTexts));

const listTexts = (elements: readonly Element[]): string[] =>
  elements.flatMap((one) => textContent(one).replaceAll(/\s+/g, ' ').trim() || []).sort();

function countOutlines({ name, attribs }: Element): number {
  if (name === 'path') return attribs['d']?.match(/m[^a-z]*[achlqv]/gi)?.length ?? 0;
  if (name === 'rect') return Number(Number(attribs['width']) * Number(attribs['height']) > 0);
  return Number(name === 'circle' || name === 'line');
}

function expectCompleteFigure(picture: SlidePicture): void {
  const drawing = findTags(parseXml(picture.svg), 'g')[0]!;
  const group = writeGroup({ kind: 'group', name: '', children: readSvgShapes(picture) });
  const count = (...tags: string[]): number => tags.flatMap((tag) => findTags(group, tag)).length;
  const findClass = (name: string): Element[] =>
    findAll(({ attribs }) => attribs['class']?.split(' ').includes(name) === true, [drawing]);

  const texts = findTags(drawing, 'text').filter(({ attribs }) => attribs['fill'] !== 'none');
  expect(listTexts(findTags(group, 'a:p'))).toEqual(listTexts(texts));
  const textBoxes = findTags(group, 'p:cNvSpPr').filter(({ attribs }) => attribs['txBox']);
  expect(count('a:prstGeom', 'a:path', 'a:headEnd', 'a:tailEnd') - textBoxes.length).toBe(
    findAll(() => true, [drawing]).reduce((sum, one) => sum + countOutlines(one), 0),
  );

  const labeled = findTags(group, 'p:sp').filter(
    (one) => !findTags(one, 'p:cNvSpPr')[0]!.attribs['txBox'],
  );
  expect(listTexts(labeled)).toEqual(
    expect.arrayContaining(listTexts(['node-id', 'pill-word', 'cell-term'].flatMap(findClass))),
  );
  // A lost message ends in a cross, and one that has just left can have a head without length. Any other is one shape.
  const heads = findClass('fig-head').filter(({ attribs }) => /^M-1 0L-(?!1 )/.test(attribs['d']!));
  const shafts = findTags(group, 'p:cNvPr').filter(({ attribs }) => attribs['name'] === 'Shaft');
  expect(shafts).toHaveLength(findClass('fig-head').length - heads.length);
  const values = findAll(() => true, [group]).flatMap(({ attribs }) => Object.values(attribs));
  expect(values.filter((value) => /NaN|Infinity|undefined/.test(value))).toEqual([]);
}

/** Storyboards take longer, and use the same painters. These have a partition, a trail, votes, tiny arrows and cards. */
const WITH_STORYBOARD = new Set([
  'bully/two-leaders',
  'ring/tanenbaum',
  'raft/figure-8-d',
  'floodmax/grid',
  'zookeeper/typical',
]);

it.each(await loadScenarioLibrary())('converts the figures of $id completely', async (entry) => {
  const { scenario } = unwrap(entry.load());
  const { algorithm } = unwrap(await loadScenarioFile(JSON.stringify(scenario)));
  await loadProperties(algorithm);
  const run = createSession(scenario, algorithm);
  const stage = { messages: 'focus', positions: {} } as const;
  const atMs = scenario.commands?.[0]?.atMs;
  const us = typeof atMs === 'number' ? 1000 * atMs : 0;
  run.seekUs(us);
  run.seekEvent(run.playhead.event + 12);
  const pictured = { run, formatter: createExportTextFormatter(run), stage };
  for (const picture of drawStepPictures(pictured, '', true, {})) expectCompleteFigure(picture);
  if (!WITH_STORYBOARD.has(entry.id)) return;
  const { source, storyboards } = planRunStoryboards(run, stage, { fromUs: us, toUs: us });
  for (const { drawing, frame } of drawPanels(source, storyboards[0]!))
    expectCompleteFigure(toPicture(drawing, frame));
});
