/**
 * Test helpers for verifying captions by their key and values. Checks read the simulation and an
 * `IndependentRunRecord`, never the narration code under test.
 */
import type { NodeId, Step, TranslatablePhrase, WorldView } from '../../engine/protocol';
import type { NodeSnapshot, ClusterSnapshot, IndependentRunRecord } from './independentRunRecord';

/** The evidence against which a caption's claims are checked. */
export interface CaptionCheckContext {
  readonly record: IndependentRunRecord;
  /** The cluster's state just before the events that the caption describes. */
  readonly was: ClusterSnapshot;
  readonly now: ClusterSnapshot;
  /** The index just after the last event that the caption describes. */
  readonly events: number;
  /**
   * The step that the caption describes. Null if it covers several steps or describes the cluster
   * state.
   */
  readonly step: Step | null;
  /** The nodes that can become the leader, in the scenario's order. */
  readonly ids: readonly NodeId[];
  readonly rank: (id: NodeId) => number;
}

/**
 * Checks of whole captions by their text key, in which `*` matches any text. They get the caption's
 * values, so rewording does not affect them.
 */
export interface PhraseChecks {
  readonly [key: string]: (
    values: NonNullable<TranslatablePhrase['values']>,
    world: WorldView,
    step: Step | null,
    context: CaptionCheckContext,
  ) => boolean;
}

/** Joins tables of checks. A key that is in several tables must pass the check of each. */
export function mergePhraseChecks(...tables: readonly PhraseChecks[]): PhraseChecks {
  const merged: Record<string, PhraseChecks[string]> = {};
  for (const [key, check] of tables.flatMap((table) => Object.entries(table))) {
    const earlier = merged[key];
    merged[key] = earlier === undefined ? check : (...args) => earlier(...args) && check(...args);
  }
  return merged;
}

/** True if `name`, a key in a table of checks, selects the caption with this key. */
export function selectsCaption(name: string, key: string): boolean {
  if (!name.includes('*')) return name === key;
  return new RegExp(`^${name.replaceAll('.', '\\.').replaceAll('*', '.*')}$`).test(key);
}

const checksByKey = new WeakMap<PhraseChecks, Map<string, readonly PhraseChecks[string][]>>();

export function listPhraseChecks(
  table: PhraseChecks,
  key: string,
): readonly PhraseChecks[string][] {
  const known = checksByKey.get(table) ?? new Map<string, readonly PhraseChecks[string][]>();
  checksByKey.set(table, known);
  const checks =
    known.get(key) ??
    Object.entries(table).flatMap(([name, check]) => (selectsCaption(name, key) ? [check] : []));
  known.set(key, checks);
  return checks;
}

const UNKNOWN_NODE: NodeSnapshot = {
  up: false,
  paused: false,
  disk: 'works',
  role: '',
  leader: null,
  attempt: null,
  term: null,
  accepted: null,
  log: { length: 0, compacted: 0 },
  voters: null,
};

export function getNodeSnapshot(snapshot: ClusterSnapshot, id: string): NodeSnapshot {
  return snapshot.nodes.get(id) ?? UNKNOWN_NODE;
}

/** Returns true if the node is up and believes it is the leader, in `term` if one is given. */
export function believesItIsLeader(snapshot: ClusterSnapshot, id: string, term = ''): boolean {
  const { up, leader, attempt } = getNodeSnapshot(snapshot, id);
  return up && leader === id && (term === '' || attempt === Number(term));
}

/** Returns true if the node is an established leader, in `term` if one is given. */
export function isEstablishedLeader(snapshot: ClusterSnapshot, id: string, term = ''): boolean {
  return snapshot.leaderships.some(
    ({ node, attempt }) => node === id && (term === '' || attempt === Number(term)),
  );
}

/** Splits a list such as `n1, bank and 6 others` into its names and the number that it leaves out. */
function parseNodeList(list: unknown): {
  readonly names: readonly string[];
  readonly others: number;
} {
  const [named = '', others = 0] = String(list ?? '').split(/ and (\d+) others$/);
  return { names: named === '' ? [] : named.split(/, | and /), others: Number(others) };
}

export function haveSameMembers(a: readonly string[], b: readonly string[]): boolean {
  return [...a].sort().join() === [...b].sort().join();
}

/**
 * Returns true if the list names exactly these nodes. For a shortened list, the visible names must
 * be among them and the count must match.
 */
export function doesCaptionListMatchNodes(list: string, nodes: readonly string[]): boolean {
  const { names, others } = parseNodeList(list);
  return new Set(names).size + others === nodes.length && names.every((id) => nodes.includes(id));
}

/** True if the list names at least one node, and the predicate holds for each. */
export function holdsForListedNodes(list: unknown, holds: (id: NodeId) => boolean): boolean {
  const { names } = parseNodeList(list);
  return names.length > 0 && names.every(holds);
}

export function getMajoritySize({ ids }: CaptionCheckContext): number {
  return Math.floor(ids.length / 2) + 1;
}

/**
 * Finds the set of voters in `node`'s configuration whose majority size is `needed`. Returns
 * undefined if there is none.
 */
export function findVoterSetWithMajoritySize(
  { ids, now }: CaptionCheckContext,
  node: NodeId,
  needed: string | undefined,
): readonly NodeId[] | undefined {
  const groups = getNodeSnapshot(now, node).voters ?? [ids];
  return groups.find(({ length }) => needed === '' || (length >> 1) + 1 === Number(needed));
}

/** True if the link from `from` to `to` is up. In a topology, a path of such links through `canRelay` nodes will do. */
export function hasRoute(
  now: CaptionCheckContext['now'],
  from: string,
  to: string,
  canRelay = (id: string): boolean => getNodeSnapshot(now, id).up,
  isUp = (a: string, b: string): boolean => !now.cuts.has(`${a}>${b}`),
): boolean {
  if (!now.topology) return isUp(from, to);
  const reached = new Set([from]);
  for (const a of reached) {
    if (a !== from && !canRelay(a)) continue;
    for (const b of now.topology.neighbors.get(a) ?? []) if (isUp(a, b)) reached.add(b);
  }
  return reached.has(to);
}

/** Counts the live nodes connected to `id` in both directions, including itself. */
export function countReachableNodes({ ids, now }: CaptionCheckContext, id: string): number {
  return ids.filter(
    (to) => getNodeSnapshot(now, to).up && hasRoute(now, id, to) && hasRoute(now, to, id),
  ).length;
}

/** Returns the nodes to which the step sends a matching message of this type. */
export function getMessageRecipients(
  { step }: Pick<CaptionCheckContext, 'step'>,
  type: string,
  matches: (message: { readonly [field: string]: unknown }) => boolean = () => true,
): readonly string[] {
  const sent = (step?.effects ?? []).flatMap((effect) =>
    effect.do === 'send' && effect.message.type === type && matches(effect.message)
      ? [effect.to]
      : [],
  );
  // A duplicate created by the network appears as a separate send, so remove repeats.
  return [...new Set(sent)];
}

/** Returns true if the step waits for a disk write before sending. */
export function hasPendingDiskWrite({ step }: CaptionCheckContext): boolean {
  return step?.effects.some((effect) => effect.do === 'persist' && effect.writeUs > 0) ?? false;
}
