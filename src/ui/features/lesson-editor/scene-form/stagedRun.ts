/** Ties the run in the cluster view to the scenes that play it, so that a change of its faults reaches them all. */
import type { App } from '../../../state/context/appContext';
import { getActiveApp, getComparison } from '../../../state/context/currentMode';
import { pageStore } from '../../../state/stores/globalUiStore';
import { getLessonStore } from '../../../state/stores/lessonStore';
import { closeNotice, noticeStore, showNotice } from '../../../state/stores/noticeStore';
import { captureComparedScenarios, captureSceneScenario } from '../drafts/captureRunAsScene';
import { carryScenes } from '../drafts/carryScenes';
import type { DraftSceneChange } from '../drafts/draftEdits';
import { editDraftScene, findChain } from '../drafts/draftEdits';
import { draftStore } from '../drafts/draftStoreInstance';
import type { DraftScene, LessonDraft } from '../drafts/lessonDraft';
import { listRunGroup } from '../drafts/sceneGroupEdits';

interface StagedRun {
  /** The `App` of Simulate. */
  readonly app: App;
  /** Says which draft, opened run and comparison are tied together. */
  readonly identity: string;
  /** The scenes that had the run when it was tied. Their later steps and parts belong to them. */
  readonly keys: ReadonlySet<string>;
  readonly showScene: (key: string) => void;
  readonly unsubscribe: () => void;
  /** The run as the scenes have it, from `describeRun`. */
  run: string;
  /** The faults that the scenes have, from `describeFaults`. */
  faults: string;
  manualCount: number;
  /** True while the author tries to solve a task, which must not become part of the scene. */
  isAttempt: boolean;
  /** Edits are carried from the scenes as the author last left them, so reversing an edit restores them. */
  base: {
    readonly scenes: readonly DraftScene[];
    readonly faults: string;
    readonly result: string;
  } | null;
}

let staged: StagedRun | null = null;
let updating: Promise<void> = Promise.resolve();

const getDraft = (): LessonDraft => draftStore.store.getState().draft;

const getIdentity = (app: App): string =>
  [draftStore.store.getState().id, app.session.runId, getComparison(app)?.id].join();

const describeRun = (draft: LessonDraft, { key, scenario }: DraftScene): string =>
  JSON.stringify([scenario, findChain(draft, key)[0]?.beside]);

/** A comment gives its command an ID, which changes no event. */
function describeFaults(app: App): string {
  const apps = getComparison(app)?.sides.map((side) => side.app) ?? [app];
  return JSON.stringify(
    apps.map(({ session }) =>
      session.commands.map(({ command: { id: _, ...command } }) => command),
    ),
  );
}

const countManualCommands = ({ session }: App): number =>
  session.commands.filter(({ origin }) => origin === 'hand').length;

const getRange = ({
  scenario,
  beside,
  from,
  until,
  formerUntil,
  stop,
  caption,
}: DraftScene): DraftSceneChange => ({
  scenario,
  beside,
  from,
  until,
  formerUntil,
  stop,
  caption,
});

const describeRanges = (scenes: readonly DraftScene[]): string =>
  JSON.stringify(scenes.map((scene) => [scene.key, scene.continues, getRange(scene)]));

const findSource = (draft: LessonDraft, scene: DraftScene): DraftScene =>
  listRunGroup(draft, findChain(draft, scene.key)[0]!)[0]!;

/** Equal runs count as one, except where students are graded or get different ones. */
function listScenesOfRun(draft: LessonDraft, scene: DraftScene): readonly DraftScene[] {
  const getOwner = (one: DraftScene): string => {
    const { key, vary, pool, textOnly } = findSource(draft, one);
    return (draft.mode ?? vary ?? pool ?? textOnly) === undefined ? '' : key;
  };
  const [owner, run] = [getOwner(scene), describeRun(draft, scene)];
  return draft.scenes.filter((one) => getOwner(one) === owner && describeRun(draft, one) === run);
}

function listStagedScenes(draft = getDraft()): readonly DraftScene[] {
  if (staged === null || staged.identity !== getIdentity(staged.app)) return [];
  const { keys, run } = staged;
  return draft.scenes.filter(
    (scene) =>
      (keys.has(scene.key) || keys.has(findSource(draft, scene).key)) &&
      describeRun(draft, scene) === run,
  );
}

/** True if the cluster view shows this scene's run, possibly with an attempt at its task. */
export const isSceneOnStage = (key: string): boolean =>
  listStagedScenes().some((scene) => scene.key === key);

/** Returns a scene that has exactly the run in the cluster view, once the last change has reached the scenes. */
export async function findStagedScene(): Promise<DraftScene | undefined> {
  await updating;
  return staged?.isAttempt ? undefined : listStagedScenes()[0];
}

export const hasSameRun = (scene: DraftScene, other: DraftScene): boolean =>
  describeRun(getDraft(), scene) === describeRun(getDraft(), other);

function releaseRun(): void {
  staged?.unsubscribe();
  staged = null;
}

