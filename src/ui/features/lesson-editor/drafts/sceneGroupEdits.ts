/**
 * Edits that involve several scenes of a draft: parts, which share the run of an earlier source
 * scene, and pools of alternatives. A part always comes after its source.
 */
import type { LessonQuestion, LessonScene } from '../../../../lessons';
import { IDLE_SCENARIO } from '../../../../lessons/questions/textOnlyQuestion';
import { applyConvention } from '../../../../scenario/exercise/conventions';
import { findDefinition } from '../../../../scenario/exercise/definitions';
import { MAX_LABEL_CODE_POINTS } from '../../../../scenario/limits';
import { truncateWithEllipsis } from '../../../../scenario/validation/validationProblems';
import { generateRandomId } from '../../../lib/randomId';
import { editDraftScene, findChain, renameDraftScene } from './draftEdits';
import type { DraftScene, LessonDraft } from './lessonDraft';
import { makeUniqueTitle, sanitizeSingleLineText } from './lessonDraft';

type DraftEdit = (draft: LessonDraft) => LessonDraft;

const findScene = ({ scenes }: LessonDraft, key: string): DraftScene | undefined =>
  scenes.find((scene) => scene.key === key);

const listNames = ({ scenes }: LessonDraft): readonly string[] =>
  scenes.flatMap(({ title, pool }) => (pool === undefined ? [title] : [title, pool]));

const applyEdits = (draft: LessonDraft, edits: readonly DraftEdit[]): LessonDraft =>
  edits.reduce((edited, edit) => edit(edited), draft);

/** Returns the source of the scene's run, followed by its parts. */
export function listRunGroup({ scenes }: LessonDraft, scene: DraftScene): readonly DraftScene[] {
  const source = scene.sourceKey ?? scene.key;
  return scenes.filter(({ key, sourceKey = key }) => sourceKey === source);
}

/** All students get the same run where it is told in steps, so it cannot vary or have alternatives. */
export const hasSteps = (draft: LessonDraft, scene: DraftScene): boolean =>
  listRunGroup(draft, scene).some(({ key }) => findChain(draft, key).length > 1);

/** Returns the scene and its alternatives, in order. */
export function listPool({ scenes }: LessonDraft, scene: DraftScene): readonly DraftScene[] {
  return scene.pool === undefined ? [scene] : scenes.filter(({ pool }) => pool === scene.pool);
}

/** Returns the number under which students get the scene. Alternatives share one number. */
export function getQuestionNumber({ scenes }: LessonDraft, scene: DraftScene): number {
  const getId = ({ key, pool }: DraftScene): string => (pool === undefined ? key : `pool ${pool}`);
  return [...new Set(scenes.map(getId))].indexOf(getId(scene)) + 1;
}

const joinTitles = (members: readonly DraftScene[]): string =>
  truncateWithEllipsis(
    members.map(({ title }) => title.trim() || '?').join(' or '),
    MAX_LABEL_CODE_POINTS - 1,
  );

/** A pool is named after all of its alternatives, until the author gives it another name. */
function keepPoolsNamed(edit: DraftEdit): DraftEdit {
  return (before) => {
    const listMembers = ({ scenes }: LessonDraft, name: string): readonly DraftScene[] =>
      scenes.filter(({ pool }) => pool === name);
    const after = edit(before);
    const names = [...new Set(after.scenes.flatMap(({ pool }) => pool ?? []))].filter((name) => {
      const former = listMembers(before, name);
      return former.length === 0 || name === joinTitles(former);
    });
    return applyEdits(
      after,
      names.map((name) => renamePool(name, joinTitles(listMembers(after, name)))),
    );
  };
}

export const retitleScene = (key: string, title: string): DraftEdit =>
  keepPoolsNamed(renameDraftScene(key, title));

function insertPart(draft: LessonDraft, source: DraftScene, part: DraftScene): LessonDraft {
  const last = findChain(draft, (listRunGroup(draft, source).at(-1) ?? source).key).at(-1)?.key;
  const at = draft.scenes.findIndex(({ key }) => key === last) + 1;
  const { vary: _, ...rest } = part;
  const title = makeUniqueTitle(part.title, listNames(draft));
  const added = { ...rest, title, scenario: source.scenario, sourceKey: source.key };
  return { ...draft, scenes: draft.scenes.toSpliced(at, 0, added) };
}

