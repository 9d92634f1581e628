/**
 * Corrects case and surrounding whitespace in the keys, commands, roles and node IDs of a
 * handwritten scenario. Runs before any other processing of a file, so that migrations and
 * validation see the same spelling. Parameter values and free text are not changed.
 */
import { registry } from '../algorithms/registry';
import type { Algorithm, Json } from '../engine/protocol';
import { variantFor } from '../engine/variants';
import { workloadKinds } from '../workloads/registry';
import { COMMAND_WORDS } from './commandShape';
import { ROLES, STORE_LEADER } from './fields';
import { NODES_MAX, PROBLEMS_MAX } from './limits';
import { meant } from './nearest';
import type { JsonObject } from './plain';
import { isJsonObject } from './plain';
import type { PathStep } from './problems';
import { problemAt, quote } from './problems';
import { SCENARIO_KEYS } from './shape';
import type { Problem } from './types';

/** Keys whose values hold algorithm-specific names or user text, and are not normalized here. */
const FREE = ['params', 'op', 'args'];
/** Keys whose values are objects indexed by node ID or link name. */
const BY_NODE = ['clocks', 'logs', 'links', 'seats'];
/** Keys whose values name nodes, roles, links or messages, singly or in a list. */
const NAMING = ['node', 'nodes', 'from', 'to', 'groups', 'leader', 'select', 'message'];
/** Matches the separators in a link or message name such as `n1>n2#14`. */
const JOINTS = /([>#])/;
/** Matches IDs of nodes added by an algorithm or a workload, such as `b1`. */
const OTHER_NODE = /^\s*[a-z]\d{1,2}\s*$/i;

/** A document with corrected spelling, and one note per distinct corrected key. */
export interface Spelt {
  readonly document: JsonObject;
  readonly notes: readonly Problem[];
}

/**
 * Corrects each key unless the object already has the correctly spelled key. Calls `onChange` for
 * every correction.
 */
function speltKeys(
  object: JsonObject,
  known: readonly string[],
  onChange: (typed: string, key: string) => void,
): readonly (readonly [string, Json])[] {
  return Object.entries(object).map(([typed, value]) => {
    const key = meant(typed, known);
    if (key === null || key === typed || Object.hasOwn(object, key)) return [typed, value];
    onChange(typed, key);
    return [key, value];
  });
}

const readAs = (path: readonly PathStep[], typed: string, key: string): Problem =>
  problemAt(
    [...path, typed],
    `The key ${quote(typed)} was interpreted as ${quote(key)}.`,
    'Correct the spelling.',
  );

class Speller {
  readonly notes: Problem[] = [];
  private readonly noted = new Set<string>();
  private readonly names: readonly string[];

  constructor(ids: readonly string[]) {
    this.names = [...ids, ...ROLES, STORE_LEADER];
  }

  object(object: JsonObject, path: readonly PathStep[]): JsonObject {
    const entries = speltKeys(object, SCENARIO_KEYS, (typed, key) => {
      if (this.noted.has(typed) || this.notes.length >= PROBLEMS_MAX) return;
      this.noted.add(typed);
      this.notes.push(readAs(path, typed, key));
    });
    return Object.fromEntries(
      entries.map(([key, value]) => [key, this.under(key, value, [...path, key])]),
    );
  }

  private under(key: string, value: Json, path: readonly PathStep[]): Json {
    if (FREE.includes(key)) return value;
    if (key === 'workload') return isJsonObject(value) ? withKind(value) : value;
    if (key === 'do') return wordOf(value, COMMAND_WORDS);
    if (key === 'algorithm') {
      const ids = registry.map(({ id }) => id);
      return wordOf(value, ids);
    }
    if (key === 'id') return typeof value === 'string' ? value.trim() : value;
    if (BY_NODE.includes(key) && isJsonObject(value)) return this.byNode(value, path);
    return this.any(value, path, NAMING.includes(key));
  }

  private any(value: Json, path: readonly PathStep[], isNaming: boolean): Json {
    if (typeof value === 'string') return isNaming ? this.name(value) : value;
    if (isJsonObject(value)) return this.object(value, path);
    if (!Array.isArray(value)) return value;
    return (value as readonly Json[]).map((one, at) => this.any(one, [...path, at], isNaming));
  }

  private byNode(object: JsonObject, path: readonly PathStep[]): JsonObject {
    const entries = Object.entries(object).map(([typed, value]): [string, Json] => {
      const name = this.name(typed);
      const isTaken = name !== typed && Object.hasOwn(object, name);
      return [isTaken ? typed : name, this.any(value, [...path, typed], false)];
    });
    return Object.fromEntries(entries);
  }

  /** Normalizes a node ID, role, link name or message name. */
  private name(typed: string): string {
    if (this.names.includes(typed)) return typed;
    const parts = typed.split(JOINTS).map((part) => {
      const name = meant(part, this.names);
      if (name !== null) return name;
      return OTHER_NODE.test(part) ? part.trim().toLowerCase() : part.trim();
    });
    return parts.join('');
  }
}

const wordOf = (value: Json, known: readonly string[]): Json =>
  typeof value === 'string' ? (meant(value, known) ?? value) : value;

function withKind(workload: JsonObject): JsonObject {
  const { kind } = workload;
  return kind === undefined ? workload : { ...workload, kind: wordOf(kind, workloadKinds) };
}

/**
 * Corrects the keys of a non-scenario document, such as a lesson. Values under `skippedKeys` are
 * left unchanged.
 */
export function speltBy(
  document: JsonObject,
  known: readonly string[],
  left: readonly string[],
): Spelt {
  const notes = new Map<string, Problem>();
  const any = (value: Json, path: readonly PathStep[]): Json => {
    if (Array.isArray(value))
      return (value as readonly Json[]).map((one, at) => any(one, [...path, at]));
    return isJsonObject(value) ? object(value, path) : value;
  };
  const object = (value: JsonObject, path: readonly PathStep[]): JsonObject => {
    const entries = speltKeys(value, known, (typed, key) => {
      if (!notes.has(typed)) notes.set(typed, readAs(path, typed, key));
    });
    return Object.fromEntries(
      entries.map(([key, one]) => [key, left.includes(key) ? one : any(one, [...path, key])]),
    );
  };
  return { document: object(document, []), notes: [...notes.values()].slice(0, PROBLEMS_MAX) };
}

/** Reads the node IDs from an unvalidated document, where `nodes` is a count or a list. */
function idsIn(document: JsonObject): readonly string[] {
  const nodes = Object.entries(document).find(([key]) => meant(key, ['nodes']) !== null)?.[1];
  if (typeof nodes === 'number') {
    const count = Math.max(0, Math.min(nodes, NODES_MAX));
    return Array.from({ length: count }, (_, at) => `n${at + 1}`);
  }
  if (!Array.isArray(nodes)) return [];
  return (nodes as readonly Json[]).flatMap((node) => {
    const id = isJsonObject(node) ? node['id'] : undefined;
    return typeof id === 'string' ? [id.trim()] : [];
  });
}

/** Corrects the spelling of everything in a scenario except parameter names. */
export function spelt(document: JsonObject): Spelt {
  const speller = new Speller(idsIn(document));
  return { document: speller.object(document, []), notes: speller.notes };
}

/**
 * Corrects the spelling of parameter names, using those defined by the algorithm and its workload.
 */
export function speltParams(document: JsonObject, whole: Algorithm): Spelt {
  const notes: Problem[] = [];
  const spell = (given: Json, known: readonly string[], path: readonly PathStep[]): Json => {
    if (!isJsonObject(given)) return given;
    const entries = speltKeys(given, known, (typed, key) => notes.push(readAs(path, typed, key)));
    return Object.fromEntries(entries);
  };
  const { params = {}, workload, commands } = document;
  const { variant } = isJsonObject(params) ? params : {};
  const form = variant === undefined ? {} : { variant: wordOf(variant, whole.variantNames) };
  const names = variantFor(whole, form).params.map(({ name }) => name);
  const above = ['kind', ...(whole.workload?.params ?? []).map(({ name }) => name)];
  const command = (one: Json, at: number): Json =>
    isJsonObject(one) && one['do'] === 'set' && one['params'] !== undefined
      ? { ...one, params: spell(one['params'], names, ['commands', at, 'params']) }
      : one;
  const mended: JsonObject = {
    ...document,
    ...(isJsonObject(params) &&
      document['params'] !== undefined && {
        params: { ...(spell(params, names, ['params']) as JsonObject), ...form },
      }),
    ...(workload !== undefined && { workload: spell(workload, above, ['workload']) }),
    ...(Array.isArray(commands) && { commands: (commands as readonly Json[]).map(command) }),
  };
  return { document: mended, notes: notes.slice(0, PROBLEMS_MAX) };
}
