/** Naming a run saves it, and no edit, reload, other tab or full storage loses any of it. */
import { describe, expect, it, vi } from 'vitest';
import { getKeyEventMarkers } from '../../../drawing/leader-bar/keyEventMarkers';
import { createNumberedNodes } from '../../../scenario/numberedNodes';
import type { Scenario } from '../../../scenario/types';
import { createCommentWriter } from '../../features/comments/editComments';
import { createNameWriter } from '../../features/my-scenarios/nameWriter';
import { reopenWithBug } from '../../features/counterexample/bugActions';
import { applyCommands } from '../../features/fault-editor/editFaults';
import { drawSavedScenario } from '../../features/my-scenarios/drawSavedScenario';
import { openSavedScenario, SCENARIO_ACTIONS } from '../../features/my-scenarios/scenarioActions';
import { setPresenting } from '../../features/present/presentationGuide';
import { getPresentedCaption } from '../../features/present/presentedRun';
import { createNarrationPhrase } from '../../../narration/phraseFormat';
import { hasWorkAtRisk } from '../../lib/unsavedWork';
import { getPageAction } from '../../state/actions/pageActions';
import type { App } from '../../state/context/appContext';
import { readEntry } from '../../state/drafts/draftEntries';
import { getSaveStatus } from '../../state/drafts/scenarioAutosave';
import { listScenarios, scenarioStorage } from '../../state/drafts/scenarioStorage';
import { pageStore } from '../../state/stores/globalUiStore';
import { getLessonStore } from '../../state/stores/lessonStore';
import { noticeStore } from '../../state/stores/noticeStore';
import type { Tab } from '../testing/appInFakeBrowser';
import {
  createRunLink,
  installFakeSite,
  openTab,
  settle,
  stored,
} from '../testing/appInFakeBrowser';
import { COUNTEREXAMPLE } from '../testing/modeWalkMaterial';
import { annotateRun } from '../../state/drafts/annotateRun';
import { initPageTranslations } from '../startup/i18nSetup';

installFakeSite({});
initPageTranslations({});

const DEMO: Scenario = {
  v: 2,
  algorithm: 'bully',
  nodes: createNumberedNodes([7, 12, 23, 42, 99]),
  initial: { leader: '99' },
  commands: [
    { id: 'crash', atMs: 500, do: 'crash', node: '99', origin: 'hand' },
    {
      atMs: 1500,
      do: 'partition',
      groups: [
        ['7', '12'],
        ['23', '42', '99'],
      ],
      origin: 'hand',
    },
    { atMs: 2500, do: 'heal', origin: 'hand' },
  ],
};
const COMMENTS = [{ after: 'crash', say: 'Nobody knows yet.' }];
const FAULTS = ['crash', 'partition', 'heal'];

const readSaved = (): Scenario[] =>
  listScenarios().covers.map(
    ({ id }) => JSON.parse(readEntry(scenarioStorage, id)!.body) as Scenario,
  );
const listFaults = ({ commands = [] }: Scenario): string[] => commands.map((one) => one.do);
const listSaved = () => Object.fromEntries(readSaved().map((one) => [one.name!, listFaults(one)]));
const getStatus = ({ session }: App) => session.savedAs && getSaveStatus(session.savedAs);
const listNotices = () => noticeStore.getState().notices.map(({ key }) => key);

async function saveDemo(): Promise<Tab & { readonly id: string }> {
  const tab = await openTab(await createRunLink(DEMO));
  annotateRun(tab.app, { name: 'Demo', comments: COMMENTS });
  await settle();
  return Object.assign(tab, { id: tab.app.session.savedAs!.id });
}

function crashAt({ session, controls }: App, ms: number, node = '7'): void {
  session.seekUs(ms * 1000);
  controls.act({ do: 'crash', node });
}

