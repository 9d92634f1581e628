/** A page that was loaded anew in the middle of a lecture goes on with it: the mode, the lesson, the notes. */
import { readLessonText } from '../../../lessons';
import { pageStore } from '../../state/stores/pageStore';
import type { App } from '../../state/context/app';
import { openLesson } from '../lesson/conductor';
import type { Tried } from '../../state/stores/places';
import { notePresenting, recallPresenting } from '../../lib/storage';
import type { Sharing } from './shareNotes';
import { shareNotes, sharingNow } from './shareNotes';
import { fillAtNextPress } from './screen';

interface Left {
  readonly present: boolean;
  readonly sharing: Sharing | null;
  readonly lesson: {
    /** The whole document: a file that was opened is nowhere else. */
    readonly text: string;
    readonly id: string;
    readonly at: number;
    readonly tried: Tried;
  } | null;
}

let isNoting = false;

/** Notes what is presented whenever the page goes, from now on. */
export function noteWhenLeaving({ stores }: App): void {
  if (isNoting) return;
  isNoting = true;
  window.addEventListener('pagehide', () => {
    const { present } = pageStore.getState();
    const sharing = sharingNow();
    const { standing } = stores.lesson.getState();
    const lesson = standing && {
      id: standing.id,
      at: standing.at,
      tried: standing.tried,
      text: JSON.stringify(standing.loaded.lesson),
    };
    const left: Left = { present, sharing, lesson };
    notePresenting(present || sharing !== null ? JSON.stringify(left) : null);
  });
}

/** Until the scene is there, the page shows where it stood: perhaps what has been asked. */
function opened({ stores }: App): Promise<void> {
  const isThere = (): boolean => stores.lesson.getState().standing?.phase !== 'opens';
  if (isThere()) return Promise.resolve();
  return new Promise((resolve) => {
    const stop = stores.lesson.subscribe(() => {
      if (!isThere()) return;
      stop();
      resolve();
    });
  });
}

/** False if another address was opened in this tab: then something else is wanted. */
function isSamePage(): boolean {
  const [entry] = performance.getEntriesByType('navigation');
  return entry instanceof PerformanceNavigationTiming && entry.type !== 'navigate';
}

/** Ends when the page can be shown. */
export async function presentAgain(app: App): Promise<void> {
  const text = recallPresenting();
  notePresenting(null);
  if (text === null || !isSamePage()) return;
  noteWhenLeaving(app);
  const { present, sharing, lesson } = JSON.parse(text) as Left;
  if (lesson !== null) {
    const read = await readLessonText(lesson.text);
    if (read.ok) {
      openLesson(app, read.value, lesson.id, lesson.at, lesson.tried);
      await opened(app);
    }
  }
  if (sharing !== null) shareNotes(app, sharing);
  if (!present) return;
  pageStore.setState({ present });
  fillAtNextPress();
}
