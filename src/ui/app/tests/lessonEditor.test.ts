/**
 * Tests that the lesson editor works on the run that is shown, and that an edit of that run reaches its scenes.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { listStops } from '../../../comments/listStops';
import { copyRun } from '../../../comments/placeComments';
import type { Command } from '../../../engine/protocol';
import { initTranslations } from '../../../i18n/initTranslations';
import { finishSceneDryRun } from '../../../lessons';
import { narrationTexts } from '../../../narration/narrationTexts';
import { findStepAt } from '../../../narration/steps/stepList';
import { describeRow, formatRow } from '../../../narration/steps/rowText';
import type { Scenario } from '../../../scenario/types';
import { listCommands, moveCommand, removeCommand } from '../../../session/commands/editCommands';
import type { DraftScene } from '../../features/lesson-editor/drafts/lessonDraft';
import { getPageAction } from '../../state/actions/pageActions';
import type { PageActionId } from '../../state/actions/pageActions';
import { getActiveApp, getComparison } from '../../state/context/currentMode';
import { getLessonStore } from '../../state/stores/lessonStore';
import { noticeStore } from '../../state/stores/noticeStore';
import type { Tab } from '../testing/appInFakeBrowser';
import { createRunLink, installFakeSite, openTab, settle } from '../testing/appInFakeBrowser';

installFakeSite({});
initTranslations({}, narrationTexts);

const DEMO: Scenario = {
  v: 2,
  name: 'Split brain',
  algorithm: 'bully',
  nodes: 5,
  initial: { leader: 'n5' },
  commands: [
    { id: 'crash', atMs: 500, do: 'crash', node: 'n5' },
    {
      id: 'split',
      atMs: 3000,
      do: 'partition',
      groups: [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5'],
      ],
    },
    { atMs: 6000, do: 'heal' },
  ],
  comments: [
    { say: 'n5 leads.' },
    { after: 'crash', when: 'seated', say: 'A new {{leader}}.' },
    { after: 'split', when: 'seated', say: 'Two leaders!' },
  ],
};

/** The editor's modules need a window. */
async function loadEditor() {
  const { draftStore } = await import('../../features/lesson-editor/drafts/draftStoreInstance');
  const { buildPreviewLesson } = await import('../../features/lesson-editor/drafts/buildLesson');
  const stage = await import('../../features/lesson-editor/scene-form/openSceneOnStage');
  const actions = await import('../../features/lesson-editor/panel/LessonEditorDock');
  draftStore.begin();
  const getScenes = (): readonly DraftScene[] => draftStore.store.getState().draft.scenes;
  return {
    ...actions,
    ...stage,
    draftStore,
    getScenes,
    choose: (tab: Tab, at: number) => finish(stage.chooseScene(tab.app, getScenes()[at]!.key)),
    /** Plays the lesson, and describes the step at which each scene ends. */
    async listEnds(): Promise<readonly string[]> {
      const built = await buildPreviewLesson(draftStore.store.getState().draft);
      if (!built.ok) throw new Error(JSON.stringify(built.problems));
      return built.value.scenes.map((scene) => {
        const { run, until } = finishSceneDryRun(scene);
        const step = findStepAt(run, until!.event);
        return step === null || until!.us === 0 ? 'start' : formatRow(describeRow(run, step));
      });
    },
  };
}

async function finish(work?: unknown): Promise<void> {
  await settle();
  await work;
  await settle();
}

const press = (tab: Tab, action: PageActionId): Promise<void> =>
  finish(getPageAction(action).go(getActiveApp(tab.app), ''));

const amend = (tab: Tab, commands: readonly Command[]): Promise<void> =>
  finish(tab.app.controls.amend(commands));

const listNotices = (): readonly string[] => noticeStore.getState().notices.map(({ key }) => key);

async function turnIntoLesson(scenario = DEMO) {
  const tab = await openTab(await createRunLink(scenario));
  const editor = await loadEditor();
  await press(tab, 'toLesson');
  return { tab, editor, ...editor };
}

const findScene = (scenes: readonly DraftScene[], text: string): number =>
  scenes.findIndex(({ title, caption }) => title === text || caption === text);

it('turns each stop into a scene, and shows the one that is chosen', async () => {
  const comments = DEMO.comments!.with(2, { ...DEMO.comments![2]!, title: 'Mine' });
  const { tab, getScenes, listEnds, choose, draftStore } = await turnIntoLesson({
    ...DEMO,
    comments,
  });
  expect(draftStore.store.getState().draft.title).toBe('Split brain');
  const [scenes, ends] = [getScenes(), await listEnds()];
  const { stops } = listStops(copyRun(tab.app.session));
  expect(scenes).toHaveLength(stops.length);
  expect(ends.slice(0, 4)).toEqual(['start', 'n5 crashes', scenes[2]!.title, scenes[3]!.title]);
  expect(scenes[0]).toMatchObject({ title: 'The start', caption: 'n5 leads.' });
  expect(scenes[1]!.caption).toMatch(/n5.* crashes/);
  expect(findScene(scenes, 'A new {{leader}}.')).toBeGreaterThan(3);
  expect(scenes[findScene(scenes, 'Two leaders!')]!.title).toBe('Mine');
  expect(scenes.map(({ continues }) => continues)).toEqual(
    stops.map((_, at) => at > 0 || undefined),
  );
  expect(scenes.every(({ givens }) => givens === false)).toBe(true);
  expect(JSON.stringify(scenes)).not.toContain('comments');
  for (const [at, { event, us }] of stops.entries()) {
    await choose(tab, at);
    expect(tab.app.session.playhead).toEqual({ event, us });
  }
});

