/** Tests the data behind the library's first screen, and the moment that each thumbnail shows. */
import i18next from 'i18next';
import { describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../../../../algorithms/registry';
import { getEntryById } from '../../../../scenario/library/algorithmEntries';
import { getLibraryListing } from '../../../../scenario/library/loadLibraryListings';
import { loadScenarioLibrary } from '../../../../scenario/library/scenarioLibrary';
import { findHighlightEvent } from '../../../../session/goals/findHighlightEvent';
import { builtInLessons } from '../../../state/catalog/lessons.precomputed';
import { lessonCovers } from '../../../features/thumbnails/covers.precomputed';
import { exampleScenarios, libraryListings } from '../../../state/catalog/scenarios.precomputed';
import { drawThumbnail } from '../../../features/thumbnails/drawThumbnail';
import {
  ALGORITHM_AND_WORKLOAD_NAMES,
  buildLibraryItems,
} from '../../../state/catalog/libraryItems';
import { simulateScenario } from '../../../features/thumbnails/simulateToThumbnailMoment';

const library = await loadScenarioLibrary();
const simulate = (id: string) => simulateScenario(library.find((entry) => entry.id === id)!);
const i18n = i18next.createInstance();
await i18n.init({ lng: 'en' });
const items = buildLibraryItems(i18n.t);
const essentials = items
  .filter((item) => item.kind === 'scenario')
  .filter((item) => item.isEssential);

describe('library listings', () => {
  it.each([...ALGORITHM_AND_WORKLOAD_NAMES.keys()])(
    'of %s name only scenarios and variants that exist',
    async (owner) => {
      const { essentials: shown = [], aliases = {}, variantNames = {} } = libraryListings[owner]!;
      const presets = [...shown, ...Object.keys(aliases)];
      const folder = getEntryById(owner).algorithm;
      const variants = (await loadAlgorithm(folder))?.variantNames ?? [];
      const ids = exampleScenarios.map(({ id }) => id);
      expect(presets.filter((preset) => !ids.includes(`${folder}/${preset}`))).toEqual([]);
      expect(Object.keys(variantNames).filter((name) => !variants.includes(name))).toEqual([]);
    },
  );

  it('are optional', () => {
    expect(getLibraryListing('new')).toEqual({});
  });
});

it('lists a scenario under the menu entry that it matches', () => {
  const getOwner = (id: string) => exampleScenarios.find((one) => one.id === id)?.owner.name;
  expect(getOwner('chubby/voting-election')).toBe('Chubby voting');
  expect(getOwner('chubby/typical')).toBe('Chubby lock service');
  expect(getOwner('ring/descending')).toBe('Ring');
});

it('lists scenarios that survive being written as JSON', () => {
  expect(JSON.parse(JSON.stringify(exampleScenarios))).toEqual(exampleScenarios);
});

describe('thumbnails', () => {
  it('show each essential scenario at its highlight', async () => {
    expect(essentials.length).toBeGreaterThanOrEqual(18);
    expect(essentials.length).toBeLessThanOrEqual(24);
    for (const item of essentials) {
      const run = await simulate(item.id);
      expect(findHighlightEvent(run), item.id).toBeGreaterThanOrEqual(0);
      expect(run.playhead.event, item.id).toBe(findHighlightEvent(run) + 1);
    }
  });

  it('have nodes, but no text, tab stop or hidden element', async () => {
    const json = JSON.stringify(drawThumbnail(await simulate('payments/twice')));
    expect(json.match(/"class":"node[ "]/g)?.length).toBeGreaterThan(3);
    expect(json).not.toMatch(/"(text|tabindex|role|display)"/);
  });

  it('exist for every lesson', () => {
    expect(Object.keys(lessonCovers).sort()).toEqual(builtInLessons.map(({ id }) => id).sort());
  });
});
