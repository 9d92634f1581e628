/**
 * Unknown keys in a file are dropped with a note. That is unsafe if the key was meant to restrict a
 * command to some nodes, as in `{"do": "heal", "node": "n2"}`: without the key, the
 * command would affect all nodes. Such a command is marked instead, and the engine skips it.
 */
import type { Command, Json, NodeId } from '../../engine/protocol';
import { COMMAND_TARGET_ROLES, STORE_LEADER_ROLE } from '../schema/valueSchemas';
import { MAX_REPORTED_VALIDATION_PROBLEMS } from '../limits';
import { isJsonObject } from '../copyAsPlainJson';
import type { JsonObject } from '../copyAsPlainJson';
import { createValidationProblem, formatValueForErrorMessage } from './validationProblems';
import type { PathSegment } from './validationProblems';
import type { Problem, Scenario } from '../types';

const TARGET_KEY = /^(nodes?|from|to|links?|groups?|targets?)$/i;
/** Matches keys used for comments, which are never targets even if their value is a node ID. */
const REMARK_KEY = /^(_.*|\/\/|comments?|notes?|name|label|description|why)$/i;

/**
 * Returns a hint on how to restrict a command that affects everything by default. Returns null for
 * commands that always name their targets.
 */
function suggestFix(command: Command): string | null {
  switch (command.do) {
    case 'set':
      if ('params' in command) return command.node === undefined ? 'Use "node".' : null;
      return 'network' in command ? 'Use "link" with "from" and "to" instead of "network".' : null;
    case 'heal':
      return 'To restore only some links, use "join" with "from" and "to".';
    case 'block':
    case 'unblock':
      return 'Use "from" and "to".';
    case 'hold':
      return 'Use "nodes".';
    case 'detect':
      return 'Failure detection is turned on for all nodes.';
    case 'unhold':
      return 'Use "choose", or a new "hold" for the other nodes.';
    default:
      return null;
  }
}

/** Returns the path of the first key that was dropped from `written` and refers to nodes. */
function findDroppedTarget(
  written: Json | undefined,
  kept: object,
  names: ReadonlySet<string>,
): readonly string[] | null {
  if (!isJsonObject(written)) return null;
  const isName = (value: Json): boolean =>
    typeof value === 'string' &&
    value.split('>').every((part) => names.has(part.trim().toLowerCase()));
  for (const [key, value] of Object.entries(written)) {
    if (Object.hasOwn(kept, key) || REMARK_KEY.test(key)) continue;
    if (TARGET_KEY.test(key) || isName(key) || [value].flat().some(isName)) return [key];
  }
  if (!('network' in kept)) return null;
  const inner = findDroppedTarget(written['network'], kept.network as object, names);
  return inner === null ? null : ['network', ...inner];
}

/** Scenario settings that apply to all nodes, each with a hint on how to restrict it. */
const SETTING_FIXES = [
  ['network', 'Use "links", for example {"n1>n2": {"loss": 1}}.'],
  ['disk', 'Use "nodes", for example {"n1": 20}.'],
] as const;

/**
 * Marks commands that tried to select nodes with an unsupported key, so that they are skipped, and
 * adds a warning for each. A setting with such a key cannot be skipped, so its warning says that it
 * applies to all nodes.
 */
export function markCommandsWithUnsupportedTargets(
  document: JsonObject,
  parsed: Scenario,
  nodes: readonly NodeId[],
): { readonly scenario: Scenario; readonly notes: readonly Problem[] } {
  const written = document['commands'] as readonly Json[];
  const names = new Set(
    [...nodes, ...COMMAND_TARGET_ROLES, STORE_LEADER_ROLE].map((name) => name.toLowerCase()),
  );
  const notes: Problem[] = [];
  for (const [setting, fix] of SETTING_FIXES) {
    const [key] = findDroppedTarget(document[setting], parsed[setting] ?? {}, names) ?? [];
    if (key === undefined) continue;
    const problem = `The key ${formatValueForErrorMessage(key)} is ignored, so ${formatValueForErrorMessage(setting)} applies to all nodes.`;
    notes.push(createValidationProblem([setting, key], problem, fix));
  }
  const commands = parsed.commands?.map((command, index) => {
    const fix = suggestFix(command);
    const keys = fix === null ? null : findDroppedTarget(written[index], command, names);
    if (fix === null || keys === null) return command;
    const path: readonly PathSegment[] = ['commands', index, ...keys];
    const problem = `A ${formatValueForErrorMessage(command.do)} command cannot be restricted with ${formatValueForErrorMessage(keys.at(-1))}, so it is skipped.`;
    notes.push(createValidationProblem(path, problem, fix));
    return { ...command, unsupportedTarget: true as const };
  });
  return {
    scenario: { ...parsed, ...(commands && { commands }) },
    notes: notes.slice(0, MAX_REPORTED_VALIDATION_PROBLEMS),
  };
}