it('has one scene for the faults of one instant', async () => {
  const commands: Command[] = [
    { atMs: 500, do: 'crash', node: 'n5' },
    { atMs: 500, do: 'pause', node: 'n1' },
  ];
  const { tab, listEnds } = await turnIntoLesson({ ...DEMO, commands, comments: [{ say: 'Go.' }] });
  expect((await listEnds()).slice(0, 2)).toEqual(['start', 'n1 pauses']);
  await amend(
    tab,
    moveCommand(tab.app.session, 0, 700_000, () => true),
  );
  expect((await listEnds()).slice(0, 2)).toEqual(['start', 'n1 pauses']);
});

it('flags the comments that were to check, also one whose step is gone', async () => {
  const comments = [
    { after: 'crash', when: 'seated', leaders: ['n3'], say: 'Changed.' },
    { after: 'crash', when: 'crashes', node: 'n1', say: 'Gone.' },
  ] as const;
  const { getScenes, listEnds } = await turnIntoLesson({ ...DEMO, comments });
  expect(getScenes().filter(({ stop }) => stop)).toMatchObject([
    { caption: 'Gone.', stop: 'commentMissing' },
    { caption: 'Changed.', stop: 'commentChanged' },
  ]);
  expect((await listEnds())[findScene(getScenes(), 'Gone.')]).toBe('n5 crashes');
});

it('says what is left out beyond 200 scenes', async () => {
  const commands = Array.from({ length: 50 }, (_, at): Command => ({
    id: `c${at}`,
    atMs: 1500 * (at + 1),
    do: at % 2 === 0 ? 'crash' : 'restart',
    node: 'n5',
  }));
  const comments = [{ after: 'c49', say: 'The last.' }];
  const { getScenes } = await turnIntoLesson({ ...DEMO, commands, comments });
  expect(getScenes()).toHaveLength(200);
  expect(noticeStore.getState().notices.at(-1)!.values!['text']).toMatch(
    /200 scenes, so \d+ stops are left out, from “.+” at .+ to the end. That includes 1 comment.$/,
  );
});

it('moves the ends with a moved fault, and either Undo restores them', async () => {
  const { tab, getScenes, choose, draftStore } = await turnIntoLesson();
  const scenes = getScenes();
  const move = (): Promise<void> =>
    amend(
      tab,
      moveCommand(tab.app.session, 0, 830_000, () => true),
    );
  await move();
  const { stops } = listStops(copyRun(tab.app.session));
  for (const [at, { event, us }] of stops.entries()) {
    await choose(tab, at);
    expect(tab.app.session.playhead).toEqual({ event, us });
  }
  const outcome = stops.findIndex(({ kinds }) => kinds.includes('outcome'));
  expect(getScenes()[outcome]!.caption, 'another outage').not.toBe(scenes[outcome]!.caption);
  expect(getScenes()[outcome + 1]!.until).toEqual({ atMs: 3330 });
  expect(getScenes().filter(({ stop }) => stop)).toEqual([]);
  await choose(tab, 2);
  await press(tab, 'undo');
  expect(getScenes()).toEqual(scenes);
  await move();
  await finish(draftStore.undo());
  expect(getScenes()).toEqual(scenes);
  expect(tab.app.session.commands[0]!.us).toBe(500_000);
});

it('keeps and flags the scenes whose step changes or is gone', async () => {
  const { tab, getScenes, listEnds } = await turnIntoLesson();
  const scenes = getScenes();
  const places = ['A new {{leader}}.', 'Partition: n1, n2 | n3, n4, n5', 'Two leaders!'].map(
    (text) => findScene(scenes, text),
  );
  const listFlags = (): unknown => places.map((at) => getScenes()[at]!.stop);
  const commands = listCommands(tab.app.session);
  const split = {
    ...commands[1]!,
    groups: [
      ['n1', 'n2', 'n3'],
      ['n4', 'n5'],
    ],
  };
  await amend(tab, commands.with(1, split));
  expect(listFlags()).toEqual([undefined, 'changed', 'changed']);
  expect((await listEnds())[places[2]!]).toBe('n1 and n2 follow n3');
  await amend(tab, removeCommand(tab.app.session, 1));
  expect(listFlags()).toEqual([undefined, 'missing', 'missing']);
  expect(listNotices()).toContain('writing.toCheck');
  expect(places.map((at) => getScenes()[at]!.caption)).toEqual(
    places.map((at) => scenes[at]!.caption),
  );
  expect(await listEnds()).toHaveLength(scenes.length);
  await press(tab, 'undo');
  await press(tab, 'undo');
  expect(getScenes()).toEqual(scenes);
  expect(listNotices()).not.toContain('writing.toCheck');
});

