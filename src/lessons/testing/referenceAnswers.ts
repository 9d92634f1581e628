/**
 * Calculates the answers to the practice templates as a student would, from the givens alone. It
 * imports no code from the engine or the algorithms, so that a bug cannot hide in both.
 */
import { buildTopology } from '../../lib/graphs/buildTopology';
import type { Scenario } from '../../scenario/types';

type Answer = number | string | null | readonly string[];

export interface Givens {
  /** In the scenario's order, which is clockwise in a ring. */
  readonly ids: readonly string[];
  readonly live: readonly string[];
  readonly starters: readonly string[];
  /** The live nodes on each side of the partition. */
  readonly sides: readonly (readonly string[])[];
  readonly logs: { readonly [id: string]: readonly number[] };
  /** The initial leader, its term, and the number of writes that it gets. */
  readonly leader: string;
  readonly term: number;
  readonly writes: number;
  /** Empty unless the scenario has a topology. */
  readonly edges: readonly (readonly string[])[];
  /** In the order of `ids`. */
  readonly capacities: readonly number[];
}

export function readGivens(scenario: Scenario): Givens {
  const { nodes, topology, seed = '1', initial = {}, params = {}, commands = [] } = scenario;
  const ids = (nodes as readonly { id: string }[]).map(({ id }) => id);
  const live = ids.filter((id) => !initial.down?.includes(id));
  const timeouts = commands.flatMap((command) => (command.do === 'timeout' ? command.node : []));
  const groups = commands.flatMap((command) => (command.do === 'partition' ? command.groups : []));
  return {
    ids,
    live,
    starters: (params['initiators'] as readonly string[] | undefined) ?? timeouts,
    sides:
      groups.length === 0 ? [live] : groups.map((group) => live.filter((id) => group.includes(id))),
    logs: initial.logs ?? {},
    leader: initial.leader ?? '',
    term: initial.terms?.[initial.leader ?? ''] ?? 0,
    writes: commands.filter((command) => command.do === 'request').length,
    edges: (topology && buildTopology(topology, ids, seed))?.edges ?? [],
    capacities:
      typeof nodes === 'number' ? [] : nodes.map((node) => Number(node.params?.['capacity'])),
  };
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
const findHighest = (ids: readonly string[]): string => String(Math.max(...ids.map(Number)));
const getQuorum = ({ ids }: Givens): number => Math.floor(ids.length / 2) + 1;
const findMajoritySide = (givens: Givens): readonly string[] =>
  givens.sides.find((side) => side.length >= getQuorum(givens)) ?? [];

const listBullyCandidates = ({ live, starters }: Givens): readonly string[] =>
  live.filter((id) => Number(id) >= Number(starters[0]));

/** Plays Chang-Roberts in synchronous rounds, and counts its ELECTION messages. */
function countChangRoberts({ ids, starters }: Givens): number {
  const ring = ids.map(Number);
  const participants = new Set(starters.map(Number));
  let messages = starters.map((id) => ({ from: ids.indexOf(id), id: Number(id) }));
  let count = 0;
  while (messages.length > 0) {
    count += messages.length;
    messages = messages.flatMap(({ from, id }) => {
      const at = (from + 1) % ring.length;
      const own = ring[at]!;
      if (id === own || (id < own && participants.has(own))) return [];
      participants.add(own);
      return [{ from: at, id: Math.max(id, own) }];
    });
  }
  return count;
}

/** The live servers whose last term and then length are at most the candidate's, including itself. */
function listSupporters({ live, logs }: Givens, candidate: string): readonly string[] {
  const rank = (id: string): number => logs[id]!.at(-1)! * 1000 + logs[id]!.length;
  return live.filter((id) => rank(id) <= rank(candidate));
}

/** The number of entries at the start of a server's log that the leader has too. */
const countShared = ({ logs, leader }: Givens, id: string): number =>
  logs[id]!.filter((term, at) => logs[leader]![at] === term).length;

const listLagging = (givens: Givens): readonly string[] =>
  givens.live.filter((id) => countShared(givens, id) < givens.logs[givens.leader]!.length);

function findCommitIndex(givens: Givens): number {
  const { logs, leader, term, writes } = givens;
  const hasOwnEntry = writes > 0 || logs[leader]!.includes(term);
  return hasOwnEntry && findMajoritySide(givens).includes(leader)
    ? logs[leader]!.length + writes
    : 0;
}

function findZooKeeperLeader(givens: Givens): string | null {
  const rank = (id: string): number => {
    const log = givens.logs[id]!;
    return (
      log.at(-1)! * 1e6 + log.filter((epoch) => epoch === log.at(-1)).length * 1e3 + Number(id)
    );
  };
  return findMajoritySide(givens).toSorted((a, b) => rank(b) - rank(a))[0] ?? null;
}

/** Returns the round in which the last token of the tree election arrives. */
function countTreeRounds({ edges, starters }: Givens): number {
  const listNeighbors = (id: string, except = ''): readonly string[] =>
    edges
      .filter((edge) => edge.includes(id))
      .flat()
      .filter((end) => end !== id && end !== except);
  const wakes = (id: string, except?: string): number =>
    starters.includes(id)
      ? 0
      : 1 + Math.min(...listNeighbors(id, except).map((next) => wakes(next, id)));
  // A token needs a WAKEUP from every neighbor, and a token from all but its recipient.
  const arrives = (from: string, to: string): number =>
    1 +
    Math.max(
      ...listNeighbors(from).map((other) => wakes(other) + 1),
      ...listNeighbors(from, to).map((other) => arrives(other, from)),
    );
  return Math.max(...edges.flatMap(([a, b]) => [arrives(a!, b!), arrives(b!, a!)]));
}

const findFirstStartersSide = ({ sides, starters }: Givens): readonly string[] =>
  sides.find((side) => side.includes(starters[0]!))!;

/** One replica asks for votes during the partition, and the lowest one after it. No promise expires. */
function findChubbyMaster(givens: Givens): string | null {
  const second = String(Math.min(...givens.ids.map(Number)));
  const first = givens.starters.find((id) => id !== second) ?? second;
  const promised = findFirstStartersSide({ ...givens, starters: [first] });
  if (first === second || promised.length >= getQuorum(givens)) return first;
  const free = givens.live.filter((id) => !promised.includes(id));
  return free.includes(second) && free.length >= getQuorum(givens) ? second : null;
}

/** For each practice template, one calculation per scene. */
export const REFERENCE_ANSWERS: { readonly [id: string]: readonly ((givens: Givens) => Answer)[] } =
  {
    bully: [
      ({ live }) => findHighest(live),
      (givens) =>
        sum(
          listBullyCandidates(givens).map(
            (id) => givens.ids.filter((other) => Number(other) > Number(id)).length,
          ),
        ),
      (givens) => sum([...listBullyCandidates(givens).keys()]),
    ],
    'ring-chang-roberts': [
      countChangRoberts,
      ({ ids, starters }) => {
        const [n, winner] = [ids.length, ids.indexOf(findHighest(ids))];
        return Math.min(...starters.map((id) => (winner - ids.indexOf(id) + n) % n)) + 2 * n;
      },
      ({ ids }) =>
        sum(
          ids.map(
            (id, at) =>
              [...ids, ...ids].slice(at + 1).findIndex((next) => Number(next) >= Number(id)) + 1,
          ),
        ),
    ],
    'ring-highest-id': [
      ({ live }) => findHighest(live),
      ({ ids, starters }) => 2 * ids.length * starters.length,
      ({ ids, live }) => 2 * sum(ids.map((id) => (live.includes(id) ? 1 : 3))),
    ],
    'ring-list': [
      ({ live }) => findHighest(live),
      ({ ids, starters }) => ids.length * starters.length,
      ({ ids, live }) => 2 * (live.length + 3 * (ids.length - live.length)),
    ],
    'successor-watch': [
      ({ live }) => findHighest(live),
      ({ ids, live }) => {
        const checks = ids.filter((id) => live.some((lower) => Number(lower) < Number(id))).length;
        return checks + (live.length - 1) + (ids.length - 1);
      },
      ({ live }) => live.length - 1,
    ],
    tree: [({ ids }) => findHighest(ids), ({ edges }) => 4 * edges.length, countTreeRounds],
    wireless: [
      ({ ids, capacities }) => ids[capacities.indexOf(Math.max(...capacities))]!,
      ({ ids, edges }) => 2 * edges.length - (ids.length - 1),
      // ELECTION, ACK and LEADER cross a tree edge. Any other edge has ELECTION and ACK both ways.
      ({ ids, edges }) => 3 * (ids.length - 1) + 4 * (edges.length - (ids.length - 1)),
    ],
    raft: [
      (givens) =>
        listSupporters(givens, givens.starters[0]!).filter((id) => id !== givens.starters[0]),
      (givens) =>
        listSupporters(givens, givens.starters[0]!).length >= getQuorum(givens)
          ? givens.starters[0]!
          : null,
      (givens) =>
        givens.live.filter((id) => listSupporters(givens, id).length >= getQuorum(givens)),
    ],
    'raft-log': [
      listLagging,
      (givens) => countShared(givens, 'S2') + 1,
      (givens) =>
        listLagging(givens).filter((id) => countShared(givens, id) < givens.logs[id]!.length),
      findCommitIndex,
      findCommitIndex,
    ],
    'raft-quorums': [
      getQuorum,
      findMajoritySide,
      (givens) => findMajoritySide(givens).find((id) => id === givens.starters[0]) ?? null,
    ],
    chubby: [
      (givens) => findFirstStartersSide(givens).filter((id) => id !== givens.starters[0]),
      ({ live, starters }) => starters.length * (live.length - 1),
      findChubbyMaster,
    ],
    'zookeeper-fle': [
      findZooKeeperLeader,
      ({ live, logs }) => Math.max(...live.map((id) => logs[id]!.at(-1)!)) + 1,
      findZooKeeperLeader,
    ],
  };