describe('saving', () => {
  it('starts with a name or a comment, and follows edits and Undo', async () => {
    const { app } = await openTab(await createRunLink(DEMO));
    crashAt(app, 3000);
    await settle();
    expect(readSaved()).toEqual([]);
    annotateRun(app, { comments: COMMENTS });
    await settle();
    expect(readSaved()).toMatchObject([
      { name: expect.stringMatching(/^Bully, \w+ \d+, \d{4}$/), comments: COMMENTS },
    ]);
    crashAt(app, 4000, '12');
    expect(readSaved().map(listFaults)).toEqual([[...FAULTS, 'crash', 'crash']]);
    app.controls.undo();
    expect(readSaved().map(listFaults)).toEqual([[...FAULTS, 'crash']]);
    expect(getStatus(app)).toBe('saved');
  });

  it.each(['at once', 'later', 'on Teach'])(
    'continues the same scenario after a reload %s',
    async (when) => {
      const first = await saveDemo();
      crashAt(first.app, 3000);
      if (when === 'on Teach') await first.app.modes.showPage('teach');
      if (when !== 'at once') await settle();
      const tab = await first.load();
      await tab.app.modes.showPage('simulate');
      await settle();
      expect(getStatus(tab.app)).toBe('saved');
      crashAt(tab.app, 4000, '12');
      expect(listSaved()).toEqual({ Demo: [...FAULTS, 'crash', 'crash'] });
    },
  );

  it('turns the highlight of a library scenario into comments, in the same undo step', async () => {
    const { app } = await openTab('#scenario=bully/leader-crashes');
    const { point } = app.session.scenario;
    annotateRun(app, { comments: [{ say: 'Mine.' }] });
    const [saved] = readSaved();
    expect(saved!.point).toBeUndefined();
    expect(saved!.comments!.map(({ say }) => say)).toEqual(
      expect.arrayContaining(['Mine.', point!.say]),
    );
    app.controls.undo();
    expect([app.session.scenario.point, getStatus(app)]).toEqual([point, null]);
  });

  it('leaves the scenario alone when its own link is opened and changed', async () => {
    const { urls } = await saveDemo();
    const { app } = await openTab(urls().at(-1));
    crashAt(app, 1000);
    await settle();
    expect(listFaults(app.session.toScenario())).toHaveLength(4);
    expect(listSaved()).toEqual({ Demo: FAULTS });
  });

  it('never saves a fault that is added in Present', async () => {
    const { app } = await saveDemo();
    setPresenting(true);
    expect(applyCommands(app, [])).not.toBeNull();
    crashAt(app, 1000);
    await settle();
    expect(listFaults(app.router.apps.branch.session.toScenario())).toEqual(['crash', 'crash']);
    app.router.leaveBranch();
    setPresenting(false);
    await settle();
    expect(listSaved()).toEqual({ Demo: FAULTS });
  });

  it('presents a restart without telling that the node takes over', async () => {
    const commands = [DEMO.commands![0]!, { atMs: 1500, do: 'restart', node: '99' } as const];
    const { app } = await openTab(await createRunLink({ ...DEMO, commands }));
    setPresenting(true);
    app.controls.pause();
    app.session.seekUs(2_000_000);
    app.session.seekEvent(app.session.commands[1]!.outcome!.event + 1);
    expect(getPresentedCaption(app)?.phrase).toEqual(
      createNarrationPhrase('restart', { node: '99' }),
    );
    setPresenting(false);
  });

  it('is not changed by Undo or Redo in Present', async () => {
    const { app } = await saveDemo();
    annotateRun(app, { name: 'Second' });
    annotateRun(app, { name: 'Third' });
    app.controls.undo();
    setPresenting(true);
    for (const action of ['undo', 'undo', 'redo'] as const) {
      app.controls[action]();
      await settle();
      expect(readSaved()).toMatchObject([{ name: 'Second', comments: COMMENTS }]);
    }
    setPresenting(false);
    app.controls.redo();
    expect(app.session.scenario.name).toBe('Third');
  });

  it('does not give way to an earlier run by Undo in Present', async () => {
    const { app } = await openTab();
    await app.modes.navigate({ kind: 'scenario', id: 'bully/tanenbaum' });
    expect(app.controls.canUndo()).toBe(true);
    setPresenting(true);
    expect(app.controls.canUndo()).toBe(false);
    setPresenting(false);
  });
});

