/** Tests that the view of one node lasts as long as its run, and reaches links, images and slides. */
import { expect, it, onTestFinished } from 'vitest';
import { summarizeKnowledge } from '../../../drawing/node-view/describeKnowledge';
import { readNodeKnowledge } from '../../../drawing/node-view/nodeKnowledge';
import { renderRunSvg } from '../../../export/renderRunSvg';
import { buildLessonDeck } from '../../../export/slides/buildLessonDeck';
import { buildRunDeck } from '../../../export/slides/buildRunDeck';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { slidesTexts } from '../../../i18n/en/slides';
import { readLesson } from '../../../lessons';
import { getSceneSeenBy } from '../../../lessons/sceneSteps';
import { unwrap } from '../../../lessons/testing/loadTestLesson';
import { narrationTexts } from '../../../narration/narrationTexts';
import { renameNodes } from '../../../scenario/editing/renameNodes';
import type { Scenario } from '../../../scenario/types';
import { openScenarioDocument } from '../../../session/testing/runScenarioDocument';
import { loadLateCaptions } from '../../features/caption/lateCaptionLoader';
import { readCaption } from '../../features/caption/readCaption';
import { getStageViewSettings } from '../../features/export/getStageViewSettings';
import { goToLessonScene } from '../../features/lesson/control/lessonController';
import { applyScenarioEdit } from '../../features/menus/applyScenarioEdit';
import { setPresenting } from '../../features/present/presentationGuide';
import { createLessonSource } from '../../features/slides/findSlideSource';
import { runInTimeSlices } from '../../lib/timeSlicing';
import { getComparison } from '../../state/context/currentMode';
import { getSeenBy, setSeenBy } from '../../state/context/seenBy';
import { initPageTranslations } from '../startup/i18nSetup';
import { createRunLink, installFakeSite, openTab, settle } from '../testing/appInFakeBrowser';

installFakeSite({});
initPageTranslations(narrationTexts);
registerUiTranslations(slidesTexts);

const CRASH: Scenario = {
  v: 2,
  algorithm: 'bully',
  nodes: 3,
  network: { delayMs: 10 },
  params: { pingEveryMs: 200 },
  initial: { leader: 'n3' },
  commands: [{ atMs: 300, do: 'crash', node: 'n3' }],
};
const KNOWLEDGE =
  'What n1 knows: n1 believes that n3 leads. The last message from n3 came 220 ms ago.';

const open = async () => openTab(await createRunLink({ ...CRASH, view: { seenBy: 'n1' } }));

it('keeps the view through a new seed and new names, and ends it with the run', async () => {
  const { app } = await open();
  const getLinked = () => app.runAccess.content(false).scenario.view?.seenBy;
  expect([getSeenBy(app), getLinked()]).toEqual(['n1', 'n1']);
  await applyScenarioEdit(app, { seed: '7' });
  expect(getSeenBy(app)).toBe('n1');
  const names = ['ada', 'bob', 'cy'].map((id, at) => ({ id, priority: at + 1 }));
  await app.runAccess.openScenario(renameNodes(CRASH, names), 'start', { cause: 'revise' });
  expect([getSeenBy(app), getLinked()]).toEqual(['ada', 'ada']);
  await applyScenarioEdit(app, { algorithm: 'omega' });
  expect([getSeenBy(app), getLinked()]).toEqual([undefined, undefined]);
});

it('does not pass the view on to another run', async () => {
  const { app } = await open();
  await app.runAccess.openScenario(CRASH, 'start');
  expect(getSeenBy(app)).toBeUndefined();
});

it('exports the view with a caption that tells no more', async () => {
  const { app } = await open();
  app.session.seekUs(440_000);
  const style = { subject: 'stage', wide: true, look: 'paper', transparent: false } as const;
  const svg = renderRunSvg(app.session, { ...style, stage: getStageViewSettings(app) });
  expect(svg).toContain('heard 220 ms ago');
  expect(svg).toContain(KNOWLEDGE);
  expect(svg).not.toMatch(/crashe[sd]/i);
  expect(renderRunSvg(app.session, style)).toMatch(/crashe[sd]/i);
});

it('captions what the node knows, also in Present and during playback, and suggests no repair', async () => {
  const commands = [{ atMs: 300, do: 'crash', node: ['n2', 'n3'] }] as const;
  const raft = { v: 2, algorithm: 'raft', nodes: 3, initial: { leader: 'n3' }, commands } as const;
  const { app } = await openTab(await createRunLink(raft));
  await loadLateCaptions();
  app.session.seekUs(300_000);
  expect(readCaption(app).end).toMatchObject({ remedy: 'restart' });
  setSeenBy(app, 'n1');
  const belief = 'What n1 knows: n1 believes that n3 leads.';
  const known = { text: expect.stringMatching(`^${belief} The last message from n3`), end: null };
  expect(readCaption(app)).toMatchObject(known);
  onTestFinished(() => setPresenting(false));
  setPresenting(true);
  expect(readCaption(app)).toMatchObject(known);
  app.controls.play();
  expect(readCaption(app).text).toBe(belief);
});

