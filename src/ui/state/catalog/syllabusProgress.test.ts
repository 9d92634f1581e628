/** Tests that the syllabus has all built-in material, and what it offers next. */
import { afterAll, expect, it } from 'vitest';
import { ASSIGNMENT_IDS } from '../../../assignments/assignmentCatalog';
import { formatShortLink, parseShortLink } from '../../../scenario/links/shortLinks';
import { installFakeBrowser } from '../../lib/testing/fakeBrowser';
import { markCompleted } from './achievements';
import { markAsLatest } from '../stores/latestActivity';
import { lessonProgressStore } from '../stores/lessonProgress';
import { builtInLessons, practiceTopics } from './lessons.precomputed';
import { exampleScenarios } from './scenarios.precomputed';
import { story } from './syllabus.precomputed';
import {
  findActivityToContinue,
  findLessonToContinue,
  findOpenScene,
  findPuzzlesAfter,
  listNextActivities,
  topics,
} from './syllabusProgress';

installFakeBrowser();
const before = lessonProgressStore.getState();
afterAll(() => lessonProgressStore.setState(before));

const activities = topics.flatMap((topic) => topic.activities);
const finish = (id: string) => ({ id, at: 4, of: 4 });

it('lists every lesson, practice topic, textbook exercise and assignment once', () => {
  const expected = [
    ...builtInLessons.map(({ id }) => `lesson ${id}`),
    ...practiceTopics.map(({ id }) => `practice ${id}`),
    ...exampleScenarios.filter(({ citation }) => citation).map(({ id }) => `scenario ${id}`),
    ...ASSIGNMENT_IDS.map((id) => `assignment ${id}`),
  ];
  expect([story, ...activities].map(({ kind, id }) => `${kind} ${id}`).sort()).toEqual(
    expected.sort(),
  );
});

it('gives each activity a short link that leads back to it', () => {
  for (const { kind, id } of activities)
    for (const written of [id, `${encodeURIComponent(id)}&from=mail`])
      expect(parseShortLink(formatShortLink(kind, written))).toEqual({ kind, id });
});

it('continues with the lesson that was left unfinished, or else the first incomplete one', () => {
  const continueWith = (places: typeof before.places) => {
    lessonProgressStore.setState({ places });
    return findLessonToContinue()?.id;
  };
  expect(continueWith([])).toBe('course/1-start-here');
  expect(continueWith([finish('course/1-start-here'), finish('franklin')])).toBe('bully');
  expect(continueWith([{ id: 'paxos', at: 1, of: 5 }, finish('ring')])).toBe('paxos');
  expect(continueWith(topics.map(({ lesson }) => finish(lesson.id)))).toBeUndefined();
});

it('starts a newcomer with the ten-minute story, and then with unit 1', () => {
  const continueWith = (...places: typeof before.places) => {
    lessonProgressStore.setState({ places });
    return findActivityToContinue()?.id;
  };
  expect(story.minutes).toBe(10);
  expect(continueWith()).toBe('course/story');
  expect(continueWith({ id: story.id, at: 3, of: story.steps })).toBe('course/story');
  expect(continueWith(finish(story.id))).toBe('course/1-start-here');
  expect(continueWith({ id: 'paxos', at: 1, of: 5 })).toBe('paxos');
});

it('offers the rest of the topic and the next incomplete lesson, also after the last lesson', () => {
  lessonProgressStore.setState({ places: [finish('course/1-start-here'), finish('franklin')] });
  const listNext = (material: Parameters<typeof listNextActivities>[0]) =>
    listNextActivities(material).map(({ kind, id }) => `${kind} ${id}`);
  expect(listNext({ kind: 'lesson', id: 'ring' })).toEqual([
    'practice ring-chang-roberts',
    'scenario ring/coulouris',
    'assignment ring',
    'lesson successor-watch',
  ]);
  expect(listNext({ kind: 'practice', id: 'ring-list' })[0]).toBe('scenario ring/coulouris');
  expect(listNext({ kind: 'lesson', id: 'wireless' }).at(-1)).toBe('lesson bully');
});

it('goes on from the latest activity, whatever was left unfinished before it', () => {
  lessonProgressStore.setState({ places: [{ id: 'paxos', at: 1, of: 5 }, finish('bully')] });
  expect(findActivityToContinue()).toMatchObject({ kind: 'practice', id: 'bully' });
  for (const latest of [
    { kind: 'assignment', id: 'ring' },
    { kind: 'lesson', id: 'paxos' },
  ] as const) {
    markAsLatest(latest);
    expect(findActivityToContinue()).toMatchObject(latest);
  }
});

it('returns to a lesson that was left midway once its practice is complete', () => {
  const { lesson, activities: own } = topics.find((topic) =>
    topic.activities.some(({ kind, id }) => kind === 'practice' && id === 'raft-log'),
  )!;
  lessonProgressStore.setState({ places: [{ id: lesson.id, at: 17, of: 30 }] });
  markAsLatest(own[1]!);
  expect(findActivityToContinue()).toBe(own[1]);
  markCompleted(own[1]!);
  expect(findActivityToContinue()).toBe(own[0]);
});

it('does not offer to continue a finished lesson in which a scene was revisited', () => {
  const lesson = { kind: 'lesson', id: 'bully' } as const;
  const places = [{ id: 'bully', at: 3, of: 16, tried: {} }];
  lessonProgressStore.setState({ places });
  markAsLatest(lesson);
  expect(findActivityToContinue()).toMatchObject(lesson);
  markCompleted(lesson);
  expect(findActivityToContinue()).toMatchObject({ kind: 'practice', id: 'bully' });
  expect(findOpenScene(lesson)).toBeUndefined();
});

it('offers the puzzles after the Raft lesson, but not after its practice or another lesson', () => {
  expect(findPuzzlesAfter({ kind: 'lesson', id: 'raft' })?.title).toBe('Be the network');
  expect(findPuzzlesAfter({ kind: 'practice', id: 'raft' })).toBeUndefined();
  expect(findPuzzlesAfter({ kind: 'lesson', id: 'bully' })).toBeUndefined();
});