/** Declares that Simulate's run is that of the scene. `showScene` is called if the scene gets another run. */
export function stageRun(app: App, key: string, showScene: StagedRun['showScene']): void {
  const draft = getDraft();
  const scene = draft.scenes.find((one) => one.key === key);
  const base = staged?.identity === getIdentity(app) ? staged.base : null;
  releaseRun();
  if (scene === undefined) return;
  const { stores, controls } = getComparison(app)?.combinedApp ?? app;
  let seen = describeFaults(app);
  staged = {
    app,
    identity: getIdentity(app),
    keys: new Set(listScenesOfRun(draft, scene).map((one) => one.key)),
    showScene,
    unsubscribe: stores.player.subscribe(() => {
      const former = seen;
      seen = describeFaults(app);
      if (seen !== former) followFaults();
    }),
    run: describeRun(draft, scene),
    faults: seen,
    manualCount: countManualCommands(app),
    isAttempt: false,
    base,
  };
  controls.changed('moved');
}

function followFaults(): void {
  const scenes = listStagedScenes();
  if (staged === null || scenes.length === 0) return;
  const { app } = staged;
  if (!getLessonStore(app).getState().writing) return releaseRun();
  const hasTask = scenes.some(({ key, task }) => task && key === draftStore.store.getState().open);
  staged.isAttempt = (hasTask || staged.isAttempt) && countManualCommands(app) > staged.manualCount;
  if (!staged.isAttempt) void saveStagedFaults();
}

/** Gives the scenes the faults of the cluster view, also those of an attempt. */
export function saveStagedFaults(): Promise<void> {
  if (staged !== null) staged.isAttempt = false;
  updating = updating.then(updateScenes).catch(({ message: why }: Error) => {
    releaseRun();
    showNotice({ key: 'writing.notCarried', values: { why }, tone: 'alert', way: null });
  });
  return updating;
}

const applyChanges =
  (changes: ReadonlyMap<string, DraftSceneChange>) =>
  (draft: LessonDraft): LessonDraft =>
    [...changes].reduce((edited, [key, change]) => editDraftScene(key, change)(edited), draft);

const listRanges = (scenes: readonly DraftScene[]): ReadonlyMap<string, DraftSceneChange> =>
  new Map(scenes.map((scene) => [scene.key, getRange(scene)]));

async function updateScenes(): Promise<void> {
  const [own, scenes] = [staged, listStagedScenes()];
  if (own === null || own.isAttempt || scenes.length === 0) return;
  const { app } = own;
  const [faults, manualCount] = [describeFaults(app), countManualCommands(app)];
  if (faults === own.faults) return;
  const base =
    own.base?.result === describeRanges(scenes) ? own.base : { scenes, faults: own.faults };
  const changes = new Map(listRanges(base.scenes));
  if (faults !== base.faults) {
    const beside = captureComparedScenarios(app);
    for (const [key, change] of await carryScenes(base.scenes, await captureSceneScenario(app)))
      changes.set(key, { ...change, beside: changes.get(key)?.beside && beside });
  }
  const apply = applyChanges(changes);
  const edited = apply(getDraft());
  const carried = edited.scenes.filter(({ key }) => changes.has(key));
  // The author may have opened another draft in the meantime.
  if (carried[0] === undefined) return;
  const run = describeRun(edited, carried[0]);
  Object.assign(own, {
    run,
    faults,
    manualCount,
    base: { ...base, result: describeRanges(carried) },
  });
  draftStore.change(() => edited);
  notifyOfChange(own, scenes, carried);
}

function notifyOfChange(
  own: StagedRun,
  before: readonly DraftScene[],
  after: readonly DraftScene[],
): void {
  const closeWarning = (): void => {
    for (const { id, key } of noticeStore.getState().notices)
      if (key === 'writing.toCheck') closeNotice(id);
  };
  const detach = (): void => {
    releaseRun();
    closeWarning();
    draftStore.change(applyChanges(listRanges(before)));
    getActiveApp(own.app).controls.changed('moved');
  };
  const values = { count: after.length, context: getDraft().mode ?? '' };
  showNotice({
    key: 'writing.runChanged',
    values,
    tone: 'info',
    way: { key: 'writing.detach', go: detach },
  });
  const flagged = after.filter(({ stop }) => stop !== undefined);
  if (flagged.length === 0) return closeWarning();
  const check = (): void => {
    own.app.stores.view.setState({ panel: null });
    own.showScene(flagged[0]!.key);
  };
  showNotice({
    key: 'writing.toCheck',
    values: { count: flagged.length },
    tone: 'info',
    way: { key: 'writing.check', go: check },
  });
}

// The editor's Undo, or another tab, can give the scenes another run.
draftStore.store.subscribe(({ draft, open }, before) => {
  if (draft === before.draft || listStagedScenes(draft).length > 0) return;
  const former = listStagedScenes(before.draft);
  const kept = draft.scenes.filter(({ key }) => former.some((one) => one.key === key));
  if (staged === null || kept.length === 0 || getActiveApp(staged.app).mode !== staged.app.mode)
    return;
  if (getLessonStore(staged.app).getState().writing && pageStore.getState().index === null)
    staged.showScene((kept.find(({ key }) => key === open) ?? kept[0]!).key);
});
