/** Restores presentation mode, the lesson and the presenter's notes after a page reload. */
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
    /**
     * The full lesson document, because a lesson opened from a file is not stored anywhere else.
     */
    readonly text: string;
    readonly id: string;
    readonly at: number;
    readonly tried: Tried;
  } | null;
}

let isNoting = false;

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

/**
 * Until the scene opens, the page shows the previous run, which could give away the answer to a
 * question.
 */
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

/** False if the user navigated to a new URL in this tab, in which case nothing is restored. */
function isSamePage(): boolean {
  const [entry] = performance.getEntriesByType('navigation');
  return entry instanceof PerformanceNavigationTiming && entry.type !== 'navigate';
}

/** Resolves when the page is ready to be shown. */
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
