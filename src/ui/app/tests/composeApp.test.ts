/** Tests what a page keeps and drops when its mode or its URL changes, with a fake browser. */
import { describe, expect, it, vi } from 'vitest';
import { encodeLessonLink, readLessonText } from '../../../lessons';
import { decodeShareLink, encodeShareLink } from '../../../scenario/links/shareLink';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import * as comparisonLauncher from '../../features/compare/comparisonLauncher';
import { openLesson } from '../../features/lesson/control/lessonController';
import { openScenarioOrLessonFile } from '../router/openScenarioOrLessonFile';
import { openProgramEditor } from '../../state/actions/editorActions';
import type { App } from '../../state/context/appContext';
import { getComparison, getCurrentPage, getShownApp } from '../../state/context/currentMode';
import { DEFAULT_SCENARIO } from '../../state/persistence/defaultScenario';
import { loadAlgorithmWithProperties } from '../../state/persistence/loadAlgorithm';
import { addBreakpoint } from '../../state/stores/breakpointStore';
import { pageStore } from '../../state/stores/globalUiStore';
import { noticeStore, showNotice } from '../../state/stores/noticeStore';
import { findTimelineWindow } from '../../features/export/findTimelineWindow';
import { setLoopMarker } from '../../state/stores/timeNavigationStore';
import { getPageTitles } from '../router/pageTitles';
import {
  createRunLink,
  installFakeSite,
  openTab,
  settle,
  stored,
} from '../testing/appInFakeBrowser';
import { getLessonStore } from '../../state/stores/lessonStore';

const BULLY: Scenario = { v: 2, algorithm: 'bully', nodes: 3 };
const LESSON = JSON.stringify({
  v: 1,
  title: 'Week 1',
  scenes: [{ title: 'One', scenario: BULLY, until: { atMs: 20 } }],
});

installFakeSite({ 'week.json': LESSON });

const crash = ({ controls }: App, node = 'n1'): unknown => controls.act({ do: 'crash', node });

function readWork(): unknown {
  const link = decodeShareLink(stored.getItem('conclave.work') ?? '');
  return link.ok ? link.value.document['commands'] : null;
}

/** Leaves a run with one crash in storage. */
async function storeWork(): Promise<string | null> {
  const tab = await openTab();
  crash(tab.app);
  tab.close();
  expect(readWork()).toMatchObject([{ do: 'crash', node: 'n1' }]);
  return stored.getItem('conclave.work');
}

