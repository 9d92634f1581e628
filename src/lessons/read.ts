/**
 * Turns a lesson document into a playable lesson: validates it and loads each scene's scenario and
 * algorithm.
 */
import type { Algorithm } from '../engine/protocol';
import { loadProperties } from '../properties/registry';
import { parseFile } from '../scenario/document';
import { findEntry } from '../scenario/library';
import { loadDocument } from '../scenario/load';
import { Findings } from '../scenario/meaning';
import { problemAt, quote, refuse, refuseAt } from '../scenario/problems';
import type { Mode } from '../scenario/schema';
import type { Command, Problem, Result, Scenario } from '../scenario/types';
import { shiftUsOf } from '../scenario/shift';
import { usOf } from '../scenario/times';
import { findVersionWarning } from '../scenario/versionWarning';
import { createSession } from '../session/createSession';
import type { BesideRun } from './beside';
import { loadBeside } from './beside';
import { checkEnd, checkScene } from './meaning';
import { lessonShape } from './shape';
import type { Lesson, Scene } from './types';

/** A lesson scene together with its loaded scenario and algorithm. */
export interface LoadedScene {
  readonly scene: Scene;
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
  /** The scene's comparison clusters. */
  readonly beside?: readonly BesideRun[];
}

export interface LoadedLesson {
  readonly lesson: Lesson;
  /** One entry per scene of the lesson, in the same order. */
  readonly scenes: readonly LoadedScene[];
}

type Run = Pick<LoadedScene, 'scenario' | 'algorithm'>;

/**
 * Turns user commands recorded by the lesson's author into scripted commands, so that only the
 * learner's actions count as user actions. `shiftMs` delays scripted commands, so the shift is
 * subtracted from their times first.
 */
export function asScript(scenario: Scenario): Scenario {
  const { commands, ...rest } = scenario;
  if (commands === undefined) return rest;
  const shiftUs = shiftUsOf(scenario);
  const scripted = ({ origin, ...command }: Command): Command => {
    const { atMs } = command;
    const isMoved = origin === 'hand' && shiftUs > 0 && typeof atMs === 'number';
    return isMoved ? { ...command, atMs: Math.max(0, usOf(atMs) - shiftUs) / 1000 } : command;
  };
  return { ...rest, commands: commands.map(scripted) };
}

/** Loads a scene's scenario and algorithm from a scenario library ID or an inline scenario. */
export async function loadRun(scenario: Scene['scenario'], mode: Mode): Promise<Result<Run>> {
  if (typeof scenario !== 'string') {
    const read = await loadDocument(scenario, mode);
    const warning = read.ok ? findVersionWarning(read.value) : null;
    return read.ok && warning ? { ...read, notes: [warning, ...(read.notes ?? [])] } : read;
  }
  const entry = await findEntry(scenario);
  if (entry !== null) return entry.load();
  const problem = `The library has no scenario named ${quote(scenario)}.`;
  return refuseAt('', problem, 'Use a scenario library ID, such as raft/old-leader.');
}

function within(path: string, problems: readonly Problem[]): readonly Problem[] {
  return problems.map(({ path: inner, problem, hint }) =>
    problemAt(inner === '' ? path : `${path}.${inner}`, problem, hint),
  );
}

/** Validates a lesson document and loads each scene's scenario, algorithm and properties. */
export async function readLesson(
  document: unknown,
  mode: Mode = 'file',
): Promise<Result<LoadedLesson>> {
  const shape = lessonShape(document, mode);
  if (!shape.ok) return shape;
  const found = new Findings();
  const problems: Problem[] = [];
  const notes: Problem[] = [...(shape.notes ?? [])];
  const scenes: LoadedScene[] = [];
  for (const [at, scene] of shape.value.scenes.entries()) {
    const run = await loadRun(scene.scenario, mode);
    const path = `scenes[${at}].scenario`;
    if (!run.ok) {
      problems.push(...within(path, run.problems));
      continue;
    }
    notes.push(...within(path, run.notes ?? []));
    const { algorithm } = run.value;
    const scenario = asScript(run.value.scenario);
    await loadProperties(algorithm.id, algorithm.workload?.id);
    checkScene(shape.value, at, createSession(scenario, algorithm), found);
    const others = await loadBeside(
      scene.beside ?? [],
      { scenario, algorithm },
      `scenes[${at}].beside`,
      mode,
    );
    if (!others.ok) problems.push(...others.problems);
    else {
      notes.push(...(others.notes ?? []));
      const beside = others.value.map((one) => ({ ...one, scenario: asScript(one.scenario) }));
      scenes.push({ scene, scenario, algorithm, ...(beside.length > 0 && { beside }) });
    }
  }
  checkEnd(shape.value, found);
  problems.push(...found.problems);
  if (problems.length > 0) return refuse(problems);
  const value = { lesson: shape.value, scenes };
  return { ok: true, value, ...(notes.length > 0 && { notes }) };
}

/** Parses and loads the contents of a lesson file. */
export async function readLessonText(text: string): Promise<Result<LoadedLesson>> {
  const document = parseFile(text);
  return document.ok ? readLesson(document.value) : document;
}
