/** Chooses the names in the page's header and in the browser tab. */
import type { Scenario } from '../../../scenario/types';
import type { ActiveLesson } from '../../state/stores/lessonStore';

export interface PageTitles {
  readonly heading: string | undefined;
  readonly tab: string | undefined;
}

export function getPageTitles({ name }: Scenario, lesson: ActiveLesson | null): PageTitles {
  return lesson === null
    ? { heading: name, tab: name }
    : { heading: undefined, tab: lesson.loaded.lesson.title };
}