it.each([
  ['crash', 'restart'],
  ['pause', 'resume'],
] as const)('the thumbnail shows a %s, and not the %s that repairs it', async (fault, repair) => {
  const commands = [
    { atMs: 500, do: fault, node: '99' },
    { atMs: 2500, do: repair, node: '99' },
  ];
  const draw = async (count: number) => {
    const { app } = await openTab(
      await createRunLink({ ...DEMO, commands: commands.slice(0, count) }),
    );
    annotateRun(app, { name: 'Demo' });
    return drawSavedScenario(app.session.savedAs!.id);
  };
  expect(await draw(2)).toEqual(await draw(1));
});

describe('typing', () => {
  it('saves a name at each pause as one undo step, and Escape takes it back', async () => {
    const { app } = await saveDemo();
    for (const how of ['Escape', 'Enter'] as const) {
      const writer = createNameWriter(app);
      for (const text of ['Week', 'Week 6']) {
        writer.type(text);
        await settle();
        expect(listSaved()).toEqual({ [text]: FAULTS });
      }
      app.session.seekUs(700_000);
      writer.finish('Week 6b', how);
      expect(app.session.playhead.us).toBe(700_000);
      expect(listSaved()).toEqual({ [how === 'Enter' ? 'Week 6b' : 'Demo']: FAULTS });
    }
    app.controls.undo();
    expect(listSaved()).toEqual({ Demo: FAULTS });
  });

  it('saves one comment, and nothing is left of a new comment that is emptied', async () => {
    const { app } = await openTab(await createRunLink(DEMO));
    app.session.seekUs(500_000);
    const writer = createCommentWriter(app, { index: null, event: app.session.playhead.event - 1 });
    for (const say of ['Nobody', 'Nobody knows']) {
      writer.type(say);
      await settle();
      expect(readSaved()).toMatchObject([{ comments: [{ after: 'crash', say }] }]);
    }
    writer.save('');
    expect([readSaved(), app.session.scenario.name]).toEqual([[], undefined]);
  });

  it('does not name a run that has opened since', async () => {
    const { app } = await saveDemo();
    createNameWriter(app).type('Late');
    await app.runAccess.openScenario({ ...DEMO, name: 'Other' }, 'start');
    await settle();
    expect(app.session.scenario.name).toBe('Other');
  });
});

describe('Undo of the first save', () => {
  it.each([{ comments: COMMENTS }, { name: 'Demo' }])(
    'removes the entry for %o, so that saving again makes no second one',
    async (changes) => {
      const { app } = await openTab(await createRunLink(DEMO));
      annotateRun(app, changes);
      app.controls.undo();
      expect(readSaved()).toEqual([]);
      app.controls.redo();
      expect([readSaved(), getStatus(app)]).toMatchObject([[changes], 'saved']);
      app.controls.undo();
      annotateRun(app, { name: 'Again' });
      expect(listSaved()).toEqual({ Again: FAULTS });
    },
  );

  it('keeps an entry that another tab has changed', async () => {
    const { app: first, id } = await saveDemo();
    const { app: second } = await openTab();
    await openSavedScenario(second, id);
    crashAt(second, 3000);
    first.controls.undo();
    expect(listSaved()).toEqual({ Demo: [...FAULTS, 'crash'] });
  });
});

