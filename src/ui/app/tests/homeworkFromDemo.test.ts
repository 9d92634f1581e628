/**
 * Turns random demos into homework with a suggested question, as the editor does, and then tries all that a
 * student can reach before submitting. Nothing may show the run beyond the question's picture.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { anchorComment } from '../../../comments/anchorComment';
import { listStops } from '../../../comments/listStops';
import { getPlacedComments } from '../../../comments/placeComments';
import type { Command } from '../../../engine/protocol';
import { initTranslations } from '../../../i18n/initTranslations';
import type { Lesson } from '../../../lessons';
import { computeCorrectResponse, finishSceneDryRun, readLesson } from '../../../lessons';
import { encodeLessonLink } from '../../../lessons/lessonLinkEncoding';
import { createStudentsCopy } from '../../../lessons/studentsCopy';
import { getOpeningText } from '../../../lessons/sceneTexts';
import { unescapeMarkup } from '../../../lessons/splitBoldText';
import { unwrap } from '../../../lessons/testing/loadTestLesson';
import { RandomStream } from '../../../lib/seededRandomStream';
import { narrationTexts } from '../../../narration/narrationTexts';
import { listSteps } from '../../../narration/steps/stepList';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import type { Playhead } from '../../../session/types';
import {
  exploreScene,
  goToLessonScene,
  goToPreviousScene,
} from '../../features/lesson/control/lessonController';
import { openLessonInstance } from '../../features/lesson/control/openLessonInstance';
import { isRunWithheld } from '../../features/lesson/control/sceneDisplayRules';
import { getPageAction } from '../../state/actions/pageActions';
import { loadAlgorithmWithProperties } from '../../state/persistence/loadAlgorithm';
import { getLessonStore } from '../../state/stores/lessonStore';
import { createRunLink, installFakeSite, openTab, settle } from '../testing/appInFakeBrowser';

installFakeSite({});
initTranslations({}, narrationTexts);

const DEMO_COUNT = 12;
const IDS = ['3', '7', '12', '25', '42'];

const pick = <T>(random: RandomStream, from: readonly T[]): T =>
  from[random.between(0, from.length - 1)]!;

async function finish<T>(work: T): Promise<Awaited<T>> {
  await settle();
  const result = await work;
  await settle();
  return result;
}

/** Every third demo is an exercise, in which many events share an instant. */
function drawRun(random: RandomStream, number: number): Scenario {
  const ids = IDS.slice(random.between(0, 2));
  const nodes = ids.map((id) => ({ id, priority: Number(id) }));
  if (number % 3 === 2) {
    const commands: Command[] = [{ atMs: 0, do: 'timeout', node: pick(random, ids.slice(0, -1)) }];
    return {
      v: 2,
      algorithm: pick(random, ['bully', 'ring']),
      nodes,
      timing: 'textbook',
      commands,
    };
  }
  const halves = [ids.slice(0, -2), ids.slice(-2)];
  const commands: Command[] = [
    { atMs: random.between(200, 900), do: 'crash', node: '42' },
    pick<Command>(random, [
      { atMs: 3000, do: 'restart', node: '42' },
      { atMs: 3000, do: 'crash', node: '25' },
      { atMs: 3000, do: 'partition', groups: halves },
    ]),
  ];
  const algorithm = pick(random, ['bully', 'raft']);
  return { v: 2, algorithm, nodes, seed: String(number), initial: { leader: '42' }, commands };
}

/** Returns a demo with comments at random steps, and the event count after which each text is told. */
async function drawDemo(random: RandomStream, number: number) {
  let demo = drawRun(random, number);
  const algorithm = (await loadAlgorithmWithProperties(demo.algorithm))!;
  const plain = createSession(demo, algorithm);
  const ends = listStops(plain).stops.flatMap(({ step }) => step?.until ?? []);
  for (const until of new Set([pick(random, ends), pick(random, ends), ends.at(-1)!])) {
    const run = createSession(demo, algorithm);
    listStops(run);
    demo = { ...demo, ...anchorComment(run, until - 1, `Remark ${until}: **s** {{a}}`) };
  }
  const comments = demo.comments!.map((one, at) => ({ ...one, title: `Heading ${at}!` }));
  demo = { ...demo, comments, name: 'Week 3', about: 'The story of who wins.' };
  const told = getPlacedComments(createSession(demo, algorithm)).flatMap(({ comment, until }) =>
    [comment.say, comment.title].map((text) => ({ text, until })),
  );
  return { demo, told };
}