async function loadLesson(text = LESSON) {
  const read = await readLessonText(text);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

async function createLessonLink(text = LESSON): Promise<string> {
  const link = encodeLessonLink((await loadLesson(text)).lesson);
  return link.ok ? link.value : '';
}

describe('the stored run', () => {
  it.each(['#l=abc', '#s=abc', '#kept=gone', '#practice=nothing', '?lesson=missing.json'])(
    'survives the failure of %s, and can be reopened',
    async (url) => {
      const work = await storeWork();
      const { app, urls } = await openTab(url);
      expect(pageStore.getState().loadError).not.toBeNull();
      crash(app, 'n2');
      await settle();
      expect(stored.getItem('conclave.work')).toBe(work);
      expect(urls()).toEqual([url]);
      await app.router.keepWork();
      await settle();
      expect(app.session.toScenario().commands).toMatchObject([{ node: 'n1' }]);
      expect(urls()).toEqual([url, expect.stringMatching(/^#s=/)]);
    },
  );

  it('survives tabs in which the user changes nothing', async () => {
    const work = await storeWork();
    for (const url of ['', await createRunLink(BULLY), await createLessonLink(), '#assignment=x']) {
      const tab = await openTab(url);
      tab.app.controls.eventForward();
      await settle();
      tab.close();
      expect(stored.getItem('conclave.work'), url).toBe(work);
    }
  });

  it('survives a lesson and a return to the default run', async () => {
    const work = await storeWork();
    const { app } = await openTab();
    openLesson(app, await loadLesson(), 'week', 0);
    await settle();
    crash(getShownApp(app), 'n2');
    await settle();
    await app.runAccess.openStart();
    await settle();
    expect(stored.getItem('conclave.work')).toBe(work);
  });

  it('survives closing a lesson over a run that was only opened', async () => {
    const work = await storeWork();
    const { app, close } = await openTab(await createRunLink(BULLY));
    openLesson(app, await loadLesson(), 'week', 0);
    await settle();
    app.router.returnToSimulate();
    await settle();
    close();
    expect(stored.getItem('conclave.work')).toBe(work);
  });

  it('is replaced by a change, but not when an older tab only moves its playhead', async () => {
    await storeWork();
    const { app } = await openTab();
    crash(app, 'n2');
    await settle();
    expect(readWork()).toMatchObject([{ node: 'n2' }]);
    stored.setItem('conclave.work', 'from another tab');
    app.controls.eventForward();
    await settle();
    expect(stored.getItem('conclave.work')).toBe('from another tab');
  });
});

describe('the URL', () => {
  it.each([
    '?lesson=week.json',
    '#assignment=bully',
    '#practice',
    '#learn',
    '#learn=bully',
    '#lecture=3',
    '#teach',
    '#code',
    '#h=abc',
  ])('still is %s after the page has opened and the playhead has moved', async (url) => {
    const { app, urls } = await openTab(url);
    app.controls.eventForward();
    await settle();
    expect(pageStore.getState().loadError).toBeNull();
    expect(urls()).toEqual([url]);
  });

  it('is repaired when the page opens, and when it changes', async () => {
    const { app, urls, goTo } = await openTab('#learn=bully.');
    expect([app.mode.getState().kind, urls()]).toEqual(['lesson', ['#learn=bully']]);
    for (const url of [`${await createLessonLink()}).%20`, '?lesson=week.json.&fbclid=1']) {
      await goTo('#teach%20');
      expect(pageStore.getState().index).toBe('teach');
      await goTo(url);
      expect(getLessonStore(app).getState().active?.loaded.lesson.title).toBe('Week 1');
    }
  });

  it('comes from a file with a link of any kind, and never has the notes of a homework file', async () => {
    const { app, urls } = await openTab();
    const homework = { ...(JSON.parse(LESSON) as object), mode: 'homework' };
    const link = await createLessonLink(JSON.stringify(homework));
    const students = await createLessonLink(JSON.stringify({ ...homework, forStudents: true }));
    for (const [text, url] of [
      [`Due on Friday: https://example.org/${link}.`, link],
      ['Read https://example.org/#learn=bully, please.', '#learn=bully'],
      [JSON.stringify(homework).replace('"until"', '"notes":"Secret","until"'), students],
    ] as const) {
      await openScenarioOrLessonFile(app, new File([text], 'mail.txt'));
      await settle();
      expect([pageStore.getState().loadError, urls().at(-1)]).toEqual([null, url]);
    }
  });

  it('keeps all clusters of a comparison while they load', async () => {
    const run = createSession(BULLY, (await loadAlgorithmWithProperties('bully'))!).toLink();
    const link = encodeShareLink({ ...run, beside: [run] });
    if (!link.ok) throw new Error('The link cannot be written');
    const { loadComparison } = comparisonLauncher;
    let finishLoading = (): void => undefined;
    vi.spyOn(comparisonLauncher, 'loadComparison').mockImplementationOnce(async (...request) => {
      await new Promise<void>((resolve) => (finishLoading = resolve));
      return loadComparison(...request);
    });
    const { app, urls, goTo } = await openTab();
    await goTo(link.value);
    app.controls.eventForward();
    await settle();
    expect([app.session.scenario, urls().at(-1)]).toEqual([DEFAULT_SCENARIO, link.value]);
    finishLoading();
    await settle();
    expect(app.mode.getState().kind).toBe('comparison');
    expect(
      urls()
        .slice(1)
        .map((url) => decodeShareLink(url)),
    ).toMatchObject([{ value: { beside: [{}] } }]);
  });

  it('drops only the lesson when the lesson closes, and keeps it in the history', async () => {
    const { app, urls } = await openTab('?course=7&lesson=week.json');
    app.router.returnToSimulate();
    await settle();
    expect(urls()).toEqual(['?course=7&lesson=week.json', expect.stringMatching(/^\?course=7#s=/)]);
  });

  it('names the lesson again when the user continues it', async () => {
    const link = await createLessonLink();
    const { app, urls } = await openTab(link);
    await app.runAccess.openScenario(BULLY, 'start');
    await settle();
    noticeStore
      .getState()
      .notices.find(({ key }) => key === 'lesson.madeRoom')!
      .way!.go();
    await settle();
    expect(urls()).toEqual([link, expect.stringMatching(/^#s=/), link]);
  });

  it('is restored after a broken link, and going back to it ends the error', async () => {
    const link = await createLessonLink();
    const { app, goTo, urls } = await openTab(link);
    await goTo('#s=abc');
    await goTo('#l=abc');
    await app.router.keepWork();
    expect([urls().at(-1), app.mode.getState().kind]).toEqual([link, 'lesson']);
    await goTo('#s=abc');
    await goTo(link);
    expect(pageStore.getState().loadError).toBeNull();
  });
});

it('shows the title of homework, not of the previous run, while it asks for the ID', async () => {
  const { app } = await openTab(await createRunLink({ ...BULLY, name: 'Earlier run' }));
  const readTitles = () => {
    const shown = getShownApp(app);
    return getPageTitles(shown.session.scenario, getLessonStore(shown).getState().active);
  };
  expect(readTitles()).toEqual({ heading: 'Earlier run', tab: 'Earlier run' });
  const template = await loadLesson();
  openLesson(app, template, 'week', 0, {}, { template, purpose: 'homework', key: null });
  await settle();
  expect(app.session.scenario.name).toBe('Earlier run');
  expect(readTitles()).toEqual({ heading: undefined, tab: 'Week 1' });
});

describe('navigation', () => {
  it.each(['#learn=bully', '#assignment=ring', '#teach'])(
    'to %s and back leaves the run of Simulate and its redo history alone',
    async (url) => {
      const tab = await openTab();
      const { app } = tab;
      crash(app);
      app.controls.undo();
      await settle();
      const { revision, playhead } = app.session;
      await tab.goTo(url);
      await tab.goBack();
      expect(getCurrentPage(tab.app)).toBe('simulate');
      expect([app.session.revision, app.session.playhead]).toEqual([revision, playhead]);
      expect(app.controls.canRedo()).toBe(true);
    },
  );

  it('gives a new program the settings and faults of Simulate', async () => {
    const tab = await openTab(await createRunLink(BULLY));
    crash(tab.app);
    await tab.app.modes.showPage('code');
    expect(getCurrentPage(tab.app)).toBe('code');
    expect(tab.app.session.toScenario()).toMatchObject({ nodes: 3, commands: [{ node: 'n1' }] });
  });

  it.each([LESSON, 'broken'])(
    'drops a slow lesson once the user has moved on (%#)',
    async (text) => {
      const tab = await openTab();
      let respond = (_: Response): void => expect.unreachable();
      vi.stubGlobal('fetch', () => new Promise((resolve) => (respond = resolve)));
      await tab.goTo('?lesson=slow.json');
      await tab.app.modes.navigate({ kind: 'code' });
      respond(new Response(text));
      await settle();
      expect([getCurrentPage(tab.app), tab.urls().at(-1)]).toEqual(['code', '#code']);
      expect([pageStore.getState().loadError, stored.getItem('conclave.lessons')]).toEqual([
        null,
        null,
      ]);
    },
  );
});

describe('leaving a mode', () => {
  const compare = (app: App): Promise<void> =>
    comparisonLauncher.launchComparison(app, [
      { scenario: app.session.scenario, algorithm: app.session.algorithm },
    ]);
  const OPENERS: { readonly [kind: string]: (app: App) => unknown } = {
    run: (app) => app.runAccess.openScenario(BULLY, 'start'),
    exercise: (app) => app.runAccess.openScenario({ ...BULLY, timing: 'textbook' }, 'start'),
    counterexample: (app) =>
      app.runAccess.openScenario({ ...BULLY, view: { explain: 'G1' } }, 'start'),
    program: openProgramEditor,
    comparison: compare,
    lesson: async (app) => openLesson(app, await loadLesson(), 'week', 0),
  };
  const pairs = Object.keys(OPENERS)
    .flatMap((from) => Object.keys(OPENERS).map((to) => [from, to] as const))
    // A lesson's scene may compare clusters, and so may not be left by comparing.
    .filter(([from, to]) => from !== to && !(from === 'lesson' && to === 'comparison'));

  it('links to an explanation only while it is shown', async () => {
    const { app } = await openTab();
    await OPENERS['counterexample']!(app);
    expect(app.runAccess.content().scenario.view).toEqual({ explain: 'G1' });
    app.stores.view.setState({ panel: 'overview' });
    expect(app.runAccess.content().scenario).not.toHaveProperty('view');
  });

  it.each(pairs)('leaves nothing of the %s mode behind in the %s mode', async (from, to) => {
    const tab = await openTab();
    await OPENERS[from]!(tab.app);
    await settle();
    let { stores, mode } = tab.app;
    expect(mode.getState().kind).toBe(from);
    const dispose = vi.fn();
    mode.onLeave(dispose);
    stores.view.setState({ panel: 'steps' });
    stores.selection.setState({ node: 'n1' });
    addBreakpoint(stores.stops, { when: 'seated' });
    setLoopMarker(stores.time, 'fromUs', 5);
    pageStore.setState({ dialog: 'breakIt' });
    showNotice({ key: 'old', values: {}, tone: 'alert', way: null });
    showNotice({ key: 'update', values: {}, tone: 'info', way: null, isPageWide: true });

    await OPENERS[to]!(tab.app);
    await settle();
    ({ stores, mode } = tab.app);
    expect(mode.getState().kind).toBe(to);
    expect(dispose).toHaveBeenCalledTimes(1);
    expect(stores.view.getState()).toMatchObject({
      panel: { counterexample: 'violation', exercise: 'overview' }[to] ?? null,
    });
    expect(stores.time.getState()).toEqual(stores.time.getInitialState());
    expect(stores.stops.getState().list).toEqual([]);
    expect(stores.selection.getState().node).toBeNull();
    expect(pageStore.getState().dialog).toBeNull();
    expect(noticeStore.getState().notices.map(({ key }) => key)).toEqual(
      from === 'lesson' && to !== 'program' ? ['update', 'lesson.madeRoom'] : ['update'],
    );
    expect(getComparison(tab.app) !== null).toBe(to === 'comparison');
    expect(getLessonStore(tab.app).getState().active !== null).toBe(to === 'lesson');
    expect(tab.app.session.scenario.untilMs).toBe(to === 'lesson' ? 20 : undefined);
  });

  it('keeps the run of Simulate through a comparison on Code', async () => {
    const { app } = await openTab();
    crash(app);
    await app.modes.showPage('code');
    const { code } = app.router.apps;
    await code.runAccess.openScenario(BULLY, 'start', { cause: 'revise' });
    await compare(code);
    code.mode.send({ type: 'closeComparison' });
    await app.modes.showPage('simulate');
    await settle();
    expect(getShownApp(app).mode.getState().kind).toBe('run');
    expect(app.session.toScenario()).toMatchObject({
      algorithm: 'raft',
      commands: [{ node: 'n1' }],
    });
  });

  it.each(['violation', 'overview'] as const)(
    'reopens a story after a comparison only if it was shown (%s)',
    async (panel) => {
      const { app } = await openTab();
      await OPENERS['counterexample']!(app);
      app.stores.view.setState({ panel });
      await compare(app);
      getComparison(app)!.leave();
      await settle();
      expect(app.mode.getState().kind).toBe('counterexample');
      expect(app.stores.view.getState().panel).toBe(panel);
    },
  );

  it('takes a lesson’s comparison to Simulate when its settings change', async () => {
    const tab = await openTab(await createLessonLink());
    await compare(tab.app);
    getComparison(tab.app)!.combinedApp.controls.edit({ seed: '9' });
    await settle();
    expect(tab.app.mode.getState().kind).toBe('comparison');
    expect(tab.app.session.scenario).toMatchObject({ algorithm: 'bully', seed: '9' });
    expect(tab.app.session.scenario.untilMs).toBeUndefined();
    expect(decodeShareLink(tab.urls().at(-1)!)).toMatchObject({ value: { beside: [{}] } });
  });

  it('keeps the layout and the breakpoints when the run is only revised', async () => {
    const { app } = await openTab();
    app.stores.view.setState({ panel: 'steps' });
    addBreakpoint(app.stores.stops, { when: 'seated' });
    app.controls.newSeed();
    await settle();
    expect(app.session.scenario.seed).not.toBe(DEFAULT_SCENARIO.seed);
    expect(app.stores.view.getState()).toMatchObject({ panel: 'steps' });
    expect(app.stores.stops.getState().list).toHaveLength(1);
  });

  it('does not pass the layout that came with one scenario on to the next', async () => {
    const { app } = await openTab();
    await app.runAccess.openScenario(
      { ...BULLY, view: { messages: 'all', windowMs: [0, 9] } },
      'start',
    );
    expect(app.stores.view.getState().panel).toBe('steps');
    await app.runAccess.openScenario(BULLY, 'start');
    expect(app.runAccess.content().scenario.view).toBeUndefined();
    expect(app.stores.view.getState().panel).toBeNull();
    expect(findTimelineWindow(app)).toBeNull();
  });

  it('exports the timeline of the loop, or else of the range that a link names', async () => {
    const { app } = await openTab();
    await app.runAccess.openScenario({ ...BULLY, view: { windowMs: [2, 9] } }, 'start');
    expect(app.runAccess.content().scenario.view).toEqual({ windowMs: [2, 9] });
    app.stores.view.setState({ panel: null });
    expect(findTimelineWindow(app)).toEqual({ fromUs: 2000, spanUs: 7000 });
    setLoopMarker(app.stores.time, 'fromUs', 5);
    setLoopMarker(app.stores.time, 'toUs', 8);
    expect(findTimelineWindow(app)).toEqual({ fromUs: 5, spanUs: 3 });
  });

  it('exports the whole of a demo, wherever its playhead is', async () => {
    const { app } = await openTab();
    const commands = [
      { atMs: 500, do: 'crash', node: 'n5' },
      { atMs: 9000, do: 'restart', node: 'n5' },
    ] as const;
    await app.runAccess.openScenario({ ...BULLY, commands }, 'start');
    expect(findTimelineWindow(app)).toBeNull();
    await app.runAccess.openScenario(
      { ...BULLY, commands, comments: [{ say: 'Watch.' }] },
      'start',
    );
    const { fromUs, spanUs } = findTimelineWindow(app)!;
    expect([fromUs, spanUs > 9_000_000]).toEqual([0, true]);
  });

  it('follows undo and redo, which never lead into a closed lesson', async () => {
    const { app } = await openTab();
    const { controls, mode, session } = app;
    await OPENERS['lesson']!(app);
    await settle();
    app.router.returnToSimulate();
    expect([session.scenario, controls.canRedo()]).toEqual([DEFAULT_SCENARIO, false]);
    await OPENERS['lesson']!(app);
    await settle();
    await OPENERS['counterexample']!(app);
    controls.undo();
    expect([session.scenario, mode.getState().kind]).toEqual([DEFAULT_SCENARIO, 'run']);
    expect(app.stores.view.getState().panel).toBeNull();
    controls.redo();
    expect(app.stores.view.getState().panel).toBe('violation');
  });

  it("drops a scene's end time when new settings leave the lesson", async () => {
    const { app } = await openTab(await createLessonLink());
    await app.runAccess.openScenario({ ...app.session.scenario, seed: '9' }, 'start', {
      cause: 'revise',
    });
    expect(getShownApp(app).session.scenario).toMatchObject({ algorithm: 'bully', seed: '9' });
    expect(getShownApp(app).session.scenario.untilMs).toBeUndefined();
  });

  it('discards a scene or a comparison that is still loading', async () => {
    const { app } = await openTab(await createLessonLink());
    const opening = app.runAccess.openAtPosition(BULLY, { event: 0, us: 0 }, 'keep', [], 'scene');
    app.router.returnToSimulate();
    expect(await opening).toBeNull();
    const { simulate } = app.router.apps;
    const comparing = compare(simulate);
    app.router.show('code');
    await comparing;
    expect([simulate.session.scenario, getComparison(simulate)]).toEqual([DEFAULT_SCENARIO, null]);
  });

  it('opens a file even if the previous mode asks for a run of its own meanwhile', async () => {
    const { runAccess, session } = (await openTab()).app;
    await Promise.all([
      runAccess.openFile(JSON.stringify({ ...BULLY, name: 'Chosen' })),
      runAccess.openScenario(BULLY, 'start', { cause: 'revise' }),
    ]);
    expect(session.scenario.name).toBe('Chosen');
  });

  it('leaves the mode of another page alone', async () => {
    const [first, second] = [await openTab(), await openTab()];
    await compare(first.app);
    openProgramEditor(second.app);
    await settle();
    expect([first, second].map(({ app }) => app.mode.getState().kind)).toEqual([
      'comparison',
      'program',
    ]);
  });
});
