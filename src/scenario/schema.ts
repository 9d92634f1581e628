/**
 * The only way to turn an untrusted value into a `Scenario`. The value is copied as plain JSON,
 * migrated, checked for structure, semantics and algorithm compatibility, and rebuilt in canonical
 * key order. Invalid input never throws.
 */
import type { Algorithm } from '../engine/protocol';
import type { Problem, Result, Scenario } from './types';
import { registry } from '../algorithms/registry';
import { arrange } from './arrange';
import { otherNodesOf } from './assemble';
import { doubtsOf } from './doubts';
import { checkFit } from './fitting';
import { readShape } from './issues';
import type { Mode } from './issues';
import { Findings, checkMeaning } from './meaning';
import { migrateSchema } from './migrations';
import { askNearest } from './nearest';
import { isJsonObject, plainJson } from './plain';
import { nodeIds } from './nodes';
import { oneOf, problemAt, quote, refuse, refuseAt } from './problems';
import { looseScenario, strictScenario } from './shape';
import { markUnsupportedTargets } from './unsupportedTargets';

export type { Mode };

/**
 * Returns the algorithm ID of a document, so that the algorithm can be loaded before
 * `validateScenario`. Fails if the document is not an object or its algorithm is missing or
 * unknown.
 */
export function algorithmOf(
  document: unknown,
  known: readonly string[] = registry.map((line) => line.id),
): Result<string> {
  if (typeof document !== 'object' || document === null || Array.isArray(document)) {
    const hint = 'Open a file saved by Conclave, or use one as a template.';
    return refuseAt('', `A scenario must be a JSON object, not ${quote(document)}.`, hint);
  }
  const id: unknown = Object.hasOwn(document, 'algorithm')
    ? Reflect.get(document, 'algorithm')
    : undefined;
  const hint = `Use ${oneOf(known)}.`;
  if (id === undefined && Object.hasOwn(document, 'scenes')) {
    const way = 'Open the file in the app, or run it with the "lesson" subcommand.';
    return refuseAt('', 'This is a lesson, not a scenario.', way);
  }
  if (id === undefined)
    return refuseAt('algorithm', 'The scenario does not specify an algorithm.', hint);
  const found = known.find((one) => one === id);
  if (found !== undefined) return { ok: true, value: found };
  return refuseAt('algorithm', `Unknown algorithm ${quote(id)}.`, askNearest(id, known, hint));
}

/**
 * Returns the validated scenario, or up to 20 problems. If `algorithm` is null, parameters, message
 * types and timers are not checked.
 */
export function validate(
  document: unknown,
  algorithm: Algorithm | null,
  mode: Mode,
): Result<Scenario> {
  const plain = plainJson(document);
  if (!plain.ok) return plain;
  if (!isJsonObject(plain.value)) {
    const hint = 'Open a file saved by Conclave, or use one as a template.';
    return refuseAt('', `A scenario must be a JSON object, not ${quote(plain.value)}.`, hint);
  }
  const current = migrateSchema(plain.value);
  if (!current.ok) return current;
  const shape = readShape(strictScenario, looseScenario, current.value, mode);
  if (!shape.ok) return shape;

  const found = new Findings();
  const otherNodes = algorithm === null ? null : otherNodesOf(shape.value, algorithm);
  checkMeaning(shape.value, found, otherNodes);
  let scenario = shape.value;
  let notes: Problem[] = [...(shape.notes ?? [])];
  if (notes.length > 0) {
    const nodes = [...nodeIds(scenario.nodes), ...(otherNodes ?? [])];
    const marked = markUnsupportedTargets(current.value, scenario, nodes);
    scenario = marked.scenario;
    const others = notes.filter(({ path }) => !marked.notes.some((note) => note.path === path));
    notes = [...marked.notes, ...others];
  }
  if (algorithm !== null) {
    const fit = checkFit(scenario, algorithm, found);
    if (mode === 'file') notes.push(...fit.unknownKeys);
    else found.problems.push(...fit.unknownKeys);
    // Object spread preserves the position of existing keys.
    if (scenario.params !== undefined) scenario = { ...scenario, params: fit.params };
    if (scenario.commands !== undefined) scenario = { ...scenario, commands: fit.commands };
    if (fit.workload !== undefined) scenario = { ...scenario, workload: fit.workload };
  }
  if (found.problems.length > 0) return refuse(found.problems);
  for (const doubt of algorithm === null ? [] : doubtsOf(scenario, algorithm)) {
    notes.push(problemAt('params', doubt, 'The simulation will run anyway.'));
  }
  return {
    ok: true,
    value: arrange(scenario, otherNodes ?? []),
    ...(notes.length > 0 && { notes }),
  };
}