/** Returns the students' homework, the position of its question, and the texts that come after it. */
async function writeHomework(number: number, keepsAll = false) {
  const random = new RandomStream(`demo ${number}`);
  const { demo, told } = await drawDemo(random, number);
  const tab = await openTab(await createRunLink(demo));
  expect(tab.app.session.scenario.name).toBe(demo.name);
  // The editor's modules need a window.
  const [{ draftStore }, { buildLessonDocument }, { chooseScene }, offering, actions, reviewing] =
    await Promise.all([
      import('../../features/lesson-editor/drafts/draftStoreInstance'),
      import('../../features/lesson-editor/drafts/buildLesson'),
      import('../../features/lesson-editor/scene-form/openSceneOnStage'),
      import('../../features/lesson-editor/scene-form/exerciseOffers'),
      import('../../features/lesson-editor/scene-form/exerciseActions'),
      import('../../features/lesson-editor/drafts/answerReview'),
    ]);
  const getDraft = () => draftStore.store.getState().draft;
  const acceptReview = async (): Promise<void> => {
    const review = reviewing.answerReviewStore.getState();
    if (review === null) return;
    const listed = [...review.scenes.map(({ scene }) => scene.key), ...review.texts];
    await finish(reviewing.finishReview(review, new Set(keepsAll ? [] : listed)));
  };
  draftStore.begin();
  await finish(getPageAction('toLesson').go(tab.app, ''));
  const { scenes } = getDraft();
  // Half of the authors make it homework before they add the question.
  if (number % 2 === 1) {
    await finish(reviewing.handOutAsHomework());
    await acceptReview();
  }
  const at = random.between(0, Math.floor((scenes.length - 2) / 2));
  await finish(chooseScene(tab.app, scenes[at]!.key));
  const picture = tab.app.session.playhead;
  const offers = (await finish(offering.offerAfterStep(getDraft(), scenes[at]!)))!;
  const { ask, until } = pick(random, random.between(0, 2) ? offers.choices : offers.computed);
  await finish(actions.addExercise(tab.app, offers, { ask, ...(until && { until }) }));
  const asked = getDraft();
  if (asked.mode !== 'homework') await finish(reviewing.handOutAsHomework());
  await acceptReview();
  const homework = createStudentsCopy(await finish(buildLessonDocument(getDraft())));
  const listTexts = (some: typeof scenes) =>
    some.flatMap(({ title, caption = '' }) => [title, caption]);
  const earlier = listTexts(scenes.slice(0, at + 1)).join('\n');
  const secrets = [
    demo.about!,
    ...told.flatMap(({ text, until: end }) => (end > picture.event ? text! : [])),
    // The question states the fault that comes next.
    ...listTexts(scenes.slice(at + 1)).filter(
      (text) => !`${earlier} ${asked.scenes[at + 1]!.say}`.includes(text),
    ),
  ];
  tab.close();
  return { homework, picture, secrets, told, lesson: await buildLessonDocument(asked) };
}

/** Goes through the homework as a student, and lists what shows more than the question's picture. */
async function listLeaks(homework: Lesson, picture: Playhead, secrets: readonly string[]) {
  const tab = await openTab(unwrap(encodeLessonLink(homework)));
  const getActive = () => getLessonStore(tab.app).getState().active!;
  const { instance, id } = getActive();
  await finish(openLessonInstance(tab.app, { ...instance!, key: '12345' }, { id, at: 0 }));
  const { title, about, end, scenes } = getActive().loaded.lesson;
  const texts = [title, about, end, ...scenes.map((scene) => scene.title)];
  const leaks = new Set<string>();
  const look = (how: string): void => {
    const { session } = tab.app;
    const { run, at } = getActive();
    const { scene } = run!.scene;
    const options = scene.ask?.options?.map(({ text }) => text) ?? [];
    texts.push(
      ...[getOpeningText(scene), scene.ask?.text ?? '', ...options].map((text) => run!.fill(text)),
    );
    texts.push(...getPlacedComments(session).map(({ comment }) => comment.say));
    if (session.playhead.event > picture.event) leaks.add(`${how}, scene ${at + 1}: the picture`);
    const steps = listSteps(session, 0, session.playhead.event);
    if (steps.some(({ first }) => first >= picture.event))
      leaks.add(`${how}, scene ${at + 1}: Steps`);
  };
  for (const at of scenes.keys()) {
    await finish(goToLessonScene(tab.app, at));
    look('Next');
    if (!tab.app.guide.getState().withholdsRun)
      leaks.add(`Scene ${at + 1} can be explored and shared`);
    // Such a scene has no playback controls and no Steps.
    if (isRunWithheld(getActive())) continue;
    // Even with all controls, the run must end at the question.
    exploreScene(tab.app);
    await finish(tab.app.controls.play());
    look('Play');
    await finish(tab.app.controls.toEnd());
    tab.app.controls.eventForward();
    look('End');
  }
  for (let at = scenes.length - 1; at > 0; at--) {
    await finish(goToPreviousScene(tab.app));
    look('Back');
  }
  const read = unescapeMarkup(texts.join('\n'));
  return [...leaks, ...secrets.filter((text) => read.includes(text))];
}

it.each(Array.from({ length: DEMO_COUNT }, (_, number) => number))(
  'shows no answer in the homework from demo %i',
  async (number) => {
    const { homework, lesson, picture, secrets, told } = await writeHomework(number);
    expect(homework.mode).toBe('homework');
    expect(await listLeaks(homework, picture, secrets)).toEqual([]);
    const { scenes } = unwrap(await readLesson(lesson, 'link'));
    const run = finishSceneDryRun(scenes.find(({ scene }) => scene.ask)!);
    expect(run.from!.event, 'the picture that the editor showed').toBe(picture.event);
    expect(computeCorrectResponse(run)).not.toBeNull();
    const texts = scenes.flatMap(({ scene }) => [scene.title, scene.caption]).join('\n');
    for (const { text } of told) expect(texts).toContain(text);
  },
);

it('finds the answer in the scenes that the author has kept', async () => {
  const { homework, picture, secrets } = await writeHomework(0, true);
  const leaks = (await listLeaks(homework, picture, secrets)).join('\n');
  for (const leak of [/Next, .*picture/, /Back, .*Steps/, /Remark/, /Heading/, /story/])
    expect(leaks).toMatch(leak);
});