it('gives a new fault to a separate scene of the same run, unless the author takes it back', async () => {
  const { tab, getScenes } = await turnIntoLesson();
  await press(tab, 'addToLesson');
  const scenes = getScenes();
  await finish(tab.app.controls.act({ do: 'crash', node: 'n1' }));
  expect(getScenes().map(({ scenario }) => (scenario as Scenario).commands!.length)).toEqual(
    scenes.map(() => 4),
  );
  noticeStore
    .getState()
    .notices.find(({ key }) => key === 'writing.runChanged')!
    .way!.go();
  await finish(tab.app.controls.act({ do: 'crash', node: 'n2' }));
  expect(getScenes()).toEqual(scenes);
});

it('keeps a later fault when an earlier one is added', async () => {
  const { tab, getScenes, choose } = await turnIntoLesson();
  for (const [at, node] of [
    [4, 'n3'],
    [2, 'n1'],
  ] as const) {
    await choose(tab, at);
    await finish(tab.app.controls.act({ do: 'crash', node }));
  }
  const { commands = [] } = getScenes()[0]!.scenario as Scenario;
  expect(commands.slice(3)).toMatchObject([{ node: 'n1' }, { node: 'n3' }]);
});

it('leaves the scenes alone while the editor is closed, and in another run', async () => {
  const { tab, getScenes, choose } = await turnIntoLesson();
  const scenes = getScenes();
  await press(tab, 'write');
  await finish(tab.app.controls.act({ do: 'crash', node: 'n1' }));
  await press(tab, 'write');
  expect(tab.app.session.commands).toHaveLength(4);
  await choose(tab, 1);
  // Undo goes back to the run before the scene's.
  await press(tab, 'undo');
  await finish(tab.app.controls.act({ do: 'crash', node: 'n2' }));
  expect(getScenes()).toEqual(scenes);
});

it('does not save an attempt at a task, until the start is set after it', async () => {
  const { tab, getScenes, draftStore, choose, startSceneAtPlayhead } = await turnIntoLesson({
    v: 2,
    algorithm: 'raft',
    nodes: 3,
  });
  const task = { text: 'Crash a node.', goal: { when: 'crashes' } } as const;
  draftStore.change((draft) => ({ ...draft, scenes: [{ ...draft.scenes[0]!, task }] }));
  const scenes = getScenes();
  await choose(tab, 0);
  await finish(tab.app.controls.act({ do: 'crash', node: 'n1' }));
  expect(getScenes()).toEqual(scenes);
  await choose(tab, 0);
  expect(tab.app.session.commands).toEqual([]);
  await finish(tab.app.controls.act({ do: 'crash', node: 'n2' }));
  await finish(startSceneAtPlayhead(tab.app, scenes[0]!));
  expect((getScenes()[0]!.scenario as Scenario).commands).toMatchObject([{ node: 'n2' }]);
});

it.each<PageActionId | 'Teach'>(['write', 'addToLesson', 'toLesson', 'Teach'])(
  'keeps the faults of a branch when it opens with %s',
  async (way) => {
    const tab = await openTab('#scenario=bully/cs425');
    const { createDraft } = await loadEditor();
    await press(tab, 'toEnd');
    await press(tab, 'crash');
    const listFaults = (): unknown =>
      tab.app.session.commands.map(({ us, command }) => [us, command.do]);
    const faults = listFaults();
    await press(tab, way === 'Teach' ? 'teach' : way);
    if (way === 'Teach') await finish(createDraft(tab.app, 'lesson'));
    expect(tab.app).toBe(tab.app.router.apps.simulate);
    expect([getLessonStore(tab.app).getState().writing, listFaults()]).toEqual([true, faults]);
  },
);

it('shows a compared scene of a lecture’s copy, and gives a fault to all of its clusters', async () => {
  const tab = await openTab('#teach');
  const { editLectureCopy, getScenes, choose, listEnds } = await loadEditor();
  await finish(editLectureCopy(tab.app, 'five-ways'));
  const at = getScenes().findIndex(({ beside }) => beside?.length === 4);
  await choose(tab, at);
  expect(getComparison(tab.app)!.sides).toHaveLength(5);
  await press(tab, 'crash');
  const counts = getComparison(tab.app)!.sides.map(({ app }) => app.session.commands.length);
  const { scenario, beside } = getScenes()[at]!;
  expect([scenario as Scenario, ...beside!].map(({ commands }) => commands!.length)).toEqual(
    counts,
  );
  expect(await listEnds()).toHaveLength(getScenes().length);
});