/**
 * Adds an empty part with the key `partKey` to the run of the scene `key`. Every alternative of a
 * pool gets such a part, because all students must have the same number of questions.
 */
export function addPart(
  key: string,
  partKey: string,
  formatTitle: (source: DraftScene, number: number) => string,
): DraftEdit {
  return keepPoolsNamed((draft) => {
    const scene = findScene(draft, key);
    if (scene === undefined) return draft;
    const [source = scene, ...parts] = listRunGroup(draft, scene);
    const getTitle = (one: DraftScene): string => formatTitle(one, parts.length + 2);
    const pool = source.pool !== undefined && generateRandomId();
    return listPool(draft, source).reduce((edited, one) => {
      const { scenario, from, until, show } = one;
      return insertPart(edited, one, {
        key: one === source ? partKey : generateRandomId(),
        title: getTitle(one),
        scenario,
        ...(from && { from }),
        ...(until && { until }),
        ...(show && { show }),
        ...(pool !== false && { pool }),
      });
    }, draft);
  });
}

/** Dissolves the given pools if only one scene is left in them. */
function dissolvePools(draft: LessonDraft, former: readonly DraftScene[]): LessonDraft {
  const alone = draft.scenes.filter(
    (scene) =>
      former.some(({ pool }) => pool === scene.pool) && listPool(draft, scene).length === 1,
  );
  return applyEdits(
    draft,
    alone.map(({ key }) => editDraftScene(key, { pool: undefined })),
  );
}

/** Deletes a scene. If it has parts, the first of them takes over its run. So does its next step. */
export function deleteDraftScene(key: string): DraftEdit {
  return keepPoolsNamed((draft) => {
    const scene = findScene(draft, key);
    if (scene === undefined) return draft;
    const parts = draft.scenes.filter(({ sourceKey }) => sourceKey === key);
    const edits = parts.map((part, at) =>
      editDraftScene(
        part.key,
        at === 0 ? { sourceKey: undefined, vary: scene.vary } : { sourceKey: parts[0]?.key },
      ),
    );
    const [first, next] = findChain(draft, key);
    if (first === scene && next !== undefined) {
      const { from, beside, show } = scene;
      edits.push(
        editDraftScene(next.key, { continues: undefined, from, beside, show: next.show ?? show }),
      );
    }
    const scenes = draft.scenes.filter((one) => one !== scene);
    return dissolvePools(applyEdits({ ...draft, scenes }, edits), [scene]);
  });
}

/** Sets the points of a question or task, and of its alternatives, which must be worth the same. */
export function setPoints(key: string, kind: 'ask' | 'task', points: number): DraftEdit {
  return (draft) => {
    const scene = findScene(draft, key);
    if (scene === undefined) return draft;
    const edits = listPool(draft, scene).map((one) =>
      editDraftScene(one.key, { [kind]: one[kind] && { ...one[kind], points } }),
    );
    return applyEdits(draft, edits);
  };
}

/** Takes a scene and its parts out of their pools. */
export function leavePool(key: string): DraftEdit {
  return keepPoolsNamed((draft) => {
    const scene = findScene(draft, key);
    const group = scene === undefined ? [] : listRunGroup(draft, scene);
    const edits = group.map((one) => editDraftScene(one.key, { pool: undefined }));
    return dissolvePools(applyEdits(draft, edits), group);
  });
}

/**
 * Makes a scene an alternative of `targetKey`, worth the same points, and moves it there. Their parts
 * are paired in order, so both need the same number of parts.
 */
export function joinPool(key: string, targetKey: string): DraftEdit {
  const join = keepPoolsNamed((draft) => {
    const [scene, target] = [findScene(draft, key), findScene(draft, targetKey)];
    if (scene === undefined || target === undefined) return draft;
    const group = listRunGroup(draft, scene);
    const edits = listRunGroup(draft, target).flatMap((other, at) => {
      const pool = other.pool ?? generateRandomId();
      return [
        editDraftScene(other.key, { pool }),
        editDraftScene(group[at]?.key ?? other.key, { pool }),
        ...(['ask', 'task'] as const).map((kind) =>
          setPoints(other.key, kind, other[kind]?.points ?? 1),
        ),
      ];
    });
    const rest = draft.scenes.filter((one) => !group.includes(one));
    const pooled = listPool(draft, target)
      .flatMap((one) => listRunGroup(draft, one))
      .flatMap((one) => findChain(draft, one.key));
    const at = rest.findLastIndex((one) => pooled.includes(one)) + 1;
    return applyEdits({ ...draft, scenes: rest.toSpliced(at, 0, ...group) }, edits);
  });
  return (draft) => join(leavePool(key)(draft));
}