describe('a reopened scenario', () => {
  const listMarkedTimes = ({ session }: App) => getKeyEventMarkers(session).map(({ us }) => us);
  const FAULT_TIMES = expect.arrayContaining([500_000, 1_500_000, 2_500_000]);

  it.each(['the list', 'a reload'])('from %s is whole, with nothing to undo', async (from) => {
    const saved = await saveDemo();
    const { app } = await (from === 'a reload'
      ? saved.load()
      : openTab('#scenario=bully/tanenbaum'));
    if (from === 'the list') await openSavedScenario(app, saved.id);
    expect(app.session.playhead.us).toBe(0);
    expect(listMarkedTimes(app)).toEqual(FAULT_TIMES);
    expect(app.controls.canUndo()).toBe(false);

    crashAt(app, 1000);
    expect(listMarkedTimes(app)).toEqual(FAULT_TIMES);
    app.controls.edit({ seed: '9' });
    await settle();
    expect(listMarkedTimes(app)).toEqual(FAULT_TIMES);
    for (let presses = 0; presses < 3; presses++) app.controls.undo();
    expect([app.session.scenario.name, app.session.scenario.seed]).toEqual(['Demo', undefined]);
    expect(listSaved()).toEqual({ Demo: FAULTS });
  });
});

describe('the nodes menu, in a run that is not saved', () => {
  it('carries the faults over, and names those that it leaves out', async () => {
    const { app } = await openTab('#scenario=bully/answerer-dies');
    const resize = async (nodes: number): Promise<unknown[]> => {
      app.controls.edit({ nodes });
      await expect.poll(() => app.session.world.ids).toHaveLength(nodes);
      return app.session.commands.map(({ command }) => 'node' in command && command.node);
    };
    expect(await resize(9)).toEqual(['n9', 'n7', 'n8']);
    expect(listNotices()).toEqual(['notice.leftScenario']);
    await resize(2);
    await settle();
    expect(listNotices()).toContain('ids.leftOut');
  });
});

describe('an edit of a saved scenario', () => {
  it('keeps the later faults when one is inserted', async () => {
    const { app } = await saveDemo();
    crashAt(app, 1000);
    expect(listSaved()).toEqual({ Demo: ['crash', 'crash', 'partition', 'heal'] });
    expect(listNotices()).not.toContain('notice.forked');
  });

  it.each([{ seed: '9' }, { nodes: 7 }, { nodes: 4 }, { nodes: 2 }])(
    'keeps everything with %o',
    async (change) => {
      const { app } = await saveDemo();
      const [before] = readSaved();
      app.controls.edit(change);
      await settle();
      const [after] = readSaved();
      expect(after!.seed).toBe(change.seed);
      expect(app.session.world.ids).toHaveLength(change.nodes ?? 5);
      expect(after).toMatchObject({
        name: 'Demo',
        comments: COMMENTS,
        initial: { leader: app.session.world.ids.at(-1) },
      });
      expect(after!.commands![0]!.id).toBe('crash');
      expect(listSaved()).toEqual({ Demo: FAULTS });
      expect(listNotices().includes('ids.movedCommands')).toBe((change.nodes ?? 5) < 5);
      app.controls.undo();
      expect(readSaved()).toEqual([before]);
    },
  );

  it('names a partition that fewer nodes leave without effect', async () => {
    const { app } = await saveDemo();
    app.session.seekUs(3_000_000);
    app.controls.act({
      do: 'partition',
      groups: [
        ['42', '99'],
        ['7', '12', '23'],
      ],
    });
    app.controls.edit({ nodes: 4 });
    await settle();
    expect(listNotices()).not.toContain('ids.idlePartition');
    app.controls.edit({ nodes: 3 });
    await settle();
    expect(listNotices()).toContain('ids.idlePartition');
  });

  it('is refused if a fault cannot fit the nodes', async () => {
    const { app } = await saveDemo();
    app.session.seekUs(3_000_000);
    app.controls.act({ do: 'cut', from: '42', to: '99' });
    app.controls.edit({ nodes: 1 });
    await settle();
    expect(listNotices()).toContain('ids.refused');
    expect(app.session.world.ids).toHaveLength(5);
  });

  it('keeps the name when a What if? switch changes', async () => {
    const { app, id } = await saveDemo();
    await reopenWithBug(app, null);
    expect([app.session.savedAs?.id, app.session.scenario.name]).toEqual([id, 'Demo']);
  });

  it('starts another run with another algorithm, and Undo returns', async () => {
    const { app } = await saveDemo();
    const before = readSaved();
    app.controls.edit({ algorithm: 'raft' });
    await settle();
    crashAt(app, 1000);
    expect([app.session.scenario.name, app.session.scenario.comments, getStatus(app)]).toEqual([
      undefined,
      undefined,
      null,
    ]);
    app.controls.undo();
    app.controls.undo();
    expect(readSaved()).toEqual(before);
    expect(getStatus(app)).toBe('saved');
  });
});

