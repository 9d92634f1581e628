/**
 * Components that load on first use and are prefetched once the page is idle. A failed load is
 * retried on the next use and does not affect the run.
 */
import type { App } from '../state/context/app';
import { loadLinkCodec } from '../state/persistence/opening';
import { loadWriting } from '../features/lesson-editor/openEditor';
import { loadCompare } from '../features/compare/comparing';
import { lazyPart } from '../components/lazyPart';
import { loadLessons } from '../features/lesson/learning';
import { loadPresent } from '../features/present/presenting';
import { fetchingAhead } from '../lib/staleParts';
import { loadTimeSheet } from '../features/playback/Transport';
import { loadActMenu } from '../features/stage/Stage';

const parts = {
  menu: loadActMenu,
  panels: () => import('../features/inspector/Panels'),
  timeline: () => import('../features/timeline/Timeline'),
  dialogs: () => import('./Dialogs'),
  time: loadTimeSheet,
  link: loadLinkCodec,
  present: loadPresent,
  lesson: loadLessons,
  writing: loadWriting,
  compare: loadCompare,
  atRest: () => import('./atRest'),
  export: () => import('../features/export/ExportSheet'),
  charts: () => import('../features/export/charts'),
  answers: () => import('../features/grading/AnswersSheet'),
};

/** The speaker notes window is a separate page. */
export const loadNotes = () => import('../features/present/NotesPage');

export const Timeline = lazyPart(async () => (await parts.timeline()).Timeline);
export const Panels = lazyPart(async () => (await parts.panels()).Panels);
export const Dialogs = lazyPart(async () => (await parts.dialogs()).Dialogs);
export const PresentBar = lazyPart(async () => (await parts.present()).PresentBar);
export const LessonDock = lazyPart(async () => (await parts.lesson()).LessonDock);
export const WritingDock = lazyPart(async () => (await parts.writing()).WritingDock);
export const SideBySide = lazyPart(async () => (await parts.compare()).SideBySide);
export const PromisesSheet = lazyPart(async () => (await parts.compare()).PromisesSheet);
export const AnswersSheet = lazyPart(async () => (await parts.answers()).AnswersSheet);
export const ExportSheet = lazyPart(async () => (await parts.export()).ExportSheet);

/** Prefetches all lazy modules when the browser is idle. */
export function prefetchWhenIdle(app: App): void {
  const fetchAll = async (): Promise<void> => {
    await fetchingAhead(Object.values(parts));
    // If this fails, the next page load tries again.
    const last = await parts.atRest().catch(() => null);
    await last?.restWith(app);
  };
  const begin = (): void => void fetchAll();
  const wait = (): void => {
    if ('requestIdleCallback' in window) window.requestIdleCallback(begin, { timeout: 5000 });
    else setTimeout(begin, 2000);
  };
  setTimeout(wait, 1500);
}
