/**
 * Immutable edits to a draft lesson. Each returns a new draft, or the same draft if nothing
 * changes.
 */
import { hasVariants } from '../../../../lessons';
import type { LessonDraft, DraftScene } from './lessonDraft';
import { sanitizeLabel } from './lessonDraft';

/** A partial update to a scene. An undefined value removes the field. */
export type DraftSceneChange = {
  readonly [K in Exclude<keyof DraftScene, 'key'>]?: DraftScene[K] | undefined;
};

type Chain = readonly [DraftScene, ...DraftScene[]];

function applySceneChange(scene: DraftScene, change: DraftSceneChange): DraftScene {
  // A former end stands in only for the end that corrected it.
  const isMoved = 'until' in change && JSON.stringify(change.until) !== JSON.stringify(scene.until);
  const entries = Object.entries({
    ...scene,
    ...(isMoved && { formerUntil: undefined }),
    ...change,
  });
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

/** Splits scenes into chains: a scene, followed by those that continue it. */
function listChains(scenes: readonly DraftScene[]): readonly Chain[] {
  const chains: [DraftScene, ...DraftScene[]][] = [];
  for (const scene of scenes) {
    const last = chains.at(-1);
    if (scene.continues && last) last.push(scene);
    else chains.push([scene]);
  }
  return chains;
}

export const findChain = ({ scenes }: LessonDraft, key: string): readonly DraftScene[] =>
  listChains(scenes).find((chain) => chain.some((scene) => scene.key === key)) ?? [];

/** A new scenario also applies to the scenes that share or continue this scene's run. */
export function editDraftScene(key: string, change: DraftSceneChange) {
  return (draft: LessonDraft): LessonDraft => {
    const edited = updateScene(key, () => change)(draft);
    const { scenario } = change;
    if (scenario === undefined) return edited;
    const getSource = ([first]: readonly DraftScene[]) => first?.sourceKey ?? first?.key;
    const source = getSource(findChain(edited, key));
    const scenes = listChains(edited.scenes).flatMap((chain) =>
      getSource(chain) === source ? chain.map((scene) => ({ ...scene, scenario })) : chain,
    );
    return { ...edited, scenes };
  };
}

/**
 * Without a seed, the title decides the variants and identifies homework, so the title becomes the
 * seed. `untitled` is the title under which a lesson without one is exported.
 */
export function keepIdentity(draft: LessonDraft, untitled: string): LessonDraft {
  const needsSeed = draft.mode === 'homework' || hasVariants({ v: 1, ...draft });
  return needsSeed ? { seed: sanitizeLabel(draft.title) || untitled, ...draft } : draft;
}

export function renameDraft(title: string, untitled: string) {
  return (draft: LessonDraft): LessonDraft => ({ ...keepIdentity(draft, untitled), title });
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
 * there on the way up, and the source takes it along on the way down. The steps of a run move together.
 */
export function moveDraftScene(key: string, by: number) {
  return (draft: LessonDraft): LessonDraft => {
    const chains = listChains(draft.scenes);
    const index = draft.scenes.findIndex((scene) => scene.key === key);
    if (index < 0 || by === 0) return draft;
    const chainIndexes = chains.flatMap((one, at) => one.map(() => at));
    const at = chainIndexes[index]!;
    const chain = chains[at]!;
    const target = chainIndexes[Math.max(0, index + by)] ?? chains.length;
    const others = chains.filter((one) => one !== chain);
    const first = others.findIndex(([one]) => one.key === chain[0].sourceKey) + 1;
    const isPart = ([{ sourceKey }]: Chain): boolean => sourceKey === chain[0].key;
    // A step down must get past a scene that is not one of this scene's own parts.
    const least =
      by > 0 ? others.findIndex((one, place) => place >= at && !isPart(one)) + 1 : first;
    const to = Math.max(
      least,
      Math.min(others.length, target === at ? at + Math.sign(by) : target),
    );
    if (to === at || (by > 0 && least === 0)) return draft;
    const above = others.slice(0, to);
    const scenes = [
      ...above.filter((one) => !isPart(one)),
      chain,
      ...above.filter(isPart),
      ...others.slice(to),
    ].flat();
    return { ...draft, scenes };
  };
}
