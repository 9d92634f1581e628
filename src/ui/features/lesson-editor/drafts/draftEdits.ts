/**
 * Immutable edits to a draft lesson. Each returns a new draft, or the same draft if nothing
 * changes.
 */
import { hasVariants } from '../../../../lessons';
import type { LessonDraft, DraftScene } from './lessonDraft';

/** A partial update to a scene. An undefined value removes the field. */
export type DraftSceneChange = {
  readonly [K in Exclude<keyof DraftScene, 'key'>]?: DraftScene[K] | undefined;
};

function applySceneChange(scene: DraftScene, change: DraftSceneChange): DraftScene {
  const entries = Object.entries({ ...scene, ...change });
  return Object.fromEntries(
    entries.filter(([, value]) => value !== undefined),
  ) as unknown as DraftScene;
}

function updateScene(key: string, getChange: (scene: DraftScene) => DraftSceneChange) {
  return (draft: LessonDraft): LessonDraft => ({
    ...draft,
    scenes: draft.scenes.map((scene) =>
      scene.key === key ? applySceneChange(scene, getChange(scene)) : scene,
    ),
  });
}

/** A new scenario also applies to the scenes that share this scene's run. */
export function editDraftScene(key: string, change: DraftSceneChange) {
  return (draft: LessonDraft): LessonDraft => {
    const edited = updateScene(key, () => change)(draft);
    const { scenario } = change;
    if (scenario === undefined) return edited;
    const source = draft.scenes.find((scene) => scene.key === key)?.sourceKey ?? key;
    const scenes = edited.scenes.map((scene) =>
      (scene.sourceKey ?? scene.key) === source ? { ...scene, scenario } : scene,
    );
    return { ...edited, scenes };
  };
}

/**
 * Renames the lesson. Without a seed, its instances depend on its title, so the old title becomes the
 * seed. `untitled` is the title under which a lesson without one is exported.
 */
export function renameDraft(title: string, untitled: string) {
  return (draft: LessonDraft): LessonDraft => {
    const needsSeed = draft.seed === undefined && hasVariants({ v: 1, ...draft });
    return { ...draft, title, ...(needsSeed && { seed: draft.title.trim() || untitled }) };
  };
}

/**
 * Adds a question or task to a lesson scene. If that changes the scene's end time, the old end time
 * is remembered.
 */
export const addSceneExercise = (key: string, change: DraftSceneChange) =>
  updateScene(key, ({ until }) => {
    const movesEnd = 'until' in change && JSON.stringify(change.until) !== JSON.stringify(until);
    return movesEnd ? { ...change, previousEnd: until ?? null } : change;
  });

export const removeSceneExercise = (key: string, kind: 'ask' | 'task') =>
  updateScene(key, ({ previousEnd }) => ({
    [kind]: undefined,
    ...(previousEnd !== undefined && { until: previousEnd ?? undefined, previousEnd: undefined }),
  }));

/** Renames a lesson scene, and updates the answer options that link to it. */
export function renameDraftScene(key: string, title: string) {
  return (draft: LessonDraft): LessonDraft => {
    const old = draft.scenes.find((scene) => scene.key === key)?.title;
    const scenes = draft.scenes.map((scene): DraftScene => {
      const own = scene.key === key ? { ...scene, title } : scene;
      const { ask } = own;
      if (ask?.options === undefined || !ask.options.some(({ see }) => see === old)) return own;
      const options = ask.options.map((one) => (one.see === old ? { ...one, see: title } : one));
      return { ...own, ask: { ...ask, options } };
    });
    return { ...draft, scenes };
  };
}

/**
 * Moves a lesson scene up or down the list by `by` positions. A part stays after its source: it stops
 * there on the way up, and the source takes it along on the way down.
 */
export function moveDraftScene(key: string, by: number) {
  return (draft: LessonDraft): LessonDraft => {
    const at = draft.scenes.findIndex((scene) => scene.key === key);
    const scene = draft.scenes[at];
    if (scene === undefined) return draft;
    const others = draft.scenes.filter((one) => one !== scene);
    const first = others.findIndex((one) => one.key === scene.sourceKey) + 1;
    const isPart = ({ sourceKey }: DraftScene): boolean => sourceKey === key;
    // A step down must get past a scene that is not one of this scene's own parts.
    const least =
      by > 0 ? others.findIndex((one, index) => index >= at && !isPart(one)) + 1 : first;
    const to = Math.max(least, Math.min(others.length, at + by));
    if (to === at || (by > 0 && least === 0)) return draft;
    const above = others.slice(0, to);
    const scenes = [
      ...above.filter((one) => !isPart(one)),
      scene,
      ...above.filter(isPart),
      ...others.slice(to),
    ];
    return { ...draft, scenes };
  };
}