/** Renames a pool. A number is appended if another scene or pool has that name. */
export function renamePool(pool: string, name: string): DraftEdit {
  return (draft) => {
    const others = draft.scenes.filter((scene) => scene.pool !== pool);
    const unique = makeUniqueTitle(name, listNames({ ...draft, scenes: others }));
    const scenes = draft.scenes.map((scene) =>
      scene.pool === pool ? { ...scene, pool: unique } : scene,
    );
    return { ...draft, scenes };
  };
}

export const getQuestionOrigin = (topicId: string, { title }: LessonScene): string =>
  `${topicId}/${title}`;

/** Names a question after its topic, without repeating words as in "Raft votes: Votes". */
function combineTitles(topic: string, question: string): string {
  const [name = topic] = topic.split(':');
  if (name.toLowerCase().includes(question.toLowerCase())) return name;
  return question.includes(name) ? question : `${name}: ${question}`;
}

function withRecommendedConventions(scenario: LessonScene['scenario']): LessonScene['scenario'] {
  if (typeof scenario === 'string') return scenario;
  return (findDefinition(scenario)?.conventions ?? []).reduce(
    (changed, one) => (one.recommended ? applyConvention(changed, one, one.recommended) : changed),
    scenario,
  );
}

/**
 * Adds a copy of a ready-made question. `group` lists the scenes of its topic that share its run,
 * source first. The copy becomes a part if the draft already has one of them.
 */
export function addReadyMadeQuestion(
  key: string,
  topic: { readonly id: string; readonly title: string },
  scene: LessonScene,
  group: readonly LessonScene[],
): DraftEdit {
  return (draft) => {
    const { pool: _pool, part: _part, sameRunAs: _sameRunAs, ...content } = scene;
    const copy = {
      ...content,
      key,
      title: sanitizeSingleLineText(combineTitles(topic.title, scene.title), MAX_LABEL_CODE_POINTS),
      origin: getQuestionOrigin(topic.id, scene),
    };
    const origins = group.map((one) => getQuestionOrigin(topic.id, one));
    const sibling = draft.scenes.find(
      ({ origin = '', pool }) => origins.includes(origin) && pool === undefined,
    );
    if (sibling !== undefined)
      return insertPart(draft, listRunGroup(draft, sibling)[0] ?? sibling, copy);
    const [{ scenario, vary, say } = scene] = group;
    const title = makeUniqueTitle(copy.title, listNames(draft));
    const added = {
      ...(say !== undefined && { say }),
      ...copy,
      title,
      scenario: withRecommendedConventions(scenario),
      ...(vary && { vary }),
    };
    return { ...draft, scenes: [...draft.scenes, added] };
  };
}

/** Adds the scenes that `add` creates, which share one run, as an alternative of `targetKey`. */
export function addAlternative(targetKey: string, add: readonly DraftEdit[]): DraftEdit {
  return (draft) => {
    const added = applyEdits({ ...draft, scenes: [] }, add).scenes.map((scene) => ({
      ...scene,
      title: makeUniqueTitle(scene.title, listNames(draft)),
    }));
    const [first] = added;
    if (first === undefined) return draft;
    return joinPool(first.key, targetKey)({ ...draft, scenes: [...draft.scenes, ...added] });
  };
}

export function addTextOnlyQuestion(key: string, title: string, ask: LessonQuestion): DraftEdit {
  return (draft) => {
    const unique = makeUniqueTitle(title, listNames(draft));
    const added = { key, title: unique, textOnly: true, scenario: IDLE_SCENARIO, ask } as const;
    return { ...draft, scenes: [...draft.scenes, added] };
  };
}

/** Returns the points that one student can earn. A pool counts once. */
export function sumPoints(scenes: readonly LessonScene[]): number {
  const counted = scenes.filter(
    ({ pool }, at) => pool === undefined || scenes.findIndex((one) => one.pool === pool) === at,
  );
  const points = counted
    .flatMap(({ ask, task }) => [ask, task])
    .map((one) => (one ? (one.points ?? 1) : 0));
  return points.reduce((sum, one) => sum + one, 0);
}
