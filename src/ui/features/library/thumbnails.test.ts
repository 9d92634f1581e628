/** Tests the data behind the library's first screen, and the moment that each thumbnail shows. */
import i18next from 'i18next';
import { describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../../../algorithms/registry';
import { loadLessonCatalog } from '../../../lessons';
import { getLibraryListing } from '../../../scenario/loadLibraryListings';
import { findHighlightEvent } from '../../../session/findHighlightEvent';
import { loadExampleScenarios } from './loadExampleScenarios';
import { ALGORITHM_AND_WORKLOAD_NAMES, buildLibraryItems } from './libraryItems';
import {
  LESSON_THUMBNAIL_SCENE_TITLES,
  simulateToThumbnailMoment,
} from './simulateToThumbnailMoment';
import { buildThumbnailDrawing } from './buildThumbnailDrawing';

const [examples, lessons] = [await loadExampleScenarios(), await loadLessonCatalog()];
const i18n = i18next.createInstance();
await i18n.init({ lng: 'en' });
const items = buildLibraryItems(examples, lessons, i18n.t);
const essentials = items
  .filter((item) => item.kind === 'scenario')
  .filter((item) => item.isEssential);

describe('library listings', () => {
  it.each([...ALGORITHM_AND_WORKLOAD_NAMES.keys()])(
    'of %s name only scenarios and variants that exist',
    async (owner) => {
      const { essentials: presets = [], variantNames = {} } = getLibraryListing(owner);
      const variants = (await loadAlgorithm(owner))?.variantNames ?? [];
      const ids = examples.map(({ id }) => id);
      expect(presets.filter((preset) => !ids.includes(`${owner}/${preset}`))).toEqual([]);
      expect(Object.keys(variantNames).filter((name) => !variants.includes(name))).toEqual([]);
    },
  );

  it('are optional', () => {
    const example = {
      ...examples[0]!,
      id: 'new/one',
      algorithm: 'new',
      owner: { id: 'new', name: 'New' },
    };
    const item = buildLibraryItems([example], [], i18n.t).find(({ id }) => id === 'new/one');
    expect(item).toMatchObject({ isEssential: false, fields: { names: ['new'] } });
  });
});

describe('thumbnails', () => {
  it('show each essential scenario at its highlight', async () => {
    expect(essentials.length).toBeGreaterThanOrEqual(18);
    expect(essentials.length).toBeLessThanOrEqual(24);
    for (const item of essentials) {
      const run = (await simulateToThumbnailMoment(item, () => true))!;
      expect(findHighlightEvent(run), item.id).toBeGreaterThanOrEqual(0);
      expect(run.playhead.event, item.id).toBe(findHighlightEvent(run) + 1);
    }
  });

  it('have no node labels', async () => {
    const item = essentials.find(({ id }) => id === 'payments/twice')!;
    const { scene } = buildThumbnailDrawing((await simulateToThumbnailMoment(item, () => true))!);
    expect(scene.nodes.length).toBeGreaterThan(3);
    expect(scene.nodes.filter(({ label }) => label !== null)).toEqual([]);
  });

  it('use cover scenes that exist', () => {
    for (const [id, title] of Object.entries(LESSON_THUMBNAIL_SCENE_TITLES))
      expect(
        lessons.find((lesson) => lesson.id === id)?.scenes.map((scene) => scene.title),
      ).toContain(title);
  });

  it('stop computing when they are no longer needed', async () => {
    expect(await simulateToThumbnailMoment(essentials[0]!, () => false)).toBeNull();
  });
});