describe('nothing is lost', () => {
  it('when two tabs change the same scenario', async () => {
    const { app: first, id } = await saveDemo();
    const { app: second } = await openTab();
    await openSavedScenario(second, id);
    second.session.seekUs(3_000_000);
    second.controls.act({ do: 'restart', node: '99' });
    expect(getStatus(first)).toBe('outdated');
    crashAt(first, 3000);
    crashAt(first, 4000, '12');
    expect(listSaved()).toEqual({
      Demo: [...FAULTS, 'restart'],
      'Demo (copy)': [...FAULTS, 'crash', 'crash'],
    });
    expect([getStatus(first), getStatus(second)]).toEqual(['saved', 'saved']);
  });

  it('when Back leads to an earlier version', async () => {
    const tab = await saveDemo();
    tab.app.controls.edit({ seed: '9' });
    await settle();
    await tab.goBack();
    expect(getStatus(tab.app)).toBe('outdated');
    expect(readSaved()).toMatchObject([{ seed: '9' }]);
  });

  it('when storage is full, also across a reload', async () => {
    const first = await saveDemo();
    const full = vi.spyOn(stored, 'setItem').mockImplementation(() => {
      throw new DOMException('Full', 'QuotaExceededError');
    });
    try {
      crashAt(first.app, 3000);
      expect([getStatus(first.app), hasWorkAtRisk()]).toEqual(['failed', true]);
      expect(listNotices()).toContain('mine.refused');
      const { app } = await first.load();
      expect(getStatus(app)).toBe('failed');
      expect(listSaved()).toEqual({ Demo: [...FAULTS, 'crash'] });
      full.mockRestore();
      crashAt(app, 4000, '12');
      expect([getStatus(app), hasWorkAtRisk()]).toEqual(['saved', false]);
      expect(listSaved()).toEqual({ Demo: [...FAULTS, 'crash', 'crash'] });
    } finally {
      full.mockRestore();
    }
  });

  it('when a scenario is duplicated, deleted and restored', async () => {
    const { app, id } = await saveDemo();
    SCENARIO_ACTIONS.duplicate(app, id);
    SCENARIO_ACTIONS.delete(app, id);
    expect(listSaved()).toEqual({ 'Demo (copy)': FAULTS });
    noticeStore.getState().notices.at(-1)!.way!.go();
    crashAt(app, 3000);
    expect(listSaved()).toEqual({ Demo: [...FAULTS, 'crash'], 'Demo (copy)': FAULTS });
  });

  it('when an entry cannot be read', async () => {
    stored.setItem('conclave.scenario.x', '{"form":2}\n{}');
    await saveDemo();
    expect(listScenarios().damaged).toEqual(['x']);
  });
});

describe('Make your own demo', () => {
  const asksForName = (app: App): boolean => {
    getPageAction('demo').go(app, '');
    return pageStore.getState().isNaming;
  };

  it('asks for the name of an ordinary run', async () => {
    expect(asksForName((await openTab()).app)).toBe(true);
  });

  it.each<[string, Scenario, (app: App) => void]>([
    ['Present', DEMO, () => setPresenting(true)],
    ['the lesson editor', DEMO, (app) => getLessonStore(app).setState({ writing: true })],
    ['a counterexample', COUNTEREXAMPLE, () => undefined],
  ])('leaves no request behind in %s, which has no name field', async (_, scenario, enter) => {
    const { app } = await openTab(await createRunLink(scenario));
    enter(app);
    expect(asksForName(app)).toBe(false);
  });
});
