/**
 * The parts of the page that load on first use and are fetched ahead once the page has come to rest.
 * A part that fails to load is tried again at the next use; nothing of the run is lost.
 */
import type { App } from '../app';
import { fetchingAhead } from './staleParts';
import { lazyPart } from './lazyPart';

const parts = {
  legend: () => import('../stage/Legend'),
  twin: () => import('../stage/TextTwin'),
  next: () => import('./NextThing'),
  tips: () => import('./Tips'),
  cards: () => import('../acts/cards'),
  panels: () => import('../panels/Panels'),
  timeline: () => import('../timeline/Timeline'),
  term: () => import('../glossary/TermCard'),
  dialogs: () => import('../share/Dialogs'),
  watching: () => import('../library/Watching'),
  time: () => import('../strip/sheet/TimeSheet'),
  link: () => import('../share/linkCodec'),
  trouble: () => import('./TroublePage'),
  present: () => import('../present/Present'),
  lesson: () => import('../lesson/LessonDock'),
  writing: () => import('../writing/WritingDock'),
  compare: () => import('../compare/SideBySide'),
  atRest: () => import('./atRest'),
  export: () => import('../export/ExportSheet'),
  answers: () => import('../answers/AnswersSheet'),
};

/** The lecturer's own window, which is a page of its own. */
export const loadNotes = () => import('../present/notes/NotesPage');

export const ActMenu = lazyPart(async () => (await parts.cards()).ActMenu);
export const NodeToolbar = lazyPart(async () => (await parts.cards()).NodeToolbar);
export const MessageCard = lazyPart(async () => (await parts.cards()).MessageCard);
export const Legend = lazyPart(async () => (await parts.legend()).Legend);
export const TextTwin = lazyPart(async () => (await parts.twin()).TextTwin);
export const NextThing = lazyPart(async () => (await parts.next()).NextThing);
export const Tips = lazyPart(async () => (await parts.tips()).Tips);
export const Timeline = lazyPart(async () => (await parts.timeline()).Timeline);
export const Panels = lazyPart(async () => (await parts.panels()).Panels);
export const Dialogs = lazyPart(async () => (await parts.dialogs()).Dialogs);

export const TermCard = lazyPart(async () => (await parts.term()).TermCard);

export const Watching = lazyPart(async () => (await parts.watching()).Watching);
export const TimeSheet = lazyPart(async () => (await parts.time()).TimeSheet);
export const TroublePage = lazyPart(async () => (await parts.trouble()).TroublePage);

export const PresentBar = lazyPart(async () => (await parts.present()).PresentBar);

export const LessonDock = lazyPart(async () => (await parts.lesson()).LessonDock);

export const LessonShelf = lazyPart(async () => (await parts.lesson()).LessonShelf);

export const WritingDock = lazyPart(async () => (await parts.writing()).WritingDock);

export const YourLessons = lazyPart(async () => (await parts.writing()).YourLessons);

/** Writing a lesson. */
export const loadWriting = parts.writing;

export const SideBySide = lazyPart(async () => (await parts.compare()).SideBySide);

export const PromisesSheet = lazyPart(async () => (await parts.compare()).PromisesSheet);

export const AnswersSheet = lazyPart(async () => (await parts.answers()).AnswersSheet);

export const ExportSheet = lazyPart(async () => (await parts.export()).ExportSheet);

/** Saving charts as pictures. */
export const loadExport = parts.export;

/** Putting clusters beside the run. */
export const loadCompare = parts.compare;

/** Opening a lesson. */
export const loadLessons = parts.lesson;

/** Entering and leaving present mode. */
export const loadPresent = parts.present;

/** Reading and writing links and files: the schema comes with it. */
export const loadLinkCodec = parts.link;

/** Fetches everything else while nothing else is to be done. */
export function prefetchWhenIdle(app: App): void {
  const fetchAll = async (): Promise<void> => {
    await fetchingAhead(Object.values(parts));
    // What did not come is tried with the next page.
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