it('marks a comment as the truth, and not what the node knows', async () => {
  const comments = [{ after: 'crash', say: 'n3 is down.' }];
  const commands = [{ id: 'crash', atMs: 300, do: 'crash', node: 'n3' }] as const;
  const link = await createRunLink({ ...CRASH, commands, comments, view: { seenBy: 'n1' } });
  const { app } = await openTab(link);
  await loadLateCaptions();
  app.controls.pause();
  app.session.seekUs(100_000);
  expect(readCaption(app).truthNote).toBeUndefined();
  app.session.seekUs(300_000);
  await settle();
  const truthNote = 'The truth, which n1 cannot see';
  expect(readCaption(app)).toMatchObject({ text: 'n3 is down.', truthNote });
  setSeenBy(app, undefined);
  expect(readCaption(app).truthNote).toBeUndefined();
});

it('keeps the view in the slides of a run', async () => {
  const { app } = await open();
  const source = {
    scenario: CRASH,
    algorithm: app.session.algorithm,
    stage: getStageViewSettings(app),
  };
  const { slides } = await buildRunDeck(source, 'storyboards', {
    hasDiagram: false,
    repeat: runInTimeSlices,
  });
  const svg = slides.flatMap(({ pictures }) => pictures.map((one) => one.svg)).join('');
  expect(svg).toMatch(/>heard \d+ ms ago</);
  expect(svg).not.toContain('is-down');
});

const SCENE = {
  title: 'As n1',
  scenario: { ...CRASH, name: 'n3 crashed' },
  beside: [{ ...CRASH, name: 'n3 froze', commands: [{ atMs: 300, do: 'pause', node: 'n3' }] }],
  from: { atMs: 440 },
  until: { atMs: 445 },
  show: { seenBy: 'n1' },
  ask: { text: 'Who leads?', answer: { type: 'node', of: 'leader' } },
};

it('draws the story’s three views alike on the page, all without timers', async () => {
  const tab = await openTab('#learn=course/story');
  goToLessonScene(tab.app, 7);
  await settle();
  const views = getComparison(tab.app)!.sides.map(({ app }) =>
    readNodeKnowledge(app.session, 'n1', String),
  );
  expect(views[0]!.self.ring).toBeNull();
  expect(views).toEqual([views[0], views[0], views[0]]);
});

const readScene = (scene: object) => readLesson({ v: 1, title: 'Views', scenes: [scene] });

it('has only the view on a question’s slide, and the clusters above it on the answer’s', async () => {
  const lesson = unwrap(await readScene(SCENE));
  const options = { hasDiagram: true, repeat: runInTimeSlices };
  const { slides } = await buildLessonDeck(await createLessonSource(lesson, null), options);
  const [question, answer] = slides.flatMap(({ pictures }) => pictures);
  expect(question!.alt).toBe(KNOWLEDGE);
  expect(question!.svg).not.toMatch(/crashe[sd]|froze/i);
  expect(answer!.alt).toMatch(/^n3 crashed. What n1 knows: .* n3 froze. What n1 knows: /);
  expect(answer!.svg).toContain('>Crashed<');
  expect(answer!.svg).toContain('heard 225 ms ago');
});

it.each([
  { show: { seenBy: 'n9' } },
  { show: { seenBy: { node: 'n1' } } },
  { beside: [{ v: 2, algorithm: 'omega', nodes: 3 }] },
])('opens a lesson with a warning and the usual picture for %j', async (change) => {
  const read = await readScene({ ...SCENE, ...change });
  expect(read).toMatchObject({ ok: true, notes: [{ path: 'scenes[0].show.seenBy' }] });
  expect(getSceneSeenBy(unwrap(read).scenes[0]!)).toBeUndefined();
});

it('does not put a numeric ID beside a number', async () => {
  const run = await openScenarioDocument({
    algorithm: 'raft',
    nodes: [1, 2, 3],
    initial: { leader: 3 },
  });
  run.seekUs(500_000);
  expect(summarizeKnowledge(readNodeKnowledge(run, '1', String))).toMatch(
    /^What node 1 knows: Node 1 believes that node 3 leads\. The last message from node 3 came \d/,
  );
});
