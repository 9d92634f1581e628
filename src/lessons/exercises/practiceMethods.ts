/** Finds what Practice asks about an exercise's algorithm, and which of its explanations hold for the exercise. */
import type { Algorithm } from '../../engine/protocol';
import { getConventionValues } from '../../scenario/exercise/conventions';
import { findDefinition } from '../../scenario/exercise/definitions';
import { isStartCommand, resolveStarters } from '../../scenario/exercise/exerciseScenario';
import { readTwists } from '../../scenario/exercise/twists';
import { getCandidateIds } from '../../scenario/expandNodeList';
import type { Scenario } from '../../scenario/types';
import { loadPracticeCatalog } from '../lessonCatalog';
import type { LoadedLessonScene } from '../readLesson';
import type { AnswerSpec, SceneTemplate } from '../types';

/** Loads the practice scenes of the scenario's algorithm and variant. */
export async function loadPracticeScenes(
  scenario: Scenario,
): Promise<readonly LoadedLessonScene[]> {
  const entries = await loadPracticeCatalog(scenario.algorithm);
  const topics = await Promise.all(entries.map(({ load }) => load()));
  return topics
    .flatMap(({ scenes }) => scenes)
    .filter((one) => findDefinition(one.scenario) === findDefinition(scenario));
}

const getMessageType = (spec: AnswerSpec): string | undefined =>
  'messageType' in spec ? spec.messageType : undefined;

function asks({ scene }: LoadedLessonScene, spec: AnswerSpec): boolean {
  const asked = scene.ask?.answer;
  return asked?.of === spec.of && getMessageType(asked) === getMessageType(spec);
}

export const isPracticed = (practice: readonly LoadedLessonScene[], spec: AnswerSpec): boolean =>
  practice.some((one) => asks(one, spec));

/** Returns equal texts for scenarios that follow the same rules, and null if there is a twist. */
function describeSetup(scenario: Scenario, algorithm: Algorithm): string | null {
  const { timing, network, bug, commands = [], params = {}, initial = {} } = scenario;
  const definition = findDefinition(scenario);
  if (definition === null || timing !== 'textbook' || network || bug) return null;
  if (!commands.every(isStartCommand) || readTwists(scenario, algorithm).length > 0) return null;
  const { conventions, startersParam } = definition;
  const values = getConventionValues(scenario, conventions);
  const known = ['variant', startersParam, ...conventions.map(({ id }) => id)];
  return JSON.stringify([
    // New exercises get a recommended option, which must not cost them their hints.
    conventions.map(({ id, recommended }) => recommended ?? values[id]),
    Object.entries(params).filter(([name]) => !known.includes(name)),
    initial.leader !== undefined && !initial.down?.includes(initial.leader),
  ]);
}

const countLive = ({ nodes, initial }: Scenario): number =>
  getCandidateIds(nodes).length - (initial?.down?.length ?? 0);

function hasSimilarStarters(
  template: Scenario,
  vary: SceneTemplate,
  scenario: Scenario,
  algorithm: Algorithm,
): boolean {
  const own = resolveStarters(template, algorithm).length;
  const drawn = vary.starters ?? (own === countLive(template) ? 'all' : own);
  const { length } = resolveStarters(scenario, algorithm);
  if (drawn === 'all') return length === countLive(scenario);
  return typeof drawn === 'number' ? length === drawn : length >= drawn[0];
}

/** An explanation assumes its template's rules, faults and initiators, and can be wrong for others. */
function covers(
  { scenario: template, scene, sharedBy }: LoadedLessonScene,
  scenario: Scenario,
  algorithm: Algorithm,
): boolean {
  const { vary = {} } = sharedBy?.[0] ?? scene;
  const setup = describeSetup(scenario, algorithm);
  return (
    setup !== null &&
    setup === describeSetup(template, algorithm) &&
    (template.initial?.leader === undefined || scenario.initial?.leader !== undefined) &&
    vary.partition === undefined &&
    (scenario.initial?.down?.length ? vary.down !== undefined : [vary.down ?? 0].flat()[0] === 0) &&
    hasSimilarStarters(template, vary, scenario, algorithm)
  );
}

/** Returns Practice's explanation of how to find this answer, with its placeholders. */
export function findPracticeMethod(
  practice: readonly LoadedLessonScene[],
  spec: AnswerSpec,
  scenario: Scenario,
  algorithm: Algorithm,
): string | undefined {
  const { ask } =
    practice.find((one) => asks(one, spec) && covers(one, scenario, algorithm))?.scene ?? {};
  return ask?.answer === undefined ? undefined : ask.because;
}
