/** Checks which grid each activity gets at each size, and what goes with it. */
import { expect, it } from 'vitest';
import { classifyPageSize } from '../../lib/pageWidth';
import type { PageLayout, PageState } from './choosePageLayout';
import { choosePageLayout } from './choosePageLayout';

const SCREENS = [
  [320, 568],
  [390, 844],
  [844, 390],
  [800, 1100],
  [1366, 768],
] as const;

type Given = Partial<Omit<PageState, 'size'>>;

function choose(given: Given, width: number, height: number): PageLayout {
  const plain = { panel: null, scene: null, isPresenting: false, isBranch: false };
  const size = classifyPageSize(width, height);
  return choosePageLayout({ activity: 'run', ...plain, ...given, size });
}

/** Lists one part of the layout on a small phone, a phone, a phone in landscape, a tablet and a laptop. */
const list = (part: keyof PageLayout, given: Given): string =>
  SCREENS.map(([width, height]) => choose(given, width, height)[part]).join(' ');

const LESSON = { activity: 'lesson', panel: 'lesson', scene: { kind: 'question' } } as const;
const EXPLORED = { ...LESSON, activity: 'explore' } as const;
const SLIDE = { panel: 'lesson', isPresenting: true } as const;

it.each<[Given, string]>([
  [{}, 'run run run run run'],
  [{ activity: 'error', isPresenting: true }, 'run run run run run'],
  [{ ...LESSON, activity: 'comparison' }, 'comparison comparison comparison comparison comparison'],
  [{ panel: 'details' }, 'details-phone details-phone details details details'],
  [{ panel: 'steps' }, 'steps-phone steps-phone steps-short steps steps'],
  [{ panel: 'quiz' }, 'quiz-phone quiz-phone quiz quiz quiz'],
  [{ panel: 'form' }, 'form-phone form-phone form form form'],
  [LESSON, 'lesson-phone lesson-phone lesson-short lesson lesson'],
  [
    { ...LESSON, scene: { kind: 'end', fillsPage: true } },
    'lesson-page lesson-page lesson-page lesson-page lesson-page',
  ],
  [EXPLORED, 'run run explore explore explore'],
  [
    { ...EXPLORED, panel: 'steps' },
    'steps-phone steps-phone steps-short explore-steps explore-steps',
  ],
  [{ ...EXPLORED, panel: 'form' }, 'form-phone form-phone form form form'],
  [{ isPresenting: true }, 'present present present present present'],
  [
    { ...SLIDE, scene: { kind: 'brief-slide' } },
    'present-phone present-phone present-panel present-brief present-brief',
  ],
  [
    { ...SLIDE, scene: { kind: 'rules-slide' } },
    'present-text present-text present-text present-rules present-rules',
  ],
  [
    { ...SLIDE, scene: { kind: 'text-slide' } },
    'present-text present-text present-text present-text present-text',
  ],
  [
    { ...SLIDE, activity: 'comparison', scene: { kind: 'text-slide' } },
    'present-text present-text present-text present-text present-text',
  ],
  [
    { ...SLIDE, panel: 'steps', scene: { kind: 'text-slide' } },
    'present-phone present-phone present-steps present-steps present-steps',
  ],
])('chooses the grids of %j', (given, grids) => expect(list('grid', given)).toBe(grids));

it('names the size class, in which a narrow window is a phone in either orientation', () => {
  expect(list('size', {})).toBe('phone phone short large large');
  expect(choose({}, 568, 320).size).toBe('phone');
});

it('gives up the navigation where its room is needed', () => {
  expect(list('navigation', {})).toBe('bottom bottom left top top');
  expect(list('navigation', { panel: 'details' })).toBe('none bottom left top top');
  expect(list('navigation', { isBranch: true })).toBe('none none left top top');
  expect(list('navigation', LESSON)).toBe('none none none top top');
  expect(list('navigation', { isPresenting: true })).toBe('none none none none none');
});

it('shrinks the top bar where height is scarce', () => {
  expect(list('topBar', {})).toBe('shared row shared row row');
  expect(list('topBar', { isBranch: true })).toBe('buttons row buttons row row');
  expect(list('topBar', { activity: 'list' })).toBe('row row row row row');
  expect(list('topBar', { activity: 'comparison' })).toBe('buttons buttons buttons row row');
  expect(list('topBar', EXPLORED)).toBe('menu menu menu row row');
  expect(list('topBar', LESSON)).toBe('heading heading heading row row');
});

it('keeps notices away from the cluster view', () => {
  expect(list('notices', {})).toBe('leader-bar leader-bar top top top');
  expect(list('notices', { panel: 'details' })).toBe('leader-bar leader-bar panel top panel');
  expect(list('notices', { panel: 'steps' })).toBe('top top panel top top');
  expect(list('notices', LESSON)).toBe('top top top top top');
});

it('drops an unused caption only from a small lesson', () => {
  expect(list('hasCaption', LESSON)).toBe('false false false true true');
  const captioned = { ...LESSON, scene: { kind: 'answer', hasCaption: true } } as const;
  expect(list('hasCaption', captioned)).toBe('true true true true true');
});

it('places a lesson side by side only in landscape', () => {
  expect(choose(LESSON, 568, 320).grid).toBe('lesson-short');
  expect(choose(LESSON, 320, 454).grid).toBe('lesson-phone');
});
