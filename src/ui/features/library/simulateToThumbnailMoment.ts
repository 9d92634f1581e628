/** Simulates a library item up to the moment that its thumbnail shows, in slices that keep the page responsive. */
import type { LessonCatalogEntry, LessonScene } from '../../../lessons';
import { loadLessonSceneScenario, seekSessionToPosition, startSceneDryRun } from '../../../lessons';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { hasRounds } from '../../../narration/rounds';
import { loadProperties } from '../../../properties/registry';
import type { Result } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import { findHighlightEvent } from '../../../session/findHighlightEvent';
import type { Session } from '../../../session/types';
import { runInTimeSlices } from '../../lib/timeSlicing';
import type { ExampleScenario } from './loadExampleScenarios';
import type { RunnableLibraryItem } from './libraryItems';

const EVENTS_PER_STEP = 50;
/**
 * The maximum number of events to simulate for a thumbnail, in case the moment that it should show
 * never occurs.
 */
const MAX_EVENTS = 50_000;

/**
 * Maps a lesson ID to the title of the scene to show in the lesson's thumbnail. Unlisted lessons
 * show their first scene.
 */
export const LESSON_THUMBNAIL_SCENE_TITLES: { readonly [lesson: string]: string } = {
  'course/1-start-here': 'A partition: two against three',
  'course/2-leases-and-clocks': 'A clock that runs at half speed',
  'course/6-consensus-consistency-availability': 'A partition: choosing availability',
  'course/7-why-every-rule-matters': 'Count each voter once',
  raft: 'Split vote',
  paxos: 'Dueling proposers',
  chubby: 'A partitioned primary',
  etcd: 'Stale leader after a pause',
  kubernetes: 'Leader crash',
  zookeeper: 'Partitioned leader',
};

function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.problems[0]?.problem);
  return result.value;
}

/**
 * Advances time without reaching the next event, so that messages that were just sent are drawn
 * apart from their sender.
 */
function advanceBeforeNextEvent(session: Session): void {
  const { event, us } = session.playhead;
  const wantedUs = us + Math.round(session.delayUs.mean / 2);
  session.computeTo(wantedUs, EVENTS_PER_STEP);
  const nextUs = event < session.trace.length ? session.trace.timeUs(event) : Infinity;
  const targetUs = Math.min(wantedUs, nextUs - 1);
  if (targetUs > us) session.seekUs(targetUs);
}

/**
 * Simulates a scenario up to its most important moment or, if it defines none, until its first
 * leader is established. An exercise stays in its first round, so that its answer is not shown.
 */
async function runToHighlight(example: ExampleScenario, isNeeded: () => boolean) {
  const { scenario, algorithm } = unwrap(example.load());
  const point = scenario.point ?? { when: 'seated' };
  await loadProperties(algorithm);
  const session = createSession({ ...scenario, point }, algorithm);
  if (hasRounds(session)) {
    session.seekUs(0);
    return session;
  }
  const step = (): boolean =>
    session.computeTo(Number.MAX_SAFE_INTEGER, EVENTS_PER_STEP) ||
    findHighlightEvent(session) >= 0 ||
    session.trace.length >= MAX_EVENTS;
  if (!(await runInTimeSlices(step, isNeeded))) return null;
  session.seekEvent(findHighlightEvent(session) + 1);
  return session;
}

/**
 * Simulates a lesson scene to its end, or only to its start if the scene waits for the learner to
 * act.
 */
async function runScene(scene: LessonScene, isNeeded: () => boolean) {
  const { scenario, algorithm } = unwrap(await loadLessonSceneScenario(scene.scenario, 'link'));
  await loadProperties(algorithm);
  const session = createSession(scenario, algorithm);
  const dryRun = startSceneDryRun({ scene, scenario, algorithm }, session);
  const step = (): boolean =>
    (scene.task !== undefined && dryRun.from !== null) || dryRun.advance(EVENTS_PER_STEP);
  if (!(await runInTimeSlices(step, isNeeded))) return null;
  seekSessionToPosition(session, dryRun.until ?? dryRun.from ?? session.playhead);
  return session;
}

function getCoverScene({ id, scenes }: LessonCatalogEntry): LessonScene {
  return (
    scenes.find(({ title }) => title === getOwnProperty(LESSON_THUMBNAIL_SCENE_TITLES, id)) ??
    scenes[0]!
  );
}

/**
 * Simulates a library item up to the moment that its thumbnail shows. Resolves to null if
 * `isNeeded` returns false first.
 */
export async function simulateToThumbnailMoment(
  item: RunnableLibraryItem,
  isNeeded: () => boolean,
): Promise<Session | null> {
  const session = await (item.kind === 'scenario'
    ? runToHighlight(item.example, isNeeded)
    : runScene(item.kind === 'scene' ? item.scene : getCoverScene(item.lesson), isNeeded));
  if (session !== null) advanceBeforeNextEvent(session);
  return session;
}
