/** Decides what the Slides dialog exports: the requested lesson, the lesson that plays, or else the run. */
import { LECTURES, loadLectureScenes } from '../../../lessons/lectures';
import { RECOMMENDED_MAX_LINK_LENGTH } from '../../../scenario/limits';
import { formatRoute, parseRoute } from '../../lib/route';
import type { SlidesRequest } from '../../state/actions/openLessonSlides';
import type { App } from '../../state/context/appContext';
import { getComparison } from '../../state/context/currentMode';
import { isLessonMode } from '../../state/modes/modeTransitions';
import { getStageViewSettings } from '../export/getStageViewSettings';
import type { LessonSource } from './buildLessonDeck';
import type { RunSource } from './buildRunDeck';

export type SlideSource = RunSource | LessonSource;

/** What has no slides. */
export type Refusal = 'homework' | 'comparison';

/** A lesson's file may be missing on the course site, and practice opens another variant. */
function findLessonFragment({ mode }: App): string | null {
  const now = mode.getState();
  if (!isLessonMode(now) || now.url === null) return null;
  const route = parseRoute(new URL(now.url, window.location.href));
  const fragment = formatRoute(route);
  const isPortable = ['lesson', 'lecture', 'lessonLink'].includes(route.kind);
  return isPortable && fragment.length <= RECOMMENDED_MAX_LINK_LENGTH ? fragment : null;
}

export async function findSlideSource(
  app: App,
  request: SlidesRequest | null,
): Promise<SlideSource | Refusal> {
  if (request !== null && 'lectureId' in request) {
    const { lectureId } = request;
    const lesson = await loadLectureScenes(LECTURES.find(({ id }) => id === lectureId)!);
    return { lesson, fragment: formatRoute({ kind: 'lecture', id: lectureId }) };
  }
  const { findGradableLesson } = app.guide.getState();
  if (request !== null || findGradableLesson !== undefined) {
    const lesson = request?.lesson ?? findGradableLesson?.();
    if (lesson === undefined || lesson.lesson.mode === 'homework') return 'homework';
    return { lesson, fragment: request === null ? findLessonFragment(app) : null };
  }
  if (getComparison(app) !== null) return 'comparison';
  const { scenario } = app.runAccess.content(false);
  const { algorithm, playhead } = app.session;
  return { scenario, algorithm, stage: getStageViewSettings(app), playhead };
}
